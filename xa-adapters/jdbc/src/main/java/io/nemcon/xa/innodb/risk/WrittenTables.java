package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import io.nemcon.xa.text.Tokens;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Narrows the {@link WriteTargets} of a statement to those that it certainly writes to: a joined table may be read. */
final class WrittenTables {

    private WrittenTables() {}

    /** The database of a target is empty if the statement names none. */
    static List<Target> of(Tokens statement) {
        Set<Target> targets = WriteTargets.of(statement, "");
        if (targets.size() <= 1) {
            return List.copyOf(targets);
        }
        Set<String> written = withTablesOfAliases(writtenNames(statement), statement);
        return targets.stream()
                .filter(target -> written.contains(target.name().toLowerCase(Locale.ROOT)))
                .toList();
    }

    /** Returns the tables and aliases whose place in the statement shows that they are written to. */
    private static Set<String> writtenNames(Tokens tokens) {
        Set<String> names = new HashSet<>();
        for (int at = 0; at < tokens.size(); at++) {
            int last = tokens.lastPartOfName(at + 1);
            if (tokens.isAny(at, "into", "insert", "replace", "call")
                    || (tokens.is(at, "update") && tokens.is(last + 1, "set"))) {
                names.add(tokens.lowerCaseName(last));
            } else if (tokens.isAny(at, "set", ",") && last > at + 1 && tokens.is(last + 1, "=")) {
                names.add(tokens.lowerCaseName(last - 2));
            } else if (tokens.is(at, "delete")) {
                addList(tokens, tokens.skip(WriteTargets.afterModifiers(tokens, at), "from"), names);
            }
        }
        names.remove("");
        return names;
    }

    private static void addList(Tokens tokens, int first, Set<String> names) {
        int next = first - 1;
        do {
            int last = tokens.lastPartOfName(next + 1);
            names.add(tokens.lowerCaseName(last));
            next = tokens.skip(last + 1, ".", "*");
        } while (tokens.is(next, ","));
    }

    /** An alias follows the name of its table. */
    private static Set<String> withTablesOfAliases(Set<String> names, Tokens tokens) {
        Set<String> tables = new HashSet<>(names);
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.isName(at) && names.contains(tokens.lowerCaseName(tokens.skip(at + 1, "as")))) {
                tables.add(tokens.lowerCaseName(at));
            }
        }
        return tables;
    }
}
