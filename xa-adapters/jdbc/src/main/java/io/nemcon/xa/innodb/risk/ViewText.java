package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import io.nemcon.xa.text.Tokens;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The text of an updatable view, as the server has rewritten it. The database of a table is empty if it names none. */
record ViewText(Tokens code) {

    /** @param name in lower case */
    record Column(Target table, String name) {}

    /** Empty for a join, of whose tables a write changes only one. */
    Optional<Target> onlyTable() {
        Target table = null;
        for (int at = 0; at < code.size(); at = code.is(at, "(") ? code.closingBracket(at) : at + 1) {
            if (code.isAny(at, "join", "straight_join")) {
                return Optional.empty();
            }
            if (code.is(at, "from") && code.isQuotedName(at + 1)) {
                table = tableEndingAt(code.lastPartOfName(at + 1));
            }
        }
        return Optional.ofNullable(table);
    }

    /** Returns the column that each of the view's columns stands for, by its name in lower case. */
    Map<String, Column> columns() {
        Map<String, Target> aliases = aliases();
        Map<String, Column> columns = new HashMap<>();
        for (int at = 0; at < code.size(); at = code.find(at + 1, ",")) {
            int column = code.lastPartOfName(at + 1);
            if (column > at + 1 && code.is(column + 1, "as")) {
                Target named = tableEndingAt(column - 2);
                Target table = named.database().isEmpty() ? aliases.getOrDefault(named.name(), named) : named;
                columns.putIfAbsent(code.lowerCaseName(column + 2), new Column(table, code.lowerCaseName(column)));
            }
        }
        return columns;
    }

    private Map<String, Target> aliases() {
        Map<String, Target> tables = new HashMap<>();
        for (int at = 0; at < code.size(); at++) {
            if (code.isQuotedName(at) && code.isQuotedName(at + 1)) {
                tables.putIfAbsent(code.name(at + 1), tableEndingAt(at));
            }
        }
        return tables;
    }

    private Target tableEndingAt(int at) {
        return new Target(code.is(at - 1, ".") ? code.name(at - 2) : "", code.name(at));
    }
}
