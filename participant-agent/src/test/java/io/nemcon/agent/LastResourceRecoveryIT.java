package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests recovery after an application dies during last resource commit. There are two resources, and neither one's
 * agent can reach the other's database.
 */
class LastResourceRecoveryIT {

    @TempDir
    Path folder;

    private final SimulatedDatabase orders = new SimulatedDatabase("orders");
    private final SimulatedDatabase stock = new SimulatedDatabase("stock");
    private LedgerNode node;
    private FakeClientProcess application;
    private FakeClientProcess ordersProcess;
    private ParticipantAgent ordersAgent;
    private ParticipantAgent stockAgent;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        application = new FakeClientProcess(node, "owner", 1);
        ordersProcess = new FakeClientProcess(node, "of orders", 2);
        ordersAgent = ParticipantAgent.of(ordersProcess);
        stockAgent = ParticipantAgent.of(new FakeClientProcess(node, "of stock", 3));
        eventually().ignoreExceptions().until(() -> {
            DeciderCommand registerLastResource = new DeciderCommand.DecidesIn(List.of(stock.name()));
            return FakeClientProcess.awaitResult(application.request(registerLastResource)) instanceof Result.Done;
        });
    }

    @AfterEach
    void stop() {
        ordersAgent.close();
        stockAgent.close();
        node.close();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
    }

    private BranchId prepareOrdersBranch(long sequence) {
        BranchId branch =
                BranchId.of(application.gtrid(sequence), orders.name(), 0).decidedElsewhere();
        orders.prepare(branch, 0);
        return branch;
    }

    private Outcome queryOutcome(Gtrid gtrid) throws Exception {
        Query query = new Query.Outcomes(List.of(gtrid));
        return ((Answer.Outcomes) FakeClientProcess.awaitResult(ordersProcess.query(query)))
                .outcomes()
                .get(0)
                .outcome();
    }

    @Test
    void branchIsCommittedIfLastResourceCommittedAndOtherwiseRolledBack() throws Exception {
        BranchId committed = prepareOrdersBranch(1);
        BranchId undecided = prepareOrdersBranch(2);
        stock.committedByGtrid.put(application.gtrid(1), true);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        eventually().until(() -> orders.receivedCommands.size() == 2);
        assertThat(orders.receivedCommands).containsExactlyInAnyOrder("commit " + committed, "rollback " + undecided);
        assertThat(stock.committedByGtrid)
                .as("it can't commit that any more")
                .containsEntry(application.gtrid(2), false);
        assertThat(queryOutcome(application.gtrid(1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ordersProcess.openIncidents()).isEmpty();
    }

    private SimulatedDecisions installStockDecisionTable() {
        SimulatedDecisions records = new SimulatedDecisions();
        stock.decisionRecords = records;
        return records;
    }

    private void addCommitRecord(SimulatedDecisions records, BranchId other) {
        DecidedBranch branch = new DecidedBranch(orders.name(), other.number(), new Witness("7"));
        records.commits.put(other.gtrid(), new DecisionRecords.Committed(other.gtrid(), List.of(branch), Witness.NONE));
    }

    private void addActiveSessionRecord(SimulatedDecisions records, String suspicion) {
        Gtrid key = application.gtrid(Long.MAX_VALUE - 1);
        records.sessions.put(key, new DecisionRecords.ActiveSession(key, suspicion));
    }

    private IncidentInfo awaitIncident() throws Exception {
        eventually().until(() -> !ordersProcess.openIncidents().isEmpty());
        assertThat(ordersProcess.openIncidents()).hasSize(1);
        return ordersProcess.openIncidents().get(0);
    }

    private void runAsOperator(OperatorCommand command) throws Exception {
        FakeClientProcess.awaitResult(
                ordersProcess.channel.propose(new Command.FromOperator("ann", "looked it up", command)));
    }

    @Test
    void branchTaggedWithItsLastResourceDoesNotWaitForUnrelatedDatabase() throws Exception {
        FakeClientProcess.awaitResult(
                application.request(new DeciderCommand.DecidesIn(List.of(new ResourceName("dropped-tenant")))));
        BranchId byStock = BranchId.of(application.gtrid(1), orders.name(), 0).decidedElsewhere();
        BranchId byGroup = BranchId.of(application.gtrid(2), orders.name(), 0).decidedElsewhere();
        orders.prepare(byStock, DeciderTag.of(stock.name()));
        orders.prepare(byGroup, DeciderTag.GROUP);
        BranchId untagged = prepareOrdersBranch(3);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        eventually()
                .until(() ->
                        orders.receivedCommands.size() == 2 && stock.committedByGtrid.containsKey(untagged.gtrid()));
        assertThat(orders.receivedCommands).containsExactlyInAnyOrder("rollback " + byStock, "rollback " + byGroup);
        assertThat(stock.committedByGtrid).containsOnlyKeys(byStock.gtrid(), untagged.gtrid());
        assertThat(queryOutcome(untagged.gtrid())).isEqualTo(Outcome.PENDING);
    }

    @Test
    void manualRollbackOfUnreportedCommitOpensHeuristicRollbackIncident() throws Exception {
        SimulatedDecisions records = installStockDecisionTable();
        addActiveSessionRecord(records, "");
        BranchId byHand = prepareOrdersBranch(1);
        addCommitRecord(records, byHand);
        orders.removePreparedAndSetStatus(byHand, Testimony.ROLLED_BACK);
        for (long sequence = 2; sequence < 2 + DeciderCommand.Settle.GTRIDS_MAX; sequence++) {
            BranchId finished = prepareOrdersBranch(sequence);
            addCommitRecord(records, finished);
            orders.removePreparedAndSetStatus(finished, Testimony.COMMITTED);
        }
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        IncidentInfo incident = awaitIncident();
        assertThat(incident.kind()).isEqualTo(IncidentKind.HEURISTIC_ROLLBACK);
        assertThat(incident.branch()).isEqualTo(byHand.toString());
        eventually().until(records.sessions::isEmpty);
        assertThat(queryOutcome(application.gtrid(1 + DeciderCommand.Settle.GTRIDS_MAX)))
                .isEqualTo(Outcome.COMMITTED);
        eventually().until(() -> ordersProcess.unfinishedBranches(orders.name()).size() == 1);
    }

    /**
     * Restarts the orders server with the given next transaction number, lets the agents report a dead application's
     * commit that had number 7 there, and returns the resulting incidents.
     */
    private List<IncidentInfo> incidentsAfterRestartAt(long firstNumber) throws Exception {
        FakeClientProcess.awaitResult(application.request(new DeciderCommand.Admitted(orders.name(), 1, 3)));
        SimulatedDecisions records = installStockDecisionTable();
        addActiveSessionRecord(records, "");
        BranchId branch = prepareOrdersBranch(1);
        addCommitRecord(records, branch);
        orders.removePreparedAndSetStatus(
                branch, Testimony.COMMITTED); // After a restore, new work has reused its number.
        application.kill();
        FakeClientProcess.awaitResult(
                ordersProcess.request(new DeciderCommand.Admitted(orders.name(), 2, firstNumber)));

        ordersAgent.register(orders);
        stockAgent.register(stock);
        eventually().until(records.sessions::isEmpty);
        return ordersProcess.openIncidents();
    }

    @Test
    void commitReportedAfterRestoreCheckStillOpensRestoreIncident() throws Exception {
        assertThat(incidentsAfterRestartAt(7))
                .filteredOn(incident -> !isLostBranchIncident(incident)) // That incident may already be open.
                .singleElement()
                .satisfies(incident -> {
                    assertThat(incident.kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
                    assertThat(incident.resource()).isEqualTo(orders.name());
                });
    }

    private boolean isLostBranchIncident(IncidentInfo incident) {
        return incident.kind() == IncidentKind.LOST_BRANCH
                && incident.resource().equals(orders.name())
                && incident.evidence().contains("commit marker '7'");
    }

    @Test
    void commitReportedAfterRestartWithoutDataLossOpensNoIncident() throws Exception {
        assertThat(incidentsAfterRestartAt(8)).isEmpty();
    }

    /** A database server after its first restart, with the transaction number at which it resumed. */
    private record RestartedServer(long nextTransactionNumber) implements Position<RuntimeException> {
        @Override
        public long run() {
            return 2;
        }

        @Override
        public long take() {
            return nextTransactionNumber;
        }
    }

    /**
     * Records a last resource commit whose application keeps its session but never reports it, as if it had just been
     * killed or could not reach the coordinator.
     */
    private BranchId commitWithoutReport() throws Exception {
        FakeClientProcess.awaitResult(application.request(new DeciderCommand.Admitted(orders.name(), 1, 3)));
        BranchId branch = BranchId.of(application.gtrid(1), orders.name(), 0).decidedElsewhere();
        addCommitRecord(installStockDecisionTable(), branch);
        stockAgent.register(stock);
        eventually().until(() -> stockAgent.vitals().get(0).active());
        return branch;
    }

    @Test
    void restoredDatabaseRefusesWorkEvenIfOnlyLastResourceKnowsOfLostCommit() throws Exception {
        commitWithoutReport();

        assertThat(ordersAgent.refusal(orders.name(), new RestartedServer(7))).contains("restored to an earlier state");
    }

    @Test
    void restartedDatabaseAcceptsWorkAndLiveApplicationsTransactionStaysPending() throws Exception {
        BranchId branch = commitWithoutReport();

        assertThat(ordersAgent.refusal(orders.name(), new RestartedServer(8))).isEmpty();
        assertThat(lastResourcesAwaitedByOrders()).isEmpty();
        assertThat(queryOutcome(branch.gtrid())).isEqualTo(Outcome.PENDING);
    }

    @Test
    void restoreCheckTimesOutWhileLastResourceIsDownAndLossIsReportedLater() throws Exception {
        commitWithoutReport();
        stock.scansToFail.set(Integer.MAX_VALUE);
        // Any earlier recovery round has ended.
        eventually().until(() -> stock.scansToFail.get() < Integer.MAX_VALUE);
        CoordinatorCalls coordinator = new CoordinatorCalls(ordersProcess);
        RestoreDetector check = new RestoreDetector(coordinator, ordersProcess, Duration.ofMillis(200));
        PrimaryCheck<RuntimeException> anyServer =
                new PrimaryCheck<>(ordersProcess, coordinator, orders.name(), () -> "", () -> {});

        assertThat(check.checkResource(
                                orders.name(),
                                new RestartedServer(7),
                                anyServer,
                                new CounterCheck<>(ordersProcess, coordinator, orders.name(), orders, null))
                        .refusalReason())
                .isEmpty();
        assertThat(lastResourcesAwaitedByOrders()).containsExactly(stock.name());

        stock.scansToFail.set(0);
        assertThat(awaitIncident().kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
    }

    @Test
    void restoreCheckDoesNotWaitForLastResourceWithoutAgent() throws Exception {
        commitWithoutReport();
        stockAgent.unregister(stock.name());

        FakeClientProcess.awaitResult(ordersProcess.request(new DeciderCommand.Admitted(orders.name(), 2, 7)));

        assertThat(lastResourcesAwaitedByOrders()).isEmpty();
    }

    private List<ResourceName> lastResourcesAwaitedByOrders() throws Exception {
        return ((Answer.Deciders) FakeClientProcess.awaitResult(
                        ordersProcess.query(new DeciderQuery.ReportsAwaited(orders.name()))))
                .silent();
    }

    @Test
    void restoredLastResourceConfirmsCommitsButCausesNoRollbackWhileIncidentIsOpen() throws Exception {
        SimulatedDecisions records = installStockDecisionTable();
        addActiveSessionRecord(records, "the server has changed from timeline 1 to 2");
        BranchId committed = prepareOrdersBranch(1);
        BranchId missing = prepareOrdersBranch(2);
        addCommitRecord(records, committed);
        application.kill();
        eventually()
                .until(() -> !((Answer.Outcomes) FakeClientProcess.awaitResult(
                                ordersProcess.query(new Query.Outcomes(List.of(missing.gtrid())))))
                        .outcomes()
                        .get(0)
                        .ownerAlive());
        ordersAgent.register(orders);
        stockAgent.register(stock);

        IncidentInfo incident = awaitIncident();
        assertThat(incident.kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
        eventually().until(() -> records.lookupCount.get() > 0 && !orders.receivedCommands.isEmpty());
        FakeClientProcess.awaitResult(
                ordersProcess.request(new DeciderCommand.Settled(stock.name(), List.of(), List.of(missing.gtrid()))));
        assertThat(queryOutcome(missing.gtrid()))
                .as("also if an older agent says no")
                .isEqualTo(Outcome.PENDING);
        assertThat(records.abortedByLookup).isEmpty();

        addCommitRecord(records, missing); // The database is back in its latest state.
        runAsOperator(new OperatorCommand.CloseIncident(incident.incident()));
        eventually().until(() -> orders.receivedCommands.size() == 2);
        assertThat(orders.receivedCommands).containsExactly("commit " + committed, "commit " + missing);
    }

    @Test
    void unknownOutcomeInLastResourceOpensIncidentUntilOperatorResolvesIt() throws Exception {
        installStockDecisionTable().mayHaveLostRows = true;
        BranchId branch = prepareOrdersBranch(1);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        IncidentInfo incident = awaitIncident();
        assertThat(incident.isUnanswered()).isTrue();
        assertThat(incident.branch()).isEqualTo(branch.gtrid().toString());
        assertThat(orders.receivedCommands).isEmpty();

        runAsOperator(new OperatorCommand.Resolve(branch.gtrid(), Decision.COMMIT));
        eventually().until(() -> orders.receivedCommands.equals(List.of("commit " + branch)));
        assertThat(ordersProcess.openIncidents()).isEmpty();
    }

    @Test
    void branchStaysPreparedWhileLastResourceLookupFails() throws Exception {
        BranchId committed = prepareOrdersBranch(1);
        stock.committedByGtrid.put(application.gtrid(1), true);
        stock.decisionLookupsFail = true;
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        eventually().until(() -> {
            Query list = new Query.Transactions(0, 10);
            return ((Answer.Transactions) FakeClientProcess.awaitResult(ordersProcess.query(list)))
                            .transactions()
                            .size()
                    == 1;
        });
        assertThat(orders.receivedCommands).isEmpty();
        stock.decisionLookupsFail = false;
        eventually().until(() -> !orders.receivedCommands.isEmpty());
        assertThat(orders.receivedCommands).containsExactly("commit " + committed);
    }

    /** Simulates a dropped decision table, after which an operator has to resolve the old transactions. */
    @Test
    void unresolvableOldTransactionsDoNotBlockRecoveryOfNewOne() throws Exception {
        for (int lost = 1; lost <= 3; lost++) {
            prepareOrdersBranch(lost);
            stock.unresolvableGtrids.add(application.gtrid(lost));
        }
        BranchId committed = prepareOrdersBranch(4);
        stock.committedByGtrid.put(application.gtrid(4), true);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        eventually().until(() -> !orders.receivedCommands.isEmpty());
        assertThat(orders.receivedCommands).containsExactly("commit " + committed);
    }

    /** Simulates a standalone agent whose user has no privileges on the decision table. */
    @Test
    void standbyAgentResolvesOutcomeWhenActiveAgentsLookupFails() throws Exception {
        BranchId committed = prepareOrdersBranch(1);
        stock.decisionLookupsFail = true;
        stockAgent.register(stock);
        eventually().until(() -> ordersProcess.registeredAgents(stock.name()).size() == 1);
        SimulatedDatabase sameWithAllRights = new SimulatedDatabase("stock");
        sameWithAllRights.committedByGtrid.put(application.gtrid(1), true);
        try (ParticipantAgent another = ParticipantAgent.of(new FakeClientProcess(node, "application", 5))) {
            another.register(sameWithAllRights);
            eventually()
                    .until(() -> ordersProcess.registeredAgents(stock.name()).size() == 2);
            ordersAgent.register(orders);
            application.kill();

            eventually().until(() -> !orders.receivedCommands.isEmpty());
        }
        assertThat(orders.receivedCommands).containsExactly("commit " + committed);
    }

    @Test
    void unreadableDecisionRecordsDoNotPreventCommitMarkerPurge() throws Exception {
        Gtrid gtrid = application.gtrid(1);
        BranchId branch = BranchId.of(gtrid, stock.name(), 0);
        stock.oldDecisionsUnreadable = true;
        stock.addCommitMarker(branch, 60_000);
        FakeClientProcess.awaitResult(application.decide(gtrid, Decision.COMMIT, Reason.NONE));
        stockAgent.register(stock);

        eventually().until(stock.commitMarkerAgesMs::isEmpty);
    }

    /** The old agent registered first, and ignores transactions that use last resource commit. */
    @Test
    void agentOfFirstReleaseDoesNotBlockRecoveryByNewerAgent() throws Exception {
        FakeClientProcess old = new FakeClientProcess(node, "old", 4);
        for (SimulatedDatabase database : List.of(orders, stock)) {
            assertThat(FakeClientProcess.awaitResult(old.request(new SessionCommand.RegisterAgent(database.name(), 1))))
                    .isEqualTo(new Result.AgentRegistered(true));
        }
        BranchId committed = prepareOrdersBranch(1);
        stock.committedByGtrid.put(application.gtrid(1), true);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        application.kill();

        eventually().until(() -> !orders.receivedCommands.isEmpty());
        assertThat(orders.receivedCommands).containsExactly("commit " + committed);
    }

    /** The application died before reporting its commit and left no prepared branch, so nothing triggers a lookup. */
    @Test
    void oldCommitRecordIsReportedToCoordinatorAndAbortRecordIsKept() throws Exception {
        stock.committedByGtrid.put(application.gtrid(1), true);
        stock.committedByGtrid.put(application.gtrid(2), false);
        stock.listDecisionsAsOld = true;
        application.kill();
        stockAgent.register(stock);

        eventually().until(() -> queryOutcome(application.gtrid(1)) == Outcome.COMMITTED);
        assertThat(stock.committedByGtrid).containsEntry(application.gtrid(2), false);
    }
}
