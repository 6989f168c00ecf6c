package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankDatabases;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.torture.point.CrashPoints;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs cells one after another in one world. After a cell that leaves a broken world behind, starts a new one. Used by
 * one thread.
 */
public final class Matrix {

    private final Consumer<String> progress;
    private final String againCommand;
    private final Mode mode;
    private final DatabaseKind first;
    private final DatabaseKind second;
    private final List<String> jvmOptions;

    /**
     * @param progress gets lines for people
     * @param againCommand command that runs one cell again when the cell's name is appended
     * @param mode how the databases take part
     * @param jvmOptions additional options for all nodes, apps and agents
     */
    public Matrix(
            Consumer<String> progress,
            String againCommand,
            Mode mode,
            DatabaseKind first,
            DatabaseKind second,
            List<String> jvmOptions) {
        this.jvmOptions = List.copyOf(jvmOptions);
        this.first = first;
        this.second = second;
        this.mode = mode;
        this.progress = progress;
        this.againCommand = againCommand;
    }

    /**
     * Runs the cells, and reports their results.
     *
     * @param embedded whether they are {@link EmbeddedCells}
     * @throws IOException if something did not start
     */
    public CellReport run(List<Cell> cells, Path folder, boolean embedded)
            throws IOException, SQLException, InterruptedException {
        CellReport report = new CellReport(progress, againCommand, cells.size());
        Deque<Cell> left = new ArrayDeque<>(cells);
        for (int world = 1; !left.isEmpty(); world++) {
            String processes =
                    embedded ? "an app with an embedded ledger" : "three coordinator nodes, two apps, an agent";
            progress.accept("Starting " + processes + ", and " + DatabaseKind.describe(first, second) + " ...");
            Path own = Files.createDirectory(folder.resolve("world-" + world));
            try (Teardown ofWorld = new Teardown()) {
                DecidedBy decidedBy = left.element().role().decidedBy();
                JvmLaunch launch = JvmLaunch.SMALL.with(jvmOptions).with(CrashPoints.jvmOption(own));
                CellRunner runner = embedded
                        ? startEmbedded(ofWorld, own, launch, decidedBy)
                        : new GroupRunner(new MatrixWorld(ofWorld, own, launch, mode, decidedBy, first, second));
                runInOneWorld(left, runner, report);
            }
        }
        return report;
    }

    /** Runs cells in one world. */
    private interface CellRunner {
        CellResult run(Cell cell) throws IOException, SQLException, InterruptedException;
    }

    private static final class GroupRunner implements CellRunner {

        private final MatrixWorld world;
        private final Judge judge;
        private final Orderer orders = new Orderer();
        private ActiveAgent active;

        GroupRunner(MatrixWorld world) throws SQLException {
            this.world = world;
            this.judge = new Judge(world);
            this.active = new ActiveAgent(world.agent(), world.mate());
        }

        @Override
        public CellResult run(Cell cell) throws IOException, SQLException, InterruptedException {
            if (world.decideBy(cell.role().decidedBy())) {
                active = new ActiveAgent(world.agent(), world.mate());
            }
            return new CellRun(world, active, judge, orders, cell).run();
        }
    }

    private CellRunner startEmbedded(Teardown teardown, Path folder, JvmLaunch launch, DecidedBy decidedBy)
            throws IOException, SQLException {
        BankDatabases databases = MatrixWorld.startDatabases(teardown, folder, mode, first, second);
        EmbeddedWorld world = teardown.add(new EmbeddedWorld(databases, folder, launch, decidedBy));
        Judge judge = new Judge(world);
        return cell -> new EmbeddedCellRun(world, judge, cell).run();
    }

    /** Runs cells until none is left, or one leaves a world in which no other can run. */
    private static void runInOneWorld(Deque<Cell> left, CellRunner runner, CellReport report)
            throws InterruptedException {
        while (!left.isEmpty()) {
            Cell cell = left.remove();
            try {
                report.add(runner.run(cell));
            } catch (IOException | SQLException | RuntimeException broken) {
                // Whatever the cause, the remaining cells get a new world.
                report.add(new CellResult(
                        cell.name(), true, List.of("expected that all can be made whole: " + broken), 0));
                return;
            }
        }
    }
}
