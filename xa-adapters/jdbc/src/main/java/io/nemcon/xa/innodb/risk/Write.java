package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.TextCache;
import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One thing that SQL text does to a table, a view or a routine.
 *
 * @param columns those that the statement assigns by name, in lower case
 */
record Write(Event event, Target target, Set<String> columns) {

    /** The events of triggers, and the calls of a procedure and of a function. */
    enum Event {
        INSERT,
        UPDATE,
        DELETE,
        CALL,
        FUNCTION;

        boolean isOfRoutine() {
            return this == CALL || this == FUNCTION;
        }
    }

    private static final Pattern LITERAL_OR_COMMENT = Pattern.compile(
            "(?s)(`[^`]*+`|\"[^\"]*+\")|" + "'(?:[^'\\\\]++|\\\\.)*+'|(?:--\\s|#)[^\\n]*+|/\\*(?!M?!).*?\\*/");

    /** A match without the group is a quoted name or a lock, and is skipped. */
    private static final Pattern VERB = Pattern.compile(
            "`[^`]*+`|\"[^\"]*+\"|\\bfor\\s++update\\b"
                    + "|(?<![\\w$.])((?:insert|replace)(?!\\s*+\\()|update|delete|call|load(?=\\s++(?:data|xml)))\\b",
            Pattern.CASE_INSENSITIVE);

    /** A match with the first group names a table or a procedure instead. */
    private static final Pattern FUNCTION = Pattern.compile(
            "(\\b(?:into|insert|call)\\s++)?(?<![\\w$`])(?:`?([\\w$]++)`?\\.)?`?([\\w$]++)`?\\s*+\\(",
            Pattern.CASE_INSENSITIVE);

    private static final String RUNS_TEXT = "\\b(?:prepare\\s++[\\w$`]++\\s++from|execute\\s++immediate)\\s*+";

    private static final Pattern DYNAMIC = Pattern.compile(RUNS_TEXT, Pattern.CASE_INSENSITIVE);

