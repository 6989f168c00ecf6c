package io.nemcon.torture.beside;

import io.nemcon.harness.Teardown;
import io.nemcon.torture.matrix.CellReport;
import io.nemcon.torture.matrix.CellResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs these cells one after another in one world. Starts a new one if somebody else decides, or after a cell that
 * leaves a broken world behind. Used by one thread.
 */
public final class BesideMatrix {

    private final Beside beside;
    private final Consumer<String> progress;

    /** @param progress gets lines for people */
    public BesideMatrix(Beside beside, Consumer<String> progress) {
        this.beside = beside;
        this.progress = progress;
    }

    /**
     * Runs the cells.
     *
     * @param folder has to be empty
     * @throws IOException if something did not start
     */
    public void run(List<BesideCell> cells, Path folder, CellReport report)
            throws IOException, SQLException, InterruptedException {
        Deque<BesideCell> left = new ArrayDeque<>(cells);
        for (int world = 1; !left.isEmpty(); world++) {
            progress.accept("Starting PostgreSQL, a coordinator node, two apps and what is beside: " + beside);
            Path own = Files.createDirectory(folder.resolve("world-" + world));
            try (Teardown teardown = new Teardown()) {
                runInOneWorld(
                        left,
                        new BesideWorld(teardown, own, beside, left.element().decidedBy()),
                        report);
            }
        }
    }

    private static void runInOneWorld(Deque<BesideCell> left, BesideWorld world, CellReport report)
            throws InterruptedException {
        BesideCellRun run = new BesideCellRun(world);
        while (!left.isEmpty() && left.element().decidedBy() == world.decidedBy()) {
            BesideCell cell = left.remove();
            try {
                report.add(run.run(cell));
            } catch (InterruptedException ended) {
                throw ended;
            } catch (Exception broken) { // whatever the cause, the remaining cells get a new world
                report.add(new CellResult(
                        cell.name(), true, List.of("expected that all can be made whole: " + broken), 0));
                return;
            }
        }
    }
}
