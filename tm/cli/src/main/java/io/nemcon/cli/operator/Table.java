package io.nemcon.cli.operator;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A text table with headings. Columns are as wide as their content. On a terminal, cells are cut to the limits of their
 * columns, and the last column so that a line fits into {@link #WIDTH}. Output to a pipe or a file is never cut.
 */
public final class Table {

    static final int WIDTH = 120;

    private static final String GAP = "  ";
    private static final int LAST_WIDTH_LEAST = 16;

    private final List<List<String>> rows = new ArrayList<>();
    private final Map<Integer, Integer> limits = new HashMap<>();

    public Table(String... headings) {
        row(headings);
    }

    /** Limits the width that the column with this heading has on a terminal. */
    public Table limit(String heading, int width) {
        limits.put(rows.get(0).indexOf(heading), width);
        return this;
    }

    public void row(String... cells) {
        List<String> row = new ArrayList<>();
        for (String cell : cells) {
            row.add(Text.clean(cell));
        }
        rows.add(row);
    }

    public void print(PrintWriter out) {
        print(out, Screen.isTerminal());
    }

    private String cell(List<String> row, int column, boolean terminal) {
        return terminal ? Text.cut(row.get(column), limits.getOrDefault(column, Integer.MAX_VALUE)) : row.get(column);
    }

    void print(PrintWriter out, boolean terminal) {
        int last = rows.get(0).size() - 1;
        int[] widths = new int[last];
        int before = 0;
        for (int column = 0; column < last; column++) {
            for (List<String> row : rows) {
                widths[column] =
                        Math.max(widths[column], cell(row, column, terminal).length());
            }
            before += widths[column] + GAP.length();
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < last; column++) {
                String cell = cell(row, column, terminal);
                line.append(cell)
                        .append(" ".repeat(widths[column] - cell.length()))
                        .append(GAP);
            }
            line.append(terminal ? Text.cut(row.get(last), Math.max(LAST_WIDTH_LEAST, WIDTH - before)) : row.get(last));
            out.println(line.toString().stripTrailing());
        }
    }
}
