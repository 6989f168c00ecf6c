package io.nemcon.xa.innodb.risk;

import io.nemcon.xa.innodb.risk.WriteTargets.Target;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of an updatable view, as the server has rewritten it. The database of a table is empty if it names none. */
record ViewText(String code) {

    /** A quoted name, a bracket, a join, or the table of a FROM. */
    private static final Pattern PART = Pattern.compile("`[^`]*+`|[()]|join\\b|\\bfrom (?:`([^`]++)`\\.)?`([^`]++)`");

    private static final Pattern PLAIN_COLUMN =
            Pattern.compile("(?:^select |,)(?:`([^`]++)`\\.)?`([^`]++)`\\.`([^`]++)` AS `([^`]++)`");

    /** @param name in lower case */
    record Column(Target table, String name) {}

    /** Empty for a join, of whose tables a write changes only one. */
    Optional<Target> onlyTable() {
        Target table = null;
        int depth = 0;
        Matcher part = PART.matcher(code);
        while (part.find()) {
            if (part.group().equals("(") || part.group().equals(")")) {
                depth += part.group().equals("(") ? 1 : -1;
            } else if (depth == 0 && part.group().equals("join")) {
                return Optional.empty();
            } else if (depth == 0 && part.group(2) != null) {
                table = new Target(Objects.requireNonNullElse(part.group(1), ""), part.group(2));
            }
        }
        return Optional.ofNullable(table);
    }

    /** Returns the column that each of the view's columns stands for, by its name in lower case. */
    Map<String, Column> columns() {
        Map<String, Column> columns = new HashMap<>();
        Matcher column = PLAIN_COLUMN.matcher(code);
        while (column.find()) {
            Target table =
                    column.group(1) == null ? tableOf(column.group(2)) : new Target(column.group(1), column.group(2));
            columns.putIfAbsent(
                    column.group(4).toLowerCase(Locale.ROOT),
                    new Column(table, column.group(3).toLowerCase(Locale.ROOT)));
        }
        return columns;
    }

    private Target tableOf(String alias) {
        Matcher table = Pattern.compile(
                        "(?:from |join |\\()(?:`([^`]++)`\\.)?`([^`]++)` `" + Pattern.quote(alias) + "`")
                .matcher(code);
        return table.find()
                ? new Target(Objects.requireNonNullElse(table.group(1), ""), table.group(2))
                : new Target("", alias);
    }
}
