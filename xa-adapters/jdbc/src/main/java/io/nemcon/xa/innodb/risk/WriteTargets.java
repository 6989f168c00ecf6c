package io.nemcon.xa.innodb.risk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the tables that SQL text may write to. An undo log captures only the changes of tables with its triggers, and
 * the server can't tell what a transaction has changed elsewhere.
 *
 * <p>All tables that an UPDATE or a DELETE joins count as written, and so does a procedure that is
 * called. The tables of subqueries and of {@code INSERT ... SELECT} do not. Used once, by one thread.
 */
public final class WriteTargets {
    /** String literals and comments, which are skipped, and then a token. Executable comments are not skipped. */
    private static final Pattern TOKEN = Pattern.compile("(?s)'(?:[^'\\\\]++|\\\\.)*+'|(?:--\\s|#)[^\\n]*+"
            + "|/\\*[Mm]?![0-9]*+|/\\*.*?\\*/|\\*/"
            + "|(`(?:[^`]++|``)*+`|\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\w$\\x{80}-\\x{10ffff}]++|\\S)");

    private static final Set<String> MODIFIERS =
            Set.of("low_priority", "high_priority", "delayed", "ignore", "into", "table");

    /** These words are not reserved, so that they name a table anywhere but directly after DELETE. */
    private static final Set<String> MODIFIERS_OF_DELETE = Set.of("quick", "history");
    /** Words after which INSERT, UPDATE or DELETE begins no statement. */
    private static final Set<String> NO_STATEMENT_AFTER = Set.of(".", "on", "for", "key", "or");

    private static final Set<String> BEFORE_TABLE = Set.of(",", "from", "using", "join", "straight_join");
    private static final Set<String> AFTER_TABLES = Set.of("", ";", "set", "where", "order", "limit", "returning");

    /** A table, or an alias, view or procedure in its place. */
    public record Target(String database, String name) {}

    private final List<String> tokens = new ArrayList<>();
    private final String current;
    private final Set<Target> written = new LinkedHashSet<>();

    private WriteTargets(String sql, String current) {
        this.current = current;
        Matcher token = TOKEN.matcher(sql);
        while (token.find()) {
            if (token.group(1) != null) {
                tokens.add(token.group(1));
            }
        }
    }

    /** @param current the database of the names that are written without one */
    public static Set<Target> of(String sql, String current) {
        return new WriteTargets(sql, current).find();
    }

    /** Returns a database other than its own that a trigger or routine with this body may write to. */
    public static Optional<String> otherThan(String own, String body) {
        return of(body, own).stream()
                .map(Target::database)
                .filter(one -> !one.equalsIgnoreCase(own))
                .findFirst();
    }

    /** Returns the database that the statement selects, if it is a USE. */
    public static Optional<String> selectedBy(String sql) {
        WriteTargets text = new WriteTargets(sql, "");
        return text.word(0).equals("use") && text.tokens.size() > 1 ? Optional.of(text.name(1)) : Optional.empty();
    }

    private Set<Target> find() {
        for (int at = 0; at < tokens.size(); at++) {
            if (NO_STATEMENT_AFTER.contains(word(at - 1))) {
                continue;
            }
            switch (word(at)) {
                case "insert", "replace", "call" -> addTable(afterModifiers(at));
                case "into" -> {
                    if (word(at + 1).equals("table")) { // LOAD DATA
                        addTable(at + 2);
                    }
                }
                case "update", "delete" -> addTables(afterModifiers(at));
                default -> {}
            }
        }
        return written;
    }

    private int afterModifiers(int keyword) {
        int at = keyword + 1;
        boolean deletes = word(keyword).equals("delete");
        while ((MODIFIERS.contains(word(at)) || (deletes && MODIFIERS_OF_DELETE.contains(word(at))))
                && !word(at + 1).equals(".")) {
            at++;
        }
        return at;
    }

    /** Adds the tables of a list with joins. Brackets group tables where a table is expected and no query follows. */
    private void addTables(int first) {
        Deque<Boolean> groupsTables = new ArrayDeque<>();
        boolean tableExpected = true;
        for (int at = first; at < tokens.size(); at++) {
            String word = word(at);
            boolean amongTables = !groupsTables.contains(false);
            if (word.equals("(")) {
                tableExpected &= !word(at - 1).equals("using")
                        && !Set.of("select", "with").contains(word(at + 1));
                groupsTables.push(tableExpected);
            } else if (word.equals(")")) {
                groupsTables.poll();
            } else if (amongTables
                    && AFTER_TABLES.contains(word)
                    && !word(at - 1).equals(".")) {
                return;
            } else {
                if (tableExpected && !BEFORE_TABLE.contains(word)) {
                    addTable(at);
                }
                tableExpected = amongTables && BEFORE_TABLE.contains(word);
            }
        }
    }

    private void addTable(int at) {
        if (word(at).isEmpty() || word(at).equals("(")) {
            return; // the functions INSERT and REPLACE
        }
        boolean qualified = word(at + 1).equals(".") && !word(at + 2).equals("*");
        written.add(
                qualified && at + 2 < tokens.size()
                        ? new Target(name(at), name(at + 2))
                        : new Target(current, name(at)));
    }

    /** Returns the token in lower case; empty if there is none at that place. */
    private String word(int at) {
        return at < 0 || at >= tokens.size() ? "" : tokens.get(at).toLowerCase(Locale.ROOT);
    }

    private String name(int at) {
        String token = tokens.get(at);
        boolean quoted = token.length() > 1 && (token.startsWith("`") || token.startsWith("\""));
        return quoted ? token.substring(1, token.length() - 1).replace("``", "`") : token;
    }
}
