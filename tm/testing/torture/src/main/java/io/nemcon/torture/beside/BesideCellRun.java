package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.beside.BesideRole.Seat;
import io.nemcon.torture.matrix.CellResult;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.Parent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one cell after another in one world, which is whole before each of them. Used by one thread. */
final class BesideCellRun {

    private static final Duration PASS_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LOOK_EVERY = Duration.ofMillis(10);
    private static final Duration TOLD_TIMEOUT = Duration.ofSeconds(40);
    private static final int TRIES = 6;
    private static final long BETWEEN_TRIES_MS = 500;

    private final BesideWorld world;
    private final BesideJudge judge;
    private int lastOrder;

    BesideCellRun(BesideWorld world) {
        this.world = world;
        this.judge = new BesideJudge(world);
    }

    /** @throws Exception if the world can't be made whole; then no further cell can be run in it */
    CellResult run(BesideCell cell) throws Exception {
        long beganNs = System.nanoTime();
        List<String> faults = new ArrayList<>(othersGoOn()); // so that there is a message to receive, too
        faults.addAll(judge.awaitQuiet()); // or one of these orders could pass the point
        boolean receives = cell.role() == BesideRole.CONSUMER;

        List<BesideProcess> passing = passing(cell.role().passing());
        for (BesideProcess one : passing) {
            one.forget();
            one.arm(cell.point());
        }
        world.app().tell(receives ? BesideApp.SHIP : BesideApp.ORDER + " " + ++lastOrder);
        BesideProcess passed = awaitPassed(passing);
        for (BesideProcess one : passing) {
            if (one != passed) {
                one.disarm();
            }
        }
        if (passed != null) {
            (cell.role().killed() == Seat.OTHER ? world.other().process() : passed).kill();
        }
        ObservedOutcome told = told(passed);
        world.startDead();
        if (cell.mayStayUnproved() && world.other() instanceof BrokerProcess) {
            // The group learns of a last resource's commit only later. Until then the ledger looks quiet.
            faults.addAll(judge.awaitQuiet(cell.decidedBy() == DecidedBy.AUTO ? 1 : 0, 1));
        } else {
            faults.addAll(judge.awaitQuiet());
        }
        world.awaitWhole();
        boolean isAbout = !receives && passed != null && cell.point() != CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED;
        faults.addAll(judge.judge(cell, isAbout ? lastOrder : null, told));
        faults.addAll(othersGoOn());
        faults.addAll(judge.awaitQuiet());
        faults.addAll(judge.judge(cell, null, null));
        return new CellResult(cell.name(), passed != null, faults, (System.nanoTime() - beganNs) / 1_000_000);
    }

    private List<BesideProcess> passing(Seat seat) {
        return switch (seat) {
            case APP -> List.of(world.app());
            case MATE -> List.of(world.mate());
            case ANY_APP -> List.of(world.app(), world.mate());
            case OTHER -> List.of(world.other().process());
        };
    }

    private static @Nullable BesideProcess awaitPassed(List<BesideProcess> passing) throws InterruptedException {
        long deadline = System.nanoTime() + PASS_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            for (BesideProcess one : passing) {
                if (one.hear(Parent.PASSED, LOOK_EVERY) != null) {
                    return one;
                }
            }
        }
        return null;
    }

    /**
     * Returns what the application is told, after it may go on; null if it is dead. What was killed is started again
     * meanwhile: a commit may wait for it.
     */
    private @Nullable ObservedOutcome told(@Nullable BesideProcess passed) throws IOException, InterruptedException {
        if (!world.app().isAlive()) {
            return null;
        }
        if (passed == world.app()) {
            world.app().tell(Parent.RESUME);
        }
        world.startDead();
        return outcome(world.app());
    }

    private static @Nullable ObservedOutcome outcome(BesideProcess app) throws InterruptedException {
        String told = app.hear(BesideApp.TOLD, TOLD_TIMEOUT);
        return told == null ? null : ObservedOutcome.valueOf(told);
    }

    /**
     * Requires that both applications commit an order. The first transactions may meet connections that have broken.
     */
    private List<String> othersGoOn() throws InterruptedException {
        List<String> faults = new ArrayList<>();
        for (BesideProcess one : List.of(world.app(), world.mate())) {
            ObservedOutcome told = null;
            for (int i = 0; i < TRIES && told != ObservedOutcome.COMMITTED; i++) {
                Thread.sleep(i * BETWEEN_TRIES_MS);
                one.tell(BesideApp.ORDER + " " + ++lastOrder);
                told = outcome(one);
            }
            if (told != ObservedOutcome.COMMITTED) {
                faults.add("expected that " + (one == world.app() ? "the application" : "its mate")
                        + " commits an order; of " + TRIES + " the last was told " + told);
            }
        }
        return faults;
    }
}
