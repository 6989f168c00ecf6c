package io.nemcon.torture;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.FolderRun;
import io.nemcon.harness.Screen;
import io.nemcon.torture.beside.Beside;
import io.nemcon.torture.beside.BesideCell;
import io.nemcon.torture.beside.BesideCells;
import io.nemcon.torture.beside.BesideMatrix;
import io.nemcon.torture.matrix.CellReport;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** {@code nemcon torture --matrix --beside}: runs the chosen cells, and prints the results. */
record BesideRun(Beside beside, Set<DecidedBy> deciders) {

    private static final String COMMAND = "nemcon torture --matrix";

    private List<BesideCell> cells() {
        return BesideCells.of(beside, deciders);
    }

    void list(PrintWriter out) {
        cells().forEach(out::println);
        out.printf(Locale.ROOT, "%d cells%n", cells().size());
        out.flush();
    }

    /**
     * Selects cells.
     *
     * @param oneIn selects one in this many of those whose names match
     */
    List<BesideCell> chosen(Pattern pattern, int oneIn, long seed) {
        return BesideCells.chosen(cells(), pattern, oneIn, seed);
    }

    /** Whether every one of these cells has passed. */
    boolean run(List<BesideCell> chosen, boolean json, FolderRun folders, PrintWriter out) throws InterruptedException {
        long beganNs = System.nanoTime();
        Screen progress = folders.screen();
        progress.say(chosen.size() + " of " + cells().size() + " cells.");
        String again = "./" + COMMAND + " --beside " + beside + " --cells";
        CellReport report = folders.of(
                (folder, teardown) -> {
                    CellReport results = new CellReport(progress::say, again, chosen.size());
                    new BesideMatrix(beside, progress::say).run(chosen, folder, results);
                    return results;
                },
                CellReport::ok);
        if (report == null) {
            return false;
        }
        long seconds = (System.nanoTime() - beganNs) / 1_000_000_000;
        out.println(json ? report.json(seconds) : report.describe(seconds));
        out.flush();
        return report.ok();
    }
}
