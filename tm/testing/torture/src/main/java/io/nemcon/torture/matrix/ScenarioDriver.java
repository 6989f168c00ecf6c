package io.nemcon.torture.matrix;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.group.RemoteGroupConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Query;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.node.host.Host;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.CrashTestApp;
import io.nemcon.torture.point.CrashTestNode;
import io.nemcon.torture.point.WorkKind;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Arms the crash point of one cell, and runs the cell's scenario until a process reaches that point. Used by one
 * thread.
 */
final class ScenarioDriver {

    private static final Duration REACH_POINT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration CANDIDATE_POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(2_500);
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);
    private static final long BEGIN_TIMEOUT_MS = 10_000;
    private static final int FORGED_BRANCH_NUMBER = 7;

    /** The number of additional transactions that compete for the lock with the transaction under test. */
    private static final int LOCK_CONTENDERS = 4;

    private final MatrixWorld world;
    private final ActiveAgentTracker activeAgent;
    private final Cell cell;
    private final CellScenario scenario;
    private final TransactionRequester requester;

    /** The number of transfers that are started at once, so that a database commits several of them together. */
    private static final int CONCURRENT_TRANSFER_COUNT = 40;

    /**
     * The deadline for reaching the crash point. It is set once the target process is ready, which may itself take
     * long.
     */
    private long deadlineNs;

    /** The request id of the transaction under test, or null if the cell tests no particular transaction. */
    private @Nullable String targetRequestId;

    /** The transaction of which a branch was rolled back manually despite the decision to commit, or null. */
    private @Nullable Gtrid manuallyRolledBack;

    ScenarioDriver(MatrixWorld world, ActiveAgentTracker activeAgent, Cell cell, TransactionRequester requester) {
        this.world = world;
        this.activeAgent = activeAgent;
        this.cell = cell;
        this.scenario = CellCatalog.scenarioOf(cell);
        this.requester = requester;
    }

    CellScenario scenario() {
        return scenario;
    }

    @Nullable
    String targetRequestId() {
        return targetRequestId;
    }

    @Nullable
    Gtrid manuallyRolledBack() {
        return manuallyRolledBack;
    }

    /** Runs the scenario, and returns the process that reached the crash point, or null on timeout. */
    @Nullable
    MatrixProcess runUntilPointReached() throws IOException, SQLException, InterruptedException {
        MatrixProcess target = targetProcess();
        if (cell.point().name().startsWith("AGENT_") && scenario != CellScenario.RESTART
                || cell.role() == MatrixRole.AGENT && scenario == CellScenario.APP_DIES_AFTER_PREPARE) {
            activeAgent.makeActive(target);
        }
        deadlineNs = System.nanoTime() + REACH_POINT_TIMEOUT.toNanos();
        switch (scenario) {
            case NEW_LEADER -> {
                return armFollowersAndKillLeader(target);
            }
            case RESTART -> restartArmed(target);
            case RESTART_AS_ONLY_AGENT -> restartArmedAsOnlyAgent(target);
            case RESTART_FROM_SNAPSHOT -> restartArmedFromSnapshot(target);
            case SHUTDOWN -> {
                armCrashPoint(target);
                target.incarnation().process().expectEnd();
                target.incarnation().sendCommand(CrashTestApp.SHUT_DOWN);
            }
            case APP_SHUTDOWN -> {
                armCrashPoint(target);
                world.app().incarnation().process().expectEnd();
                world.app().incarnation().sendCommand(CrashTestApp.SHUT_DOWN);
            }
            case SNAPSHOT -> armAndRequestSnapshots(target);
            case QUERY_TO_FOLLOWER -> armAndQueryFollower(target);
            case APP_DIES_AFTER_PREPARE,
                    APP_DIES_AFTER_DECISION,
                    APP_DIES_AFTER_LAST_RESOURCE_COMMIT,
                    APP_DIES_BEFORE_COMPLETION_REPORT,
                    MANUAL_ROLLBACK -> crashAppLeavingOrphanBranches(target);
            case PHASE_TWO_FAILS_AFTER_LAST_RESOURCE_COMMIT -> {
                armCrashPoint(target);
                world.app().incarnation().arm(CrashPoint.CLIENT_BEFORE_COMMIT, Action.ERROR);
                targetRequestId = requester.requestTransaction(world.app(), WorkKind.TRANSFER);
            }
            case TRANSFER_IN_NEW_SESSION -> {
                target.restart();
                target.awaitReady();
                deadlineNs = System.nanoTime() + REACH_POINT_TIMEOUT.toNanos();
                armAndRequestTransactions(target);
            }
            case PREPARE_AFTER_ROLLBACK -> prepareBranchAfterRollback(target);
            case PEER_MISSES_OUTCOME -> joinAndDropOutcomeNotification(target);
            case WAITING_FOR_LOCK -> {
                requester.requestTransaction(world.peerApp(), WorkKind.LOCK_HELD);
                armAndRequestTransactions(target);
            }
            case TRANSFER,
                    CONCURRENT_TRANSFERS,
                    ONE_PHASE,
                    ONE_PHASE_WITH_READ_ONLY_BRANCH,
                    APP_ROLLS_BACK,
                    PREPARE_FAILS,
                    TRANSACTION_OWNED_LOCK,
                    THREAD_OWNED_LOCK,
                    CONTENDED_LOCK,
                    SERVICE_REGISTRATION,
                    PEER_JOINS,
                    PEER_JOINS_AND_APP_ROLLS_BACK,
                    PEER_VOTES_NO,
                    NORMAL_TRAFFIC -> armAndRequestTransactions(target);
        }
        return awaitPointReached(target, remainingTime()) ? target : null;
    }

    private MatrixProcess targetProcess() throws IOException, InterruptedException {
        return switch (cell.role()) {
            case LEADER -> world.awaitLeader();
            case FOLLOWER -> world.node(world.followers().get(0));
            case AGENT -> world.agent();
            case APP -> cell.point().name().startsWith("AGENT_") ? world.peerApp() : world.app();
            case HOLDER, OWNER -> world.app();
            case DECIDER -> cell.point().name().startsWith("AGENT_") ? world.agent() : world.app();
            case JOINED -> world.peerApp();
        };
    }

    private void armCrashPoint(MatrixProcess target) throws InterruptedException {
        target.incarnation().arm(cell.point(), cell.action());
    }

    private boolean awaitPointReached(MatrixProcess target, Duration timeout) throws InterruptedException {
        return target.incarnation().awaitPointReached(cell.point(), timeout);
    }

    private Duration remainingTime() {
        return Duration.ofNanos(Math.max(0, deadlineNs - System.nanoTime()));
    }

    private Duration capToRemainingTime(Duration duration) {
        return remainingTime().compareTo(duration) < 0 ? remainingTime() : duration;
    }

    private String armAtStartupArgument() {
        return cell.point() + "=" + cell.action();
    }

    private void armAndRequestTransactions(MatrixProcess target) throws InterruptedException {
        armCrashPoint(target);
        requestUntilPointReached(target, cell.point(), cell.isReachedAfterCommitReturns());
    }

    /**
     * Requests transactions until the process reaches the crash point, and returns false on timeout. Not every
     * transaction takes the same path: for example, the coordinator decides all transactions for a second after a last
     * resource could not be registered. Each transaction is requested only after the previous one has completed, so
     * that it is clear which one reached the point.
     *
     * @param afterCommitReturns whether a transaction reaches the point after its application has seen the outcome
     */
    private boolean requestUntilPointReached(MatrixProcess target, CrashPoint point, boolean afterCommitReturns)
            throws InterruptedException {
        String previous = null;
        String last = requestTransactions();
        while (!target.incarnation().awaitPointReached(point, capToRemainingTime(REQUEST_INTERVAL))) {
            if (remainingTime().isZero()) {
                return false;
            }
            if (world.history().hasEnded(last)) {
                previous = last;
                last = requestTransactions();
            }
        }
        if (scenario != CellScenario.CONCURRENT_TRANSFERS) { // Any of the concurrent ones may have hit the point.
            targetRequestId =
                    previous != null && afterCommitReturns && !world.history().hasEnded(last) ? previous : last;
        }
        return true;
    }

    /**
     * Requests the transaction under test and any concurrent ones that the scenario needs. Returns the request id of
     * the former.
     */
    private String requestTransactions() {
        WorkKind kind = scenario.workKind() == null ? WorkKind.TRANSFER : scenario.workKind();
        for (int i = scenario == CellScenario.CONTENDED_LOCK ? LOCK_CONTENDERS : 0; i > 0; i--) {
            requester.requestTransaction(world.peerApp(), kind);
        }
        for (int i = scenario == CellScenario.CONCURRENT_TRANSFERS ? CONCURRENT_TRANSFER_COUNT : 1; i > 1; i--) {
            requester.requestTransaction(world.app(), kind);
        }
        String id = requester.requestTransaction(world.app(), kind);
        world.requestStatusOfAllNodes();
        return id;
    }

    /**
     * Drops the leader's notifications of the outcome, so that the joined process has to query it. Dropping the first
     * one is not enough, because the leader resends it sooner than the process polls. Arms the crash point only after
     * the decision, because the process may also query the outcome before that.
     */
    private void joinAndDropOutcomeNotification(MatrixProcess target) throws IOException, InterruptedException {
        boolean reached = false;
        while (!reached && !remainingTime().isZero()) {
            ProcessIncarnation leader = world.awaitLeader().incarnation();
            leader.failUntilDisarmed(CrashPoint.NODE_BEFORE_OUTCOME_TOLD);
            targetRequestId = requester.requestTransaction(world.app(), WorkKind.JOINED);
            if (leader.awaitPointReached(CrashPoint.NODE_BEFORE_OUTCOME_TOLD, capToRemainingTime(REQUEST_INTERVAL))) {
                armCrashPoint(target);
                reached = awaitPointReached(target, capToRemainingTime(REQUEST_INTERVAL));
                if (!reached) {
                    target.incarnation().disarm();
                }
            }
            leader.disarm();
        }
    }

    private @Nullable MatrixProcess armFollowersAndKillLeader(MatrixProcess leader)
            throws IOException, InterruptedException {
        List<MatrixProcess> candidates =
                world.followers().stream().map(world::node).toList();
        for (MatrixProcess candidate : candidates) {
            armCrashPoint(candidate);
        }
        leader.kill();
        while (!remainingTime().isZero()) {
            for (MatrixProcess candidate : candidates) {
                if (awaitPointReached(candidate, CANDIDATE_POLL_INTERVAL)) {
                    candidates
                            .get(1 - candidates.indexOf(candidate))
                            .incarnation()
                            .disarm(); // Only one may fail.
                    return candidate;
                }
            }
        }
        return null;
    }

    private void restartArmed(MatrixProcess target) throws IOException {
        activeAgent.onSessionEnded(target);
        target.kill();
        target.restart(armAtStartupArgument());
    }

    private void restartArmedAsOnlyAgent(MatrixProcess target) throws IOException, InterruptedException {
        restartArmed(target);
        target.awaitReady();
        activeAgent.otherProcess(target).kill();
        activeAgent.markUnknown();
    }

    private void restartArmedFromSnapshot(MatrixProcess target) throws IOException, InterruptedException {
        while (!world.hasSnapshot(target) && !remainingTime().isZero()) {
            target.incarnation().sendCommand(CrashTestNode.SNAPSHOT_COMMAND);
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
        target.kill();
        target.restart(armAtStartupArgument());
    }

    private void armAndRequestSnapshots(MatrixProcess target) throws InterruptedException {
        armCrashPoint(target);
        do {
            target.incarnation().sendCommand(CrashTestNode.SNAPSHOT_COMMAND);
        } while (!awaitPointReached(target, capToRemainingTime(REQUEST_INTERVAL))
                && !remainingTime().isZero());
    }

    private void armAndQueryFollower(MatrixProcess target) throws IOException, InterruptedException {
        WireEndpoint follower = world.followers().get(0);
        armCrashPoint(target);
        RemoteGroupConfig config = new RemoteGroupConfig(
                "asker", List.of(follower), QUERY_TIMEOUT, QUERY_TIMEOUT, QUERY_TIMEOUT, List.of());
        WireLines connections = new WireLines("asker", WireSecurity.none(), WireLimits.defaults());
        RemoteGroup group = new RemoteGroup(Host.real(), config, connections);
        try {
            do {
                group.query(new Query.Status());
            } while (!awaitPointReached(target, POLL_INTERVAL)
                    && !remainingTime().isZero());
        } finally {
            group.close();
        }
    }

    private void crashAppLeavingOrphanBranches(MatrixProcess target)
            throws IOException, SQLException, InterruptedException {
        armCrashPoint(target);
        CrashPoint appCrashPoint = scenario.appCrashPoint();
        MatrixProcess app = world.app();
        if (appCrashPoint != null) {
            app.incarnation().arm(appCrashPoint, Action.CRASH);
            app.incarnation().process().expectEnd();
            if (!requestUntilPointReached(
                    app, appCrashPoint, scenario == CellScenario.APP_DIES_BEFORE_COMPLETION_REPORT)) {
                throw new IOException("the app that is to leave orphans does not pass " + appCrashPoint);
            }
            if (scenario == CellScenario.MANUAL_ROLLBACK) {
                rollBackBranchManually();
            }
            app.incarnation().process().awaitEnd(REACH_POINT_TIMEOUT);
            app.restart();
        }
    }

    private void rollBackBranchManually() throws IOException, SQLException {
        MatrixTransaction entry =
                targetRequestId == null ? null : world.history().transactionOf(targetRequestId);
        if (entry == null) {
            throw new IOException("no transaction was begun that could be broken by hand");
        }
        manuallyRolledBack = entry.gtrid();
        if (world.firstDatabaseLogin().isInUndoMode()) {
            UndoLogTampering.undoBranch(world.firstDatabaseLogin(), entry.gtrid());
            return;
        }
        world.manualBranchSql().rollBack(world.bankDatabases().get(0), branchInFirstDatabase(entry.gtrid(), 0));
    }

    private BranchId branchInFirstDatabase(Gtrid gtrid, int number) {
        return BranchId.of(gtrid, new ResourceName(world.bankDatabases().get(0).name()), number);
    }

    /**
     * Forges a prepared branch of a transaction that has already rolled back. Keeps an older transaction open
     * meanwhile, because otherwise the coordinator would know of the rollback without asking the application.
     */
    private void prepareBranchAfterRollback(MatrixProcess target)
            throws IOException, SQLException, InterruptedException {
        String held = requester.requestTransaction(world.app(), WorkKind.HELD);
        if (!world.history().awaitBegun(held, BEGIN_TIMEOUT_MS)) {
            throw new IOException("no transaction could be begun and held open");
        }
        String rolledBack = requester.requestTransaction(world.app(), WorkKind.GIVEN_UP);
        world.history().awaitOutcome(rolledBack, BEGIN_TIMEOUT_MS);
        MatrixTransaction entry = world.history().transactionOf(rolledBack);
        if (entry == null) {
            throw new IOException("no transaction could be begun and given up");
        }
        armCrashPoint(target);
        BankDatabase bank = world.bankDatabases().get(0);
        BranchId forged = branchInFirstDatabase(entry.gtrid(), FORGED_BRANCH_NUMBER);
        if (world.firstDatabaseLogin().isInUndoMode()) {
            UndoLogTampering.forgePreparedBranch(bank, forged);
        } else {
            world.manualBranchSql()
                    .prepare(
                            bank,
                            forged,
                            "INSERT INTO transfer (gtrid, amount) VALUES ('" + entry.gtrid() + "', "
                                    + WorkKind.TRANSFER_AMOUNT + ")");
        }
    }
}
