package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.text.Tokens;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the tables that SQL text may write to. An undo log captures only the changes of tables with its triggers, and
 * the server can't tell what a transaction has changed elsewhere.
 *
 * <p>All tables that an UPDATE or a DELETE joins count as written, and so does a procedure that is
 * called. The tables of subqueries and of {@code INSERT ... SELECT} do not. Used once, by one thread.
 */
public final class WriteTargets {

    private static final String[] MODIFIERS = {"low_priority", "high_priority", "delayed", "ignore", "into", "table"};

    /** These words are not reserved, so that they name a table anywhere but directly after DELETE. */
    private static final String[] MODIFIERS_OF_DELETE = {"quick", "history"};

    /** Words after which INSERT, UPDATE or DELETE begins no statement. */
    private static final String[] NO_STATEMENT_AFTER = {".", "on", "for", "key", "or"};

    private static final String[] BEFORE_TABLE = {",", "from", "using", "join", "straight_join"};
    private static final String[] AFTER_TABLES = {";", "set", "where", "order", "limit", "returning"};

    /** A table, or an alias, view or procedure in its place. */
    public record Target(String database, String name) {}

    private final Tokens tokens;
    private final String current;
    private final Set<Target> written = new LinkedHashSet<>();

    private WriteTargets(Tokens tokens, String current) {
        this.tokens = tokens;
        this.current = current;
    }

    /** @param current the database of the names that are written without one */
    public static Set<Target> of(Tokens code, String current) {
        return new WriteTargets(code, current).find();
    }

    /** Returns a database other than its own that a trigger or routine with these bodies may write to. */
    public static Optional<String> otherThan(String own, List<Tokens> bodies) {
        return bodies.stream()
                .flatMap(body -> of(body, own).stream())
                .map(Target::database)
                .filter(one -> !one.equalsIgnoreCase(own))
                .findFirst();
    }

    private Set<Target> find() {
        for (int at = 0; at < tokens.size(); at++) {
            if (!tokens.isWord(at) || tokens.isAny(at - 1, NO_STATEMENT_AFTER)) {
                continue;
            }
            if (tokens.isAny(at, "insert", "replace", "call")) {
                addTable(afterModifiers(tokens, at));
            } else if (tokens.are(at, "into", "table")) { // LOAD DATA
                addTable(at + 2);
            } else if (tokens.isAny(at, "update", "delete")) {
                addTables(afterModifiers(tokens, at));
            }
        }
        return written;
    }

    /** Returns the position of the first table of the statement that begins with this keyword, or of its FROM. */
    static int afterModifiers(Tokens tokens, int keyword) {
        int at = keyword + 1;
        boolean deletes = tokens.is(keyword, "delete");
        while ((tokens.isAny(at, MODIFIERS) || (deletes && tokens.isAny(at, MODIFIERS_OF_DELETE)))
                && !tokens.is(at + 1, ".")) {
            at++;
        }
        return at;
    }

    /** Adds the tables of a list with joins. Brackets group tables where a table is expected and no query follows. */
    private void addTables(int first) {
        boolean tableExpected = true;
        int at = first;
        while (at < tokens.size() && (!tokens.isAny(at, AFTER_TABLES) || tokens.is(at - 1, "."))) {
            if (tokens.is(at, "(")) {
                tableExpected &= !tokens.is(at - 1, "using") && !tokens.isAny(at + 1, "select", "with");
                at = tableExpected ? at : tokens.closingBracket(at);
            } else if (!tokens.is(at, ")")) {
                if (tableExpected && !tokens.isAny(at, BEFORE_TABLE)) {
                    addTable(at);
                }
                tableExpected = tokens.isAny(at, BEFORE_TABLE);
            }
            at++;
        }
    }

    /** The functions INSERT and REPLACE have a bracket here. */
    private void addTable(int at) {
        if (tokens.isName(at)) {
            boolean qualified = tokens.is(at + 1, ".") && tokens.isName(at + 2);
            written.add(
                    qualified
                            ? new Target(tokens.name(at), tokens.name(at + 2))
                            : new Target(current, tokens.name(at)));
        }
    }
}
