package io.nemcon.torture.matrix;

import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashTestApp;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs one cell of the crash matrix and checks the result. All processes are running before the cell, and dead ones are
 * restarted after it. Used by one thread.
 */
final class CellRun {

    private static final Duration PAUSE_DURATION = Duration.ofSeconds(10);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);
    private static final long OUTCOME_TIMEOUT_MS = 40_000;

    private final MatrixWorld world;
    private final ActiveAgentTracker activeAgent;
    private final CellChecker checker;
    private final TransactionRequester requester;
    private final Cell cell;
    private final ScenarioDriver driver;
    private final List<String> violations = new ArrayList<>();

    CellRun(
            MatrixWorld world,
            ActiveAgentTracker activeAgent,
            CellChecker checker,
            TransactionRequester requester,
            Cell cell) {
        this.world = world;
        this.activeAgent = activeAgent;
        this.checker = checker;
        this.requester = requester;
        this.cell = cell;
        this.driver = new ScenarioDriver(world, activeAgent, cell, requester);
    }

    /**
     * @throws IOException if the processes cannot be restarted, in which case no further cell can use them
     */
    CellResult run() throws IOException, SQLException, InterruptedException {
        long startNs = System.nanoTime();
        world.restartDeadAndAwaitReady();
        world.history().clear();
        // The background load runs in a process where its transactions cannot trigger the armed crash point.
        MatrixProcess loadGenerator = cell.role() == MatrixRole.JOINED ? world.app() : world.peerApp();
        long timeoutSeconds = backgroundTransactionTimeout().toSeconds();
        loadGenerator.incarnation().sendCommand(CrashTestApp.START_BACKGROUND_LOAD + " " + timeoutSeconds);
        MatrixProcess victim = driver.runUntilPointReached();
        if (victim == null) {
            world.disarmAll();
        } else {
            completeFaultInjection(victim);
        }
        world.app().incarnation().sendCommand(CrashTestApp.RELEASE_HELD_TRANSACTIONS);
        world.peerApp().incarnation().sendCommand(CrashTestApp.RELEASE_HELD_TRANSACTIONS);
        world.restartDeadAndAwaitReady();
        checkBothAppsCanCommit();
        loadGenerator.incarnation().sendCommand(CrashTestApp.STOP_BACKGROUND_LOAD);
        violations.addAll(checker.awaitAllFinished(driver.manuallyRolledBack() != null));
        violations.addAll(checker.findViolations(
                cell, driver.targetRequestId(), driver.manuallyRolledBack(), OUTCOME_TIMEOUT_MS));
        return new CellResult(cell.name(), victim != null, violations, (System.nanoTime() - startNs) / 1_000_000);
    }

    /**
     * If the successor of a killed leader crashes too, the group has no majority until a node has restarted. A commit
     * that times out before then has an unknown outcome, so in that cell the timeout includes the time for a restart.
     */
    private Duration backgroundTransactionTimeout() {
        boolean twoNodesDie = driver.scenario() == CellScenario.NEW_LEADER && cell.action() == Action.CRASH;
        return twoNodesDie
                ? CrashTestApp.TRANSACTION_TIMEOUT.plus(MatrixProcess.START_TIMEOUT)
                : CrashTestApp.TRANSACTION_TIMEOUT;
    }

    private void completeFaultInjection(MatrixProcess victim) throws IOException, InterruptedException {
        switch (cell.action()) {
            case CRASH -> {
                victim.incarnation().process().expectEnd();
                checkProcessExits(victim, "that crashed");
            }
            case PAUSE -> victim.incarnation().pause(PAUSE_DURATION);
            case ERROR -> {
                if (driver.scenario() == CellScenario.RESTART_FROM_SNAPSHOT) {
                    victim.incarnation().process().expectEnd();
                    checkProcessExits(victim, "that can't read its snapshot, and says so");
                }
            }
        }
        if (cell.action() != Action.ERROR) {
            activeAgent.onSessionEnded(victim);
        }
        if (driver.scenario() == CellScenario.SHUTDOWN) {
            activeAgent.onSessionEnded(victim);
            checkProcessExits(victim, "that was told to end");
        } else if (driver.scenario() == CellScenario.APP_SHUTDOWN) {
            checkProcessExits(world.app(), "that was told to end");
        }
    }

    private void checkProcessExits(MatrixProcess process, String description) throws InterruptedException {
        if (!process.incarnation().process().awaitEnd(EXIT_TIMEOUT)) {
            violations.add("expected the end of " + process.name() + ", " + description + "; it still runs after "
                    + EXIT_TIMEOUT.toSeconds() + " s");
            process.kill();
        }
    }

    /** Records a violation for each application that cannot commit a transaction after the fault. */
    private void checkBothAppsCanCommit() throws InterruptedException {
        for (MatrixProcess process : List.of(world.app(), world.peerApp())) {
            ObservedOutcome outcome = requester.requestUntilCommitted(
                    process, driver.scenario().workKindAfterFault(), world.history(), OUTCOME_TIMEOUT_MS);
            if (outcome != ObservedOutcome.COMMITTED) {
                violations.add("expected that " + process.name() + " commits a transfer afterwards; it was last told "
                        + outcome);
            }
        }
    }
}
