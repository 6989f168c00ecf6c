package io.nemcon.torture.matrix;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.PointApp;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs and judges one cell. The world is intact before it, and made intact after it. Used by one thread. */
final class CellRun {

    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration END_TIMEOUT = Duration.ofSeconds(20);
    private static final long TOLD_MS = 40_000;

    private final MatrixWorld world;
    private final ActiveAgent active;
    private final Judge judge;
    private final Orderer orders;
    private final Cell cell;
    private final Drive drive;
    private final List<String> faults = new ArrayList<>();

    CellRun(MatrixWorld world, ActiveAgent active, Judge judge, Orderer orders, Cell cell) {
        this.world = world;
        this.active = active;
        this.judge = judge;
        this.orders = orders;
        this.cell = cell;
        this.drive = new Drive(world, active, cell, orders);
    }

    /** @throws IOException if the world can't be made intact; then no further cell can be run in it */
    CellResult run() throws IOException, SQLException, InterruptedException {
        long beganNs = System.nanoTime();
        world.awaitWhole();
        world.book().clear();
        // Another process than the one with the armed point, or its own transactions could pass the point.
        MatrixProcess looping = cell.role() == MatrixRole.JOINED ? world.app() : world.mate();
        looping.child().tell(PointApp.LOOP);
        MatrixProcess passed = drive.untilPassed();
        if (passed == null) {
            world.disarmAll();
        } else {
            strike(passed);
        }
        world.app().child().tell(PointApp.RELEASE);
        world.mate().child().tell(PointApp.RELEASE);
        world.awaitWhole();
        requireThatOthersGoOn();
        looping.child().tell(PointApp.REST);
        faults.addAll(judge.awaitQuiet(drive.broken() != null));
        faults.addAll(judge.judge(cell, drive.subject(), drive.broken(), TOLD_MS));
        return new CellResult(cell.name(), passed != null, faults, (System.nanoTime() - beganNs) / 1_000_000);
    }

    private void strike(MatrixProcess passed) throws IOException, InterruptedException {
        switch (cell.action()) {
            case CRASH -> {
                passed.child().process().expectEnd();
                requireEnd(passed, "that crashed");
            }
            case PAUSE -> passed.child().pause(PAUSE);
            case ERROR -> {
                if (drive.way() == Way.START_FROM_SNAPSHOT) {
                    passed.child().process().expectEnd();
                    requireEnd(passed, "that can't read its snapshot, and says so");
                }
            }
        }
        if (cell.action() != Action.ERROR) {
            active.gone(passed);
        }
        if (drive.way() == Way.STOP) {
            active.gone(passed);
            requireEnd(passed, "that was told to end");
        } else if (drive.way() == Way.APP_STOP) {
            requireEnd(world.app(), "that was told to end");
        }
    }

    private void requireEnd(MatrixProcess seat, String which) throws InterruptedException {
        if (!seat.child().process().awaitEnd(END_TIMEOUT)) {
            faults.add("expected the end of " + seat.name() + ", " + which + "; it still runs after "
                    + END_TIMEOUT.toSeconds() + " s");
            seat.kill();
        }
    }

    /** Requires that every living process can commit afterwards. */
    private void requireThatOthersGoOn() throws InterruptedException {
        for (MatrixProcess seat : List.of(world.app(), world.mate())) {
            ObservedOutcome told = orders.orderUntilCommitted(seat, drive.way().workAfter(), world.book(), TOLD_MS);
            if (told != ObservedOutcome.COMMITTED) {
                faults.add("expected that " + seat.name() + " commits a transfer afterwards; it was last told " + told);
            }
        }
    }
}
