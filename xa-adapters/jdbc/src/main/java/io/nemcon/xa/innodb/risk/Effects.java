package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.risk.Write.Event;
import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a text, or the body of a trigger or routine, does in MySQL and MariaDB. Dynamic SQL whose text is a constant counts
 * as part of it. Never changed after it was read.
 */
final class Effects {

    private static final SqlText.Fact<Effects> OF_TEXT = new SqlText.Fact<>(text -> of(text.tokens()));

    private static final String[] BEFORE_STATEMENT = {"begin", "atomic", "then", "else", "do", "loop", "repeat"};

    private static final String[] SCHEMA_OBJECTS =
            "table index view sequence trigger event database schema user".split(" ");

    private final Set<Write> writes = new LinkedHashSet<>();
    private final List<Target> possiblyUpdated = new ArrayList<>();
    private boolean runsText;
    private boolean hasDynamicSql;
    private boolean commits;

    private Effects() {}

    static Effects of(SqlText text) {
        return text.get(OF_TEXT);
    }

    static Effects of(Tokens code) {
        Effects effects = new Effects();
        Deque<Tokens> open = new ArrayDeque<>(code.splitAtSemicolons());
        while (!open.isEmpty()) {
            Tokens statement = open.remove();
            open.addAll(effects.readDynamicSql(statement));
            effects.readWrites(statement);
            effects.readFunctions(statement);
            effects.commits |= commits(statement);
        }
        return effects;
    }

    /** Its writes, and its calls of routines. */
    Set<Write> writes() {
        return writes;
    }

    /** The further tables of each UPDATE with a join, if it assigns a column without naming the table. */
    List<Target> possiblyUpdated() {
        return possiblyUpdated;
    }

    /** Whether it has a PREPARE or an EXECUTE IMMEDIATE. */
    boolean runsText() {
        return runsText;
    }

    /** Whether it runs SQL whose text is known only at run time. */
    boolean hasDynamicSql() {
        return hasDynamicSql;
    }

    /** Whether one of its statements commits. */
    boolean commits() {
        return commits;
    }

    boolean namesDatabase() {
        return writes.stream().anyMatch(write -> !write.target().database().isEmpty());
    }

    /** Returns the position of the text of the dynamic SQL that begins here; negative if none begins here. */
    static int textOfDynamicSql(Tokens tokens, int at) {
        if (tokens.are(at, "execute", "immediate")) {
            return at + 2;
        }
        return tokens.is(at, "prepare") && tokens.is(at + 2, "from") ? at + 3 : -1;
    }

    /** Whether the token here is the whole text of dynamic SQL, and no part of an expression. */
    static boolean isWholeText(Tokens tokens, int at) {
        return at + 1 == tokens.size() || tokens.isAny(at + 1, "using", ";");
    }

    /** Returns the statements of a constant text. */
    private List<Tokens> readDynamicSql(Tokens statement) {
        for (int at = 0; at < statement.size(); at++) {
            int text = textOfDynamicSql(statement, at);
            if (text >= 0) {
                runsText = true;
                if (statement.isLiteral(text) && isWholeText(statement, text)) {
                    return Tokens.of(statement.value(text), statement.dialect()).splitAtSemicolons();
                }
                hasDynamicSql = true;
            }
        }
        return List.of();
    }

    private void readWrites(Tokens statement) {
        Set<Event> events = eventsOf(statement);
        if (events.isEmpty()) {
            return;
        }
        List<Integer> assigned = assignedColumns(statement);
        Set<String> columns = insertedColumns(statement);
        if (columns.isEmpty()) {
            assigned.forEach(at -> columns.add(statement.lowerCaseName(at)));
        }
        List<Target> written = WrittenTables.of(statement);
        for (Target target : written) {
            events.forEach(event -> writes.add(new Write(event, target, columns)));
        }
        if (events.contains(Event.UPDATE) && assigned.stream().anyMatch(at -> !statement.is(at - 1, "."))) {
            WriteTargets.of(statement, "").stream()
                    .filter(table -> !written.contains(table))
                    .forEach(possiblyUpdated::add);
        }
    }

