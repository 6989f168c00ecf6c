package io.nemcon.torture.matrix;

import io.nemcon.harness.OneLineJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** The results of cells: told one by one while they run, and then in sum. Used by one thread. */
public final class CellReport {

    private final Consumer<String> progress;
    private final String againCommand;
    private final int of;
    private final List<CellResult> results = new ArrayList<>();

    /**
     * @param progress gets lines for people
     * @param againCommand command that runs one cell again when the cell's name is appended
     * @param of number of cells that are to be run
     */
    public CellReport(Consumer<String> progress, String againCommand, int of) {
        this.progress = progress;
        this.againCommand = againCommand;
        this.of = of;
    }

    /** Adds the result of the next cell, and tells of it. */
    public void add(CellResult last) {
        results.add(last);
        progress.accept(String.format(
                Locale.ROOT,
                "%3d of %d, %d failed   %5.1f s  %s  %s",
                results.size(),
                of,
                results.size() - passed(),
                last.millis() / 1_000.0,
                last.ok() ? "ok" : last.reached() ? "FAILED" : "NOT REACHED",
                last.cell()));
        if (!last.ok()) {
            last.faults().forEach(fault -> progress.accept("    " + fault));
            progress.accept("    once more: " + againCommand + " '" + last.cell() + "'");
        }
    }

    /** Whether every cell that was run has passed. */
    public boolean ok() {
        return results.stream().allMatch(CellResult::ok);
    }

    private long passed() {
        return results.stream().filter(CellResult::ok).count();
    }

    private long notReached() {
        return results.stream().filter(one -> !one.reached()).count();
    }

    /** Returns the sum for people. */
    public String describe(long seconds) {
        return String.format(
                Locale.ROOT,
                "%s: %d cells, %d passed, %d failed, %d of them not reached, in %d s",
                ok() ? "OK" : "NOT OK",
                results.size(),
                passed(),
                results.size() - passed(),
                notReached(),
                seconds);
    }

    /** Returns the sum for programs, in one line. */
    public String json(long seconds) {
        return OneLineJson.of(json -> {
            json.writeNumberField("cells", results.size());
            json.writeNumberField("passed", passed());
            json.writeNumberField("failed", results.size() - passed());
            json.writeNumberField("notReached", notReached());
            json.writeNumberField("seconds", seconds);
            json.writeArrayFieldStart("failing");
            for (CellResult one : results) {
                if (!one.ok()) {
                    json.writeString(one.cell());
                }
            }
            json.writeEndArray();
        });
    }
}
