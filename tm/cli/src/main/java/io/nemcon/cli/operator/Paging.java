package io.nemcon.cli.operator;

import io.nemcon.core.protocol.Query;
import picocli.CommandLine.Option;

/** Options for the page of a long list. */
public final class Paging {

    @Option(
            names = "--limit",
            paramLabel = "ROWS",
            defaultValue = "100",
            description = "Rows to show, 1 to " + Query.PAGE_ROWS_MAX + " (default ${DEFAULT-VALUE}).")
    private int limit;

    @Option(
            names = "--after",
            paramLabel = "ROW",
            description = "Start after this row: the value printed with the previous page.")
    private String after = "";

    public int limit() {
        return limit;
    }

    /** Returns the row after which the page begins; empty for the first page. */
    public String after() {
        return after;
    }

    /** @throws IllegalArgumentException if {@code --after} is not a number */
    public long afterNumber() {
        try {
            return after.isEmpty() ? 0 : Long.parseLong(after);
        } catch (NumberFormatException noNumber) {
            throw new IllegalArgumentException("--after '" + Text.clean(after) + "' is not a number");
        }
    }
}
