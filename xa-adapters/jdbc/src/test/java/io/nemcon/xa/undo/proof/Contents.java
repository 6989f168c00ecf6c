package io.nemcon.xa.undo.proof;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * All that is in a schema's tables: each row as one text, each of its columns exact.
 *
 * @param tables rows in their texts' order, by the name of their table
 */
record Contents(Map<String, List<String>> tables) {

    static final Contents NONE = new Contents(Map.of());

    private static final int SHOWN_MAX = 300;

    static Contents of(Connection connection, Schema schema) throws SQLException {
        return of(connection, schema, column -> true);
    }

    /** Without what differs between copies of the database for good reasons. */
    static Contents steady(Connection connection, Schema schema) throws SQLException {
        return of(connection, schema, MadeColumn::steady);
    }

    private static Contents of(Connection connection, Schema schema, Predicate<MadeColumn> which) throws SQLException {
        Map<String, List<String>> all = new LinkedHashMap<>();
        try (Statement statement = connection.createStatement()) {
            for (MadeTable table : schema.tables()) {
                List<MadeColumn> columns =
                        table.columns().stream().filter(which).toList();
                String shown = columns.stream()
                        .map(c -> c.kind().shown().replace("%s", c.name()))
                        .collect(Collectors.joining(", "));
                List<String> rows = new ArrayList<>();
                try (ResultSet found = statement.executeQuery("select " + shown + " from " + table.name())) {
                    while (found.next()) {
                        rows.add(row(found, columns));
                    }
                }
                Collections.sort(rows);
                all.put(table.name(), rows);
            }
        }
        return new Contents(all);
    }

    private static String row(ResultSet found, List<MadeColumn> columns) throws SQLException {
        StringBuilder row = new StringBuilder();
        for (int i = 0; i < columns.size(); i++) {
            String text = found.getString(i + 1);
            row.append(i == 0 ? "" : ", ").append(columns.get(i).name()).append('=');
            row.append(text == null ? "null" : "[" + text + "]");
        }
        return row.toString();
    }

    /** What is here and not there. */
    Contents without(Contents other) {
        Map<String, List<String>> rest = new LinkedHashMap<>();
        tables.forEach((table, rows) -> {
            List<String> left = new ArrayList<>(rows);
            other.tables.getOrDefault(table, List.of()).forEach(left::remove);
            rest.put(table, left);
        });
        return new Contents(rest);
    }

    Contents and(Contents more) {
        Map<String, List<String>> sum = new LinkedHashMap<>();
        tables.forEach((table, rows) -> {
            List<String> both = new ArrayList<>(rows);
            both.addAll(more.tables.getOrDefault(table, List.of()));
            Collections.sort(both);
            sum.put(table, both);
        });
        return new Contents(sum);
    }

    boolean isEmpty() {
        return tables.values().stream().allMatch(List::isEmpty);
    }

    /** How this differs from what it should be, row by row; empty if it does not. */
    String unlike(Contents expected) {
        StringBuilder message = new StringBuilder();
        tell(message, "  missing from ", expected.without(this));
        tell(message, "  too much in ", without(expected));
        return message.toString();
    }

    private static void tell(StringBuilder message, String what, Contents rows) {
        rows.tables.forEach((table, some) -> some.forEach(row -> message.append(what)
                .append(table)
                .append(": ")
                .append(row, 0, Math.min(row.length(), SHOWN_MAX))
                .append('\n')));
    }
}