    private static Set<Event> eventsOf(Tokens tokens) {
        Set<Event> events = EnumSet.noneOf(Event.class);
        for (int at = 0; at < tokens.size(); at++) {
            if (!tokens.isWord(at) || tokens.isAny(at - 1, ".", "for")) {
                continue;
            }
            boolean isFunction = tokens.is(at + 1, "(");
            if (tokens.is(at, "update")) {
                events.add(Event.UPDATE);
            } else if (tokens.is(at, "delete")) {
                events.add(Event.DELETE);
            } else if (tokens.is(at, "call")) {
                events.add(Event.CALL);
            } else if (tokens.is(at, "replace") && !isFunction) {
                events.addAll(List.of(Event.INSERT, Event.DELETE));
            } else if (tokens.is(at, "insert")
                    ? !isFunction
                    : tokens.is(at, "load") && tokens.isAny(at + 1, "data", "xml")) {
                events.add(Event.INSERT);
            }
        }
        return events;
    }

    private static Set<String> insertedColumns(Tokens tokens) {
        Set<String> columns = new HashSet<>();
        int opening = tokens.find(tokens.find(0, "insert", "replace"), "(");
        int closing = tokens.closingBracket(opening);
        if (tokens.isAny(closing + 1, "value", "values", "select")) {
            for (int at = opening + 1; at < closing; at++) {
                if (tokens.isName(at)) {
                    columns.add(tokens.lowerCaseName(at));
                }
            }
        }
        return columns;
    }

    /** Returns the position of each column that is assigned outside brackets. */
    private static List<Integer> assignedColumns(Tokens tokens) {
        List<Integer> columns = new ArrayList<>();
        int at = tokens.find(0, "set", ",", "(");
        while (at < tokens.size()) {
            int last = tokens.is(at, "(") ? tokens.closingBracket(at) : tokens.lastPartOfName(at + 1);
            if (tokens.isName(last) && tokens.is(last + 1, "=")) {
                columns.add(last);
            }
            at = tokens.find(Math.max(last, at + 1), "set", ",", "(");
        }
        return columns;
    }

    /** Every name before a bracket may be that of a function, unless it is a table or a procedure. */
    private void readFunctions(Tokens tokens) {
        for (int at = tokens.find(0, "("); at < tokens.size(); at = tokens.find(at + 1, "(")) {
            boolean qualified = tokens.is(at - 2, ".");
            if (tokens.isName(at - 1) && !tokens.isAny(at - (qualified ? 4 : 2), "into", "insert", "call")) {
                Target function = new Target(qualified ? tokens.name(at - 3) : "", tokens.name(at - 1));
                writes.add(new Write(Event.FUNCTION, function, Set.of()));
            }
        }
    }

    private static boolean commits(Tokens tokens) {
        for (int at = 0; at < tokens.size(); at = tokens.find(at, BEFORE_STATEMENT) + 1) {
            if (commitsAt(tokens, at)) {
                return true;
            }
        }
        return false;
    }

    private static boolean commitsAt(Tokens tokens, int at) {
        return switch (tokens.word(at)) {
            case "commit" -> {
                int next = tokens.skip(at + 1, "work");
                yield next == tokens.size() || tokens.isAny(next, "and", "no", "release");
            }
            case "start" -> tokens.is(at + 1, "transaction");
            case "truncate" -> tokens.isName(at + 1);
            case "analyze", "optimize", "repair" -> tokens.is(at + 1, "table");
            case "create", "alter", "drop", "rename" ->
                tokens.isAny(tokens.skip(at + 1, "or", "replace", "unique", "fulltext", "spatial"), SCHEMA_OBJECTS);
            default -> false;
        };
    }
}
