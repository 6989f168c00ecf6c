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
 * An owner dies while one of its databases decides: agents of two resources, neither of which reaches the other's
 * database.
 */
class DecidedInDatabasesIT {

    @TempDir
    Path folder;

    private final SimulatedDatabase orders = new SimulatedDatabase("orders");
    private final SimulatedDatabase stock = new SimulatedDatabase("stock");
    private LedgerNode node;
    private Process owner;
    private Process ofOrders;
    private ParticipantAgent ordersAgent;
    private ParticipantAgent stockAgent;

    @BeforeEach
    void start() throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup().withDisconnectGrace(Duration.ofMillis(50));
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        owner = new Process(node, "owner", 1);
        ofOrders = new Process(node, "of orders", 2);
        ordersAgent = ParticipantAgent.of(ofOrders);
        stockAgent = ParticipantAgent.of(new Process(node, "of stock", 3));
        eventually().ignoreExceptions().until(() -> {
            DeciderCommand decidesThere = new DeciderCommand.DecidesIn(List.of(stock.name()));
            return Process.get(owner.request(decidesThere)) instanceof Result.Done;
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

    private BranchId prepared(long sequence) {
        BranchId branch = BranchId.of(owner.gtrid(sequence), orders.name(), 0).decidedElsewhere();
        orders.prepare(branch, 0);
        return branch;
    }

    private Outcome outcome(Gtrid gtrid) throws Exception {
        Query question = new Query.Outcomes(List.of(gtrid));
        return ((Answer.Outcomes) Process.get(ofOrders.query(question)))
                .outcomes()
                .get(0)
                .outcome();
    }

    @Test
    void whatTheDatabaseHasCommittedIsCommittedAndTheRestIsRolledBack() throws Exception {
        BranchId committed = prepared(1);
        BranchId undecided = prepared(2);
        stock.decisions.put(owner.gtrid(1), true);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        eventually().until(() -> orders.commands.size() == 2);
        assertThat(orders.commands).containsExactlyInAnyOrder("commit " + committed, "rollback " + undecided);
        assertThat(stock.decisions).as("it can't commit that any more").containsEntry(owner.gtrid(2), false);
        assertThat(outcome(owner.gtrid(1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ofOrders.incidents()).isEmpty();
    }

    private SimulatedDecisions recordsOfStock() {
        SimulatedDecisions records = new SimulatedDecisions();
        stock.records = records;
        return records;
    }

    private void commit(SimulatedDecisions records, BranchId other) {
        DecidedBranch branch = new DecidedBranch(orders.name(), other.number(), new Witness("7"));
        records.commits.put(other.gtrid(), new DecisionRecords.Committed(other.gtrid(), List.of(branch), Witness.NONE));
    }

    private void markActive(SimulatedDecisions records, String suspicion) {
        Gtrid key = owner.gtrid(Long.MAX_VALUE - 1);
        records.sessions.put(key, new DecisionRecords.ActiveSession(key, suspicion));
    }

    private IncidentInfo awaitIncident() throws Exception {
        eventually().until(() -> !ofOrders.incidents().isEmpty());
        assertThat(ofOrders.incidents()).hasSize(1);
        return ofOrders.incidents().get(0);
    }

    private void asOperator(OperatorCommand command) throws Exception {
        Process.get(ofOrders.channel.propose(new Command.FromOperator("ann", "looked it up", command)));
    }

    @Test
    void aBranchThatNamesWhoDecidesWaitsForNoOtherDatabase() throws Exception {
        Process.get(owner.request(new DeciderCommand.DecidesIn(List.of(new ResourceName("dropped-tenant")))));
        BranchId byStock = BranchId.of(owner.gtrid(1), orders.name(), 0).decidedElsewhere();
        BranchId byGroup = BranchId.of(owner.gtrid(2), orders.name(), 0).decidedElsewhere();
        orders.prepare(byStock, DeciderTag.of(stock.name()));
        orders.prepare(byGroup, DeciderTag.GROUP);
        BranchId untagged = prepared(3);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        eventually().until(() -> orders.commands.size() == 2 && stock.decisions.containsKey(untagged.gtrid()));
        assertThat(orders.commands).containsExactlyInAnyOrder("rollback " + byStock, "rollback " + byGroup);
        assertThat(stock.decisions).containsOnlyKeys(byStock.gtrid(), untagged.gtrid());
        assertThat(outcome(untagged.gtrid())).isEqualTo(Outcome.PENDING);
    }

    @Test
    void aBranchThatWasRolledBackByHandAfterItsOwnerDiedIsAnIncident() throws Exception {
        SimulatedDecisions records = recordsOfStock();
        markActive(records, "");
        BranchId byHand = prepared(1);
        commit(records, byHand);
        orders.settle(byHand, Testimony.ROLLED_BACK);
        for (long sequence = 2; sequence < 2 + DeciderCommand.Settle.GTRIDS_MAX; sequence++) {
            BranchId finished = prepared(sequence);
            commit(records, finished);
            orders.settle(finished, Testimony.COMMITTED);
        }
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        IncidentInfo incident = awaitIncident();
        assertThat(incident.kind()).isEqualTo(IncidentKind.HEURISTIC_ROLLBACK);
        assertThat(incident.branch()).isEqualTo(byHand.toString());
        eventually().until(records.sessions::isEmpty);
        assertThat(outcome(owner.gtrid(1 + DeciderCommand.Settle.GTRIDS_MAX))).isEqualTo(Outcome.COMMITTED);
        eventually().until(() -> ofOrders.unfinished(orders.name()).size() == 1);
    }

    /**
     * Returns the incidents after a dead owner's branch with number 7 is reported, when its server began anew with
     * this.
     */
    private List<IncidentInfo> incidentsAfterRestartAt(long firstNumber) throws Exception {
        Process.get(owner.request(new DeciderCommand.Admitted(orders.name(), 1, 3)));
        SimulatedDecisions records = recordsOfStock();
        markActive(records, "");
        BranchId branch = prepared(1);
        commit(records, branch);
        orders.settle(branch, Testimony.COMMITTED); // or new work has taken its number
        owner.kill();
        Process.get(ofOrders.request(new DeciderCommand.Admitted(orders.name(), 2, firstNumber)));

        ordersAgent.register(orders);
        stockAgent.register(stock);
        eventually().until(records.sessions::isEmpty);
        return ofOrders.incidents();
    }

    @Test
    void aCommitThatIsReportedAfterAnotherDatabaseWasRestoredAndCheckedStillShowsTheLoss() throws Exception {
        assertThat(incidentsAfterRestartAt(7))
                .filteredOn(incident -> !isAboutTheLostBranch(incident)) // which may be there already
                .singleElement()
                .satisfies(incident -> {
                    assertThat(incident.kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
                    assertThat(incident.resource()).isEqualTo(orders.name());
                });
    }

    private boolean isAboutTheLostBranch(IncidentInfo incident) {
        return incident.kind() == IncidentKind.LOST_BRANCH
                && incident.resource().equals(orders.name())
                && incident.evidence().contains("commit marker '7'");
    }

    @Test
    void aCommitThatIsReportedAfterAMereRestartIsNoIncident() throws Exception {
        assertThat(incidentsAfterRestartAt(8)).isEmpty();
    }

    /** A server in its second run, which began with this transaction number. */
    private record Restarted(long number) implements Position<RuntimeException> {
        @Override
        public long run() {
            return 2;
        }

        @Override
        public long take() {
            return number;
        }
    }

    /** The owner lives on and reports nothing, as one does that was killed a moment ago or can't reach the group. */
    private BranchId commitWithoutReport() throws Exception {
        Process.get(owner.request(new DeciderCommand.Admitted(orders.name(), 1, 3)));
        BranchId branch = BranchId.of(owner.gtrid(1), orders.name(), 0).decidedElsewhere();
        commit(recordsOfStock(), branch);
        stockAgent.register(stock);
        eventually().until(() -> stockAgent.vitals().get(0).active());
        return branch;
    }

    @Test
    void aRestoredDatabaseTakesNoWorkAlthoughOnlyAnotherDatabaseKnowsOfTheLostCommit() throws Exception {
        commitWithoutReport();

        assertThat(ordersAgent.refusal(orders.name(), new Restarted(7))).contains("restored to an earlier state");
    }

    @Test
    void aRestartedDatabaseTakesWorkAndTheTransactionsOfALivingOwnerAreLeftToIt() throws Exception {
        BranchId branch = commitWithoutReport();

        assertThat(ordersAgent.refusal(orders.name(), new Restarted(8))).isEmpty();
        assertThat(awaitedByOrders()).isEmpty();
        assertThat(outcome(branch.gtrid())).isEqualTo(Outcome.PENDING);
    }

    @Test
    void aDecidingDatabaseThatIsDownDelaysARestartedOneOnlyUpToTheLimitAndShowsTheLossLater() throws Exception {
        commitWithoutReport();
        stock.unreachableTimes.set(Integer.MAX_VALUE);
        eventually().until(() -> stock.unreachableTimes.get() < Integer.MAX_VALUE); // no round is under way any more
        SetBack check = new SetBack(new AskedGroup(ofOrders), ofOrders, Duration.ofMillis(200));

        assertThat(check.look(orders.name(), new Restarted(7)).refusal()).isEmpty();
        assertThat(awaitedByOrders()).containsExactly(stock.name());

        stock.unreachableTimes.set(0);
        assertThat(awaitIncident().kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
    }

    @Test
    void aDecidingDatabaseWithoutAnAgentIsNotWaitedFor() throws Exception {
        commitWithoutReport();
        stockAgent.unregister(stock.name());

        Process.get(ofOrders.request(new DeciderCommand.Admitted(orders.name(), 2, 7)));

        assertThat(awaitedByOrders()).isEmpty();
    }

    private List<ResourceName> awaitedByOrders() throws Exception {
        return ((Answer.Deciders) Process.get(ofOrders.query(new DeciderQuery.ReportsAwaited(orders.name())))).silent();
    }

    @Test
    void aDatabaseThatIsSetBackSaysCommittedButNotTheOppositeUntilTheIncidentIsClosed() throws Exception {
        SimulatedDecisions records = recordsOfStock();
        markActive(records, "the server has changed from timeline 1 to 2");
        BranchId committed = prepared(1);
        BranchId missing = prepared(2);
        commit(records, committed);
        owner.kill();
        eventually().until(() -> !((Answer.Outcomes)
                        Process.get(ofOrders.query(new Query.Outcomes(List.of(missing.gtrid())))))
                .outcomes()
                .get(0)
                .ownerAlive());
        ordersAgent.register(orders);
        stockAgent.register(stock);

        IncidentInfo incident = awaitIncident();
        assertThat(incident.kind()).isEqualTo(IncidentKind.RESOURCE_SET_BACK);
        eventually().until(() -> records.questions.get() > 0 && !orders.commands.isEmpty());
        Process.get(ofOrders.request(new DeciderCommand.Settled(stock.name(), List.of(), List.of(missing.gtrid()))));
        assertThat(outcome(missing.gtrid()))
                .as("also if an older agent says no")
                .isEqualTo(Outcome.PENDING);
        assertThat(records.ruledOut).isEmpty();

        commit(records, missing); // the newest state is back
        asOperator(new OperatorCommand.CloseIncident(incident.incident()));
        eventually().until(() -> orders.commands.size() == 2);
        assertThat(orders.commands).containsExactly("commit " + committed, "commit " + missing);
    }

    @Test
    void aTransactionThatItsDatabaseCannotAnswerForIsAnIncidentUntilAnOperatorDecides() throws Exception {
        recordsOfStock().mayHaveLostRows = true;
        BranchId branch = prepared(1);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        IncidentInfo incident = awaitIncident();
        assertThat(incident.isUnanswered()).isTrue();
        assertThat(incident.branch()).isEqualTo(branch.gtrid().toString());
        assertThat(orders.commands).isEmpty();

        asOperator(new OperatorCommand.Resolve(branch.gtrid(), Decision.COMMIT));
        eventually().until(() -> orders.commands.equals(List.of("commit " + branch)));
        assertThat(ofOrders.incidents()).isEmpty();
    }

    @Test
    void whileTheDatabaseCannotTellNothingIsRolledBack() throws Exception {
        BranchId committed = prepared(1);
        stock.decisions.put(owner.gtrid(1), true);
        stock.decidesNothingNow = true;
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        eventually().until(() -> {
            Query list = new Query.Transactions(0, 10);
            return ((Answer.Transactions) Process.get(ofOrders.query(list)))
                            .transactions()
                            .size()
                    == 1;
        });
        assertThat(orders.commands).isEmpty();
        stock.decidesNothingNow = false;
        eventually().until(() -> !orders.commands.isEmpty());
        assertThat(orders.commands).containsExactly("commit " + committed);
    }

    /** As after somebody dropped the table of decisions: a person has to settle these. */
    @Test
    void oldOnesThatNobodyCanTellAboutKeepNoNewOneWaiting() throws Exception {
        for (int lost = 1; lost <= 3; lost++) {
            prepared(lost);
            stock.untold.add(owner.gtrid(lost));
        }
        BranchId committed = prepared(4);
        stock.decisions.put(owner.gtrid(4), true);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        eventually().until(() -> !orders.commands.isEmpty());
        assertThat(orders.commands).containsExactly("commit " + committed);
    }

    /** As a standalone agent whose user has no right to the table of decisions. */
    @Test
    void whatTheActiveAgentCannotTellAnotherOneTells() throws Exception {
        BranchId committed = prepared(1);
        stock.decidesNothingNow = true;
        stockAgent.register(stock);
        eventually().until(() -> ofOrders.agents(stock.name()).size() == 1);
        SimulatedDatabase sameWithAllRights = new SimulatedDatabase("stock");
        sameWithAllRights.decisions.put(owner.gtrid(1), true);
        try (ParticipantAgent another = ParticipantAgent.of(new Process(node, "application", 5))) {
            another.register(sameWithAllRights);
            eventually().until(() -> ofOrders.agents(stock.name()).size() == 2);
            ordersAgent.register(orders);
            owner.kill();

            eventually().until(() -> !orders.commands.isEmpty());
        }
        assertThat(orders.commands).containsExactly("commit " + committed);
    }

    @Test
    void recordsThatItMayNotReadKeepAnAgentFromNothingElse() throws Exception {
        Gtrid gtrid = owner.gtrid(1);
        BranchId branch = BranchId.of(gtrid, stock.name(), 0);
        stock.notesAreSecret = true;
        stock.leaveWitness(branch, 60_000);
        Process.get(owner.decide(gtrid, Decision.COMMIT, Reason.NONE));
        stockAgent.register(stock);

        eventually().until(stock.rows::isEmpty);
    }

    /** That agent was there first, and leaves alone what databases decide. */
    @Test
    void anAgentOfTheFirstReleaseKeepsNoLaterOneFromFinishing() throws Exception {
        Process old = new Process(node, "old", 4);
        for (SimulatedDatabase database : List.of(orders, stock)) {
            assertThat(Process.get(old.request(new SessionCommand.RegisterAgent(database.name(), 1))))
                    .isEqualTo(new Result.AgentRegistered(true));
        }
        BranchId committed = prepared(1);
        stock.decisions.put(owner.gtrid(1), true);
        ordersAgent.register(orders);
        stockAgent.register(stock);
        owner.kill();

        eventually().until(() -> !orders.commands.isEmpty());
        assertThat(orders.commands).containsExactly("commit " + committed);
    }

    /** The client died before it could tell, and nothing was left prepared, so nobody asks. */
    @Test
    void aNoteGoesOnceTheGroupKnowsWhatItSays() throws Exception {
        stock.decisions.put(owner.gtrid(1), true);
        stock.decisions.put(owner.gtrid(2), false);
        stock.notesAreOld = true;
        owner.kill();
        stockAgent.register(stock);

        eventually().until(() -> outcome(owner.gtrid(1)) == Outcome.COMMITTED);
        assertThat(stock.decisions).containsEntry(owner.gtrid(2), false);
    }
}