    /** A match with the first group is dynamic SQL whose text is a constant. Any other is skipped. */
    private static final Pattern CONSTANT_SQL = Pattern.compile(
            RUNS_TEXT + "'((?:[^'\\\\]++|''|\\\\.)*+)'(?=\\s*+(?:;|$|using\\b))|'(?:[^'\\\\]++|\\\\.)*+'",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private static final Pattern INSERTED_COLUMNS = Pattern.compile(
            "\\b(?:insert|replace)\\s[^(]*+\\(([\\w$`,\\s]++)\\)\\s*+(?:value|select)", Pattern.CASE_INSENSITIVE);

    private static final Pattern ASSIGNED_COLUMN =
            Pattern.compile("(?:\\bset\\s|,)\\s*+(?:[\\w$`]++\\.)?`?([\\w$]++)`?\\s*+=", Pattern.CASE_INSENSITIVE);

    private static final Pattern COLUMN_WITHOUT_TABLE =
            Pattern.compile("(?:\\bset\\s|,)\\s*+`?[\\w$]++`?\\s*+=", Pattern.CASE_INSENSITIVE);

    private static final Pattern IN_BRACKETS = Pattern.compile("\\([^()]*+\\)");

    private static final TextCache<List<Write>> WRITES = new TextCache<>(Write::find);

    private static final TextCache<List<Target>> POSSIBLY_UPDATED = new TextCache<>(Write::findPossiblyUpdated);

    /** Returns the writes and the calls of routines in a statement, or in the body of a trigger or routine. */
    static List<Write> allIn(String sql) {
        return WRITES.get(sql);
    }

    /** Returns the further tables of each UPDATE with a join, if it assigns a column without naming the table. */
    static List<Target> possiblyUpdatedIn(String sql) {
        return POSSIBLY_UPDATED.get(sql);
    }

    static String describePossibleUpdate(String table) {
        return "an UPDATE joins " + table + " and assigns a column without naming its table. Put the table's name or"
                + " alias before each column that it sets";
    }

    private static List<Target> findPossiblyUpdated(String sql) {
        List<Target> tables = new ArrayList<>();
        for (String statement : codeOf(sql).split(";", -1)) {
            if (eventsOf(statement).contains(Event.UPDATE)
                    && COLUMN_WITHOUT_TABLE
                            .matcher(IN_BRACKETS.matcher(statement).replaceAll(" "))
                            .find()) {
                List<Target> written = WrittenTables.of(statement);
                WriteTargets.of(statement, "").stream()
                        .filter(table -> !written.contains(table))
                        .forEach(tables::add);
            }
        }
        return List.copyOf(tables);
    }

    /** Returns the text without its string literals and comments. Constant dynamic SQL becomes a plain statement. */
    static String codeOf(String sql) {
        String inlined = DYNAMIC.matcher(sql).find() ? CONSTANT_SQL.matcher(sql).replaceAll(Write::inline) : sql;
        return LITERAL_OR_COMMENT.matcher(inlined).replaceAll(found -> found.group(1) == null ? " " : "$1");
    }

    private static String inline(MatchResult found) {
        String text = found.group(1);
        return Matcher.quoteReplacement(
                text == null ? found.group() : ";" + text.replace("''", "'").replace("\\'", "'") + "\n;");
    }

    /** Whether this text has a PREPARE or an EXECUTE IMMEDIATE. */
    static boolean runsText(String sql) {
        return DYNAMIC.matcher(LITERAL_OR_COMMENT.matcher(sql).replaceAll(" x "))
                .find();
    }

    /** Whether this {@linkplain #codeOf code} runs SQL whose text is known only at run time. */
    static boolean hasDynamicSql(String code) {
        return DYNAMIC.matcher(code).find();
    }

    private static List<Write> find(String sql) {
        String code = codeOf(sql);
        List<Write> writes = new ArrayList<>();
        for (String statement : SqlText.hasSeveral(code) ? code.split(";", -1) : new String[] {code}) {
            Set<Event> events = eventsOf(statement);
            if (events.isEmpty()) {
                continue;
            }
            Set<String> columns = columnsOf(statement);
            for (Target target : WrittenTables.of(statement)) {
                events.forEach(event -> writes.add(new Write(event, target, columns)));
            }
        }
        Matcher function = FUNCTION.matcher(code);
        while (function.find()) {
            if (function.group(1) == null) {
                Target target = new Target(Objects.requireNonNullElse(function.group(2), ""), function.group(3));
                writes.add(new Write(Event.FUNCTION, target, Set.of()));
            }
        }
        return writes.stream().distinct().toList();
    }

    private static Set<String> columnsOf(String statement) {
        String lower = statement.toLowerCase(Locale.ROOT);
        Matcher inserted = INSERTED_COLUMNS.matcher(lower);
        return inserted.find()
                ? Set.copyOf(List.of(inserted.group(1).replaceAll("[`\\s]", "").split(",", -1)))
                : ASSIGNED_COLUMN
                        .matcher(IN_BRACKETS.matcher(lower).replaceAll(" "))
                        .results()
                        .map(assigned -> assigned.group(1))
                        .collect(Collectors.toUnmodifiableSet());
    }

    private static Set<Event> eventsOf(String statement) {
        Set<Event> events = EnumSet.noneOf(Event.class);
        Matcher verb = VERB.matcher(statement);
        while (verb.find()) {
            if (verb.group(1) != null) {
                switch (verb.group(1).toLowerCase(Locale.ROOT)) {
                    case "update" -> events.add(Event.UPDATE);
                    case "delete" -> events.add(Event.DELETE);
                    case "call" -> events.add(Event.CALL);
                    case "replace" -> events.addAll(List.of(Event.INSERT, Event.DELETE));
                    default -> events.add(Event.INSERT);
                }
            }
        }
        return events;
    }
}
