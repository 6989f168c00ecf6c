package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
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

    /**
     * @param progress gets lines for people
     * @param againCommand command that runs one cell again when the cell's name is appended
     * @param mode how the databases take part
     */
    public Matrix(Consumer<String> progress, String againCommand, Mode mode, DatabaseKind first, DatabaseKind second) {
        this.first = first;
        this.second = second;
        this.mode = mode;
        this.progress = progress;
        this.againCommand = againCommand;
    }

    /**
     * Runs the cells, and reports their results.
     *
     * @param goOn queried before each cell: whether there is time for another one
     * @throws IOException if something did not start
     */
    public CellReport run(List<Cell> cells, Path folder, BooleanSupplier goOn)
            throws IOException, SQLException, InterruptedException {
        CellReport report = new CellReport(progress, againCommand, cells.size());
        Deque<Cell> left = new ArrayDeque<>(cells);
        for (int world = 1; !left.isEmpty() && goOn.getAsBoolean(); world++) {
            progress.accept("Starting three coordinator nodes, two apps, an agent, and "
                    + DatabaseKind.describe(first, second) + " ...");
            Path own = Files.createDirectory(folder.resolve("world-" + world));
            try (Teardown ofWorld = new Teardown()) {
                DecidedBy decidedBy = left.element().role().decidedBy();
                runInOneWorld(left, new MatrixWorld(ofWorld, own, mode, decidedBy, first, second), report, goOn);
            }
        }
        return report;
    }

    /** Runs cells until none is left, the time is over, or one leaves a world in which no other can run. */
    private void runInOneWorld(Deque<Cell> left, MatrixWorld world, CellReport report, BooleanSupplier goOn)
            throws SQLException, InterruptedException {
        ActiveAgent active = new ActiveAgent(world.agent(), world.mate());
        Judge judge = new Judge(world);
        Orderer orders = new Orderer();
        while (!left.isEmpty() && goOn.getAsBoolean()) {
            Cell cell = left.remove();
            try {
                if (world.decideBy(cell.role().decidedBy())) {
                    active = new ActiveAgent(world.agent(), world.mate());
                }
                report.add(new CellRun(world, active, judge, orders, cell).run());
            } catch (IOException | SQLException | RuntimeException broken) {
                // Whatever the cause, the remaining cells get a new world.
                report.add(new CellResult(
                        cell.name(), true, List.of("expected that all can be made whole: " + broken), 0));
                return;
            }
        }
    }
}
