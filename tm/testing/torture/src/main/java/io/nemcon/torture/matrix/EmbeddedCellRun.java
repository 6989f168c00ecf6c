package io.nemcon.torture.matrix;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.PointApp;
import io.nemcon.torture.point.WorkKind;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs and judges one of the {@link EmbeddedCells}. For a crash, the app's thread stops at the point, the app gets
 * SIGKILL, and its next incarnation has to recover before it gets any new work. Used by one thread.
 */
final class EmbeddedCellRun {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration BETWEEN_ORDERS = Duration.ofSeconds(1);

    /** Number of transfers that are ordered at once where a database is to commit several together. */
    private static final int SEVERAL = 40;

    private final EmbeddedWorld world;
    private final MatrixProcess app;
    private final Judge judge;
    private final Cell cell;
    private final Way way;
    private final Action armed;
    private final List<String> faults = new ArrayList<>();

    /** Order whose transaction the cell is about; null if there is none. */
    private @Nullable String subject;

    EmbeddedCellRun(EmbeddedWorld world, Judge judge, Cell cell) {
        this.world = world;
        this.app = world.app();
        this.judge = judge;
        this.cell = cell;
        this.way = Ways.of(cell);
        this.armed = cell.action() == Action.CRASH ? Action.PAUSE : cell.action();
    }

    /** @throws IOException if the app does not start or end; then no further cell can be run in this world */
    CellResult run() throws IOException, SQLException, InterruptedException {
        long beganNs = System.nanoTime();
        world.decideBy(cell.role().decidedBy());
        app.awaitReady();
        world.book().clear();
        requireCommit("before", commitOnce());
        boolean passed = drive();
        if (!passed || cell.action() == Action.CRASH) {
            faults.addAll(world.obituaries());
            app.start();
        } else if (way == Way.STOP) {
            restartWhenEnded();
        }
        app.awaitReady();
        world.book().awaitNoneOpen(world::lives, TIMEOUT.toMillis());
        faults.addAll(judge.awaitQuiet(false));
        // After a crash the very first transaction has to commit. A step that has failed may be tried again later.
        requireCommit(
                "after",
                cell.action() == Action.ERROR
                        ? world.orderUntilCommitted(way.workAfter(), TIMEOUT.toMillis())
                        : commitOnce());
        faults.addAll(judge.judge(cell, subject, null, TIMEOUT.toMillis()));
        return new CellResult(cell.name(), passed, faults, (System.nanoTime() - beganNs) / 1_000_000);
    }

    private @Nullable ObservedOutcome commitOnce() throws InterruptedException {
        return world.book().awaitTold(world.order(way.workAfter()), TIMEOUT.toMillis());
    }

    private void requireCommit(String when, @Nullable ObservedOutcome told)
            throws IOException, SQLException, InterruptedException {
        if (told != ObservedOutcome.COMMITTED) {
            faults.add("expected that the app commits a transfer " + when + " the fault; it was told " + told);
        }
        faults.addAll(judge.awaitQuiet(false));
    }

    /** Makes the app pass the point. Returns false if it has not in time. */
    private boolean drive() throws IOException, InterruptedException {
        WorkKind work = way.work();
        if (work != null) {
            if (way == Way.NEW_SESSION) {
                app.start();
                app.awaitReady();
            }
            return orderUntilPassed(work, cell.point(), armed);
        }
        if (way == Way.STOP) {
            app.child().arm(cell.point(), armed);
            app.child().process().expectEnd();
            app.child().tell(PointApp.STOP);
        } else {
            CrashPoint end = way.endOfMaker();
            if (end != null && !orderUntilPassed(WorkKind.TRANSFER, end, Action.PAUSE)) {
                throw new IOException("the app that is to leave orphans does not pass " + end);
            }
            app.start(cell.point() + "=" + armed);
        }
        return app.child().awaitPassed(cell.point(), TIMEOUT);
    }

    /** Orders the next transaction only when the last one has ended, so that it is clear which one passes the point. */
    private boolean orderUntilPassed(WorkKind work, CrashPoint point, Action action) throws InterruptedException {
        app.child().arm(point, action);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        String last = order(work);
        while (!app.child().awaitPassed(point, BETWEEN_ORDERS)) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            if (world.book().awaitTold(last, 0) != null) {
                last = order(work);
            }
        }
        subject = way == Way.SEVERAL || cell.isPassedAfterTheEnd() ? null : last;
        return true;
    }

    private String order(WorkKind work) {
        for (int i = 1; way == Way.SEVERAL && i < SEVERAL; i++) {
            world.order(work);
        }
        return world.order(work);
    }

    private void restartWhenEnded() throws IOException, InterruptedException {
        if (!app.child().process().awaitEnd(TIMEOUT)) {
            throw new IOException(
                    "the app does not end: " + app.child().process().obituary());
        }
        app.start();
    }
}
