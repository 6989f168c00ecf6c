package io.nemcon.benchmarks.result;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rows for people: aligned columns in a terminal, or Markdown. A column without any value is left out. Immutable. */
record FigureTable<R>(List<Column<R>> columns, List<R> rows) {

    static final String NONE = "-";

    /** @param cell null where there is nothing to show */
    record Column<R>(String heading, boolean isNumber, Function<R, @Nullable Object> cell) {}

    FigureTable {
        List<R> all = List.copyOf(rows);
        rows = all;
        columns = columns.stream()
                .filter(column -> all.stream().anyMatch(row -> column.cell().apply(row) != null))
                .toList();
    }

    static <R> Column<R> text(String heading, Function<R, @Nullable Object> cell) {
        return new Column<>(heading, false, cell);
    }

    /** Aligned at its end. */
    static <R> Column<R> number(String heading, Function<R, @Nullable Object> cell) {
        return new Column<>(heading, true, cell);
    }

    List<String> inTerminal() {
        return lines("", "  ");
    }

    List<String> inMarkdown() {
        List<String> lines = new ArrayList<>(lines("| ", " | "));
        lines.add(
                1,
                columns.stream()
                        .map(column -> column.isNumber() ? " ---: |" : " --- |")
                        .collect(Collectors.joining("", "|", "")));
        return lines;
    }

    private List<String> lines(String before, String after) {
        if (rows.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(Collections.nCopies(rows.size() + 1, before));
        for (Column<R> column : columns) {
            List<String> cells = new ArrayList<>(List.of(column.heading()));
            rows.forEach(row -> cells.add(
                    Objects.requireNonNullElse(column.cell().apply(row), NONE).toString()));
            int width = cells.stream().mapToInt(String::length).max().orElse(0);
            for (int i = 0; i < cells.size(); i++) {
                String padding = " ".repeat(width - cells.get(i).length());
                String cell = column.isNumber() ? padding + cells.get(i) : cells.get(i) + padding;
                lines.set(i, lines.get(i) + cell + after);
            }
        }
        return lines.stream().map(String::stripTrailing).toList();
    }

    /** Returns a single row, for people who watch. */
    static <R> String describe(List<Column<R>> columns, R row) {
        return columns.stream()
                .map(column -> column.heading() + ": " + column.cell().apply(row))
                .collect(Collectors.joining("; "));
    }

    /** Two digits at least: more would be noise. */
    static String twoDigits(@Nullable Double value) {
        if (value == null) {
            return NONE;
        }
        int decimals = value >= 10 || value == 0 ? 0 : value >= 1 ? 1 : value >= 0.1 ? 2 : 3;
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
