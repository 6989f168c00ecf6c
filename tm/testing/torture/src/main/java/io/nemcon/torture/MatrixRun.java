package io.nemcon.torture;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.torture.matrix.Cell;
import io.nemcon.torture.matrix.CellReport;
import io.nemcon.torture.matrix.Choice;
import io.nemcon.torture.matrix.EmbeddedCells;
import io.nemcon.torture.matrix.Matrix;
import io.nemcon.torture.matrix.Ways;
import io.nemcon.torture.plan.Setup;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code nemcon torture --matrix}: runs the chosen cells, and prints the results. */
final class MatrixRun {

    private static final String AGAIN = "./nemcon torture --matrix";

    private final Choice choice;
    private final Screen progress;
    private final Db db;
    private final boolean embedded;
    private final Mode mode;
    private final Set<DecidedBy> decidedBy;

    /**
     * @param mode how the databases take part
     * @param decidedBy who may decide the apps' transactions
     * @param embedded whether one app with an embedded ledger takes the place of all processes
     */
    MatrixRun(Choice choice, Screen progress, Mode mode, Set<DecidedBy> decidedBy, Db db, boolean embedded) {
        this.embedded = embedded;
        this.db = db;
        this.decidedBy = decidedBy;
        this.mode = mode;
        this.choice = choice;
        this.progress = progress;
    }

    private List<Cell> allCells() {
        return embedded ? EmbeddedCells.cells(mode, decidedBy) : Ways.cells(mode, decidedBy);
    }

    boolean choosesNoCell() {
        return choice.among(allCells()).isEmpty();
    }

    /** Prints the cells. For a group it also prints the combinations that are none, with the reason. */
    void list(PrintWriter out) {
        List<Cell> cells = allCells();
        cells.forEach(out::println);
        if (!embedded) {
            Ways.unreachable().forEach((what, why) -> out.println("no cell: " + what + ": " + why));
        }
        out.printf(Locale.ROOT, "%d points, %d cells%n", CrashPoint.values().length, cells.size());
        out.flush();
    }

    /**
     * Returns whether every cell that was run has passed.
     *
     * @param jvmOptions additional options for all nodes, apps and agents
     */
    boolean run(List<String> jvmOptions, boolean json, boolean keep, PrintWriter out) throws InterruptedException {
        long beganNs = System.nanoTime();
        List<Cell> cells = choice.among(allCells()).stream()
                // only PostgreSQL has transaction numbers that an agent asks for
                .filter(cell ->
                        db.first() == DatabaseKind.POSTGRESQL || cell.point() != CrashPoint.AGENT_BEFORE_POSITION_ASKED)
                .toList();
        progress.say("Seed " + choice.seed() + ": " + cells.size() + " of "
                + allCells().size() + " cells.");
        CellReport report = report(cells, jvmOptions, keep);
        if (report == null) {
            return false;
        }
        long seconds = (System.nanoTime() - beganNs) / 1_000_000_000;
        out.println(json ? report.json(seconds) : report.describe(seconds));
        out.flush();
        return report.ok();
    }

    private @Nullable CellReport report(List<Cell> cells, List<String> jvmOptions, boolean keep)
            throws InterruptedException {
        try (Teardown teardown = new Teardown()) {
            RunFolder folder = teardown.add(RunFolder.create("nemcon-torture-", path -> {}));
            CellReport report = null;
            try {
                report = new Matrix(progress::say, again(), mode, db.first(), db.second(), jvmOptions)
                        .run(cells, folder.path(), embedded);
            } catch (IOException | SQLException | RuntimeException e) {
                if (teardown.interrupted()) {
                    return null;
                }
                progress.say("nemcon torture --matrix: " + e);
            }
            if (keep || report == null || !report.ok()) {
                folder.keepIf(true);
                progress.say("Logs and databases are kept in " + folder.path());
            }
            return report;
        } catch (IOException e) {
            progress.say("nemcon torture --matrix: " + e.getMessage());
            return null;
        }
    }

    private String again() {
        return AGAIN + (embedded ? " --setup " + Setup.EMBEDDED : "") + (mode == Mode.UNDO ? " --mode undo" : "")
                + (db == Db.postgres ? "" : " --db " + db) + " --cells";
    }
}
