package io.nemcon.torture.beside;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.beside.KilledRole.ProcessSlot;
import io.nemcon.torture.matrix.CellResult;
import io.nemcon.torture.point.ControlProtocol;
import io.nemcon.torture.point.CrashPoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs cells one after another on the same processes and databases, which are all running before each cell. Used by one
 * thread.
 */
final class ParticipantCellRunner {

    private static final Duration REACH_POINT_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(40);
    private static final int ATTEMPTS_MAX = 6;
    private static final long RETRY_DELAY_MS = 500;

    private final ParticipantWorld world;
    private final ParticipantChecker checker;
    private int lastOrderNumber;

    ParticipantCellRunner(ParticipantWorld world) {
        this.world = world;
        this.checker = new ParticipantChecker(world);
    }

    /**
     * @throws Exception if the processes cannot be restarted, in which case no further cell can use them
     */
    CellResult run(ParticipantCell cell) throws Exception {
        long startNs = System.nanoTime();
        List<String> violations = new ArrayList<>(checkBothAppsCanCommit()); // Also queues messages to receive.
        violations.addAll(checker.awaitAllFinished()); // Otherwise an earlier order could hit the point.
        boolean receives = cell.role() == KilledRole.CONSUMER;

        List<RestartableProcess> armedProcesses = processesIn(cell.role().armedProcess());
        for (RestartableProcess process : armedProcesses) {
            process.discardOutput();
            process.arm(cell.point());
        }
        world.app().sendCommand(receives ? OrderApp.SHIP_COMMAND : OrderApp.ORDER_COMMAND + " " + ++lastOrderNumber);
        RestartableProcess stopped = awaitPointReached(armedProcesses);
        for (RestartableProcess process : armedProcesses) {
            if (process != stopped) {
                process.disarm();
            }
        }
        if (stopped != null) {
            (cell.role().killedProcess() == ProcessSlot.EXTRA_PARTICIPANT
                            ? world.participant().process()
                            : stopped)
                    .kill();
        }
        ObservedOutcome outcome = resumeAndAwaitOutcome(stopped);
        world.restartDeadProcesses();
        violations.addAll(checker.awaitAllFinished());
        world.restartDeadAndAwaitReady();
        boolean targetsLastOrder =
                !receives && stopped != null && cell.point() != CrashPoint.CLIENT_BEFORE_FINISHED_REPORTED;
        violations.addAll(checker.findViolations(cell, targetsLastOrder ? lastOrderNumber : null, outcome));
        violations.addAll(checkBothAppsCanCommit());
        violations.addAll(checker.awaitAllFinished());
        violations.addAll(checker.findViolations(cell, null, null));
        return new CellResult(cell.name(), stopped != null, violations, (System.nanoTime() - startNs) / 1_000_000);
    }

    private List<RestartableProcess> processesIn(ProcessSlot slot) {
        return switch (slot) {
            case APP -> List.of(world.app());
            case PEER_APP -> List.of(world.peerApp());
            case ANY_APP -> List.of(world.app(), world.peerApp());
            case EXTRA_PARTICIPANT -> List.of(world.participant().process());
        };
    }

    private static @Nullable RestartableProcess awaitPointReached(List<RestartableProcess> armedProcesses)
            throws InterruptedException {
        long deadline = System.nanoTime() + REACH_POINT_TIMEOUT.toNanos();
        while (System.nanoTime() < deadline) {
            for (RestartableProcess process : armedProcesses) {
                if (process.awaitLine(ControlProtocol.POINT_REACHED, POLL_INTERVAL) != null) {
                    return process;
                }
            }
        }
        return null;
    }

    /**
     * Resumes the application and returns the outcome that it reports, or null if it is dead or reports none in time.
     * Restarts the killed process meanwhile, because the commit may wait for that process.
     */
    private @Nullable ObservedOutcome resumeAndAwaitOutcome(@Nullable RestartableProcess stopped)
            throws IOException, InterruptedException {
        if (!world.app().isAlive()) {
            return null;
        }
        if (stopped == world.app()) {
            world.app().sendCommand(ControlProtocol.RESUME);
        }
        world.restartDeadProcesses();
        return awaitOutcome(world.app());
    }

    private static @Nullable ObservedOutcome awaitOutcome(RestartableProcess app) throws InterruptedException {
        String outcome = app.awaitLine(OrderApp.OUTCOME_PREFIX, OUTCOME_TIMEOUT);
        return outcome == null ? null : ObservedOutcome.valueOf(outcome);
    }

    /**
     * Checks that both applications can commit an order, and returns the violations. Retries, because the first
     * transactions may get broken connections.
     */
    private List<String> checkBothAppsCanCommit() throws InterruptedException {
        List<String> violations = new ArrayList<>();
        for (RestartableProcess process : List.of(world.app(), world.peerApp())) {
            ObservedOutcome outcome = null;
            for (int i = 0; i < ATTEMPTS_MAX && outcome != ObservedOutcome.COMMITTED; i++) {
                Thread.sleep(i * RETRY_DELAY_MS);
                process.sendCommand(OrderApp.ORDER_COMMAND + " " + ++lastOrderNumber);
                outcome = awaitOutcome(process);
            }
            if (outcome != ObservedOutcome.COMMITTED) {
                violations.add("expected that " + (process == world.app() ? "the application" : "the peer application")
                        + " commits an order; of " + ATTEMPTS_MAX + " the last was told " + outcome);
            }
        }
        return violations;
    }
}
