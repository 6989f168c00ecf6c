package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nemcon.agent.NotedDecision;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Vote;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a database as the last resource, whose local commit decides the transaction. A decision lookup tries to insert
 * the transaction's decision row, and gets either the final outcome or no answer.
 */
public abstract class LastResourceConformance extends Conformance {

    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(1);

    protected LastResourceConformance(ConformanceDatabase database) {
        super(database);
    }

    @BeforeEach
    void enableLastResourceCommit() throws SQLException {
        execute("drop table if exists " + database.decisionTableName());
        transactions.lastResourceCommitEnabled = true;
    }

    private RecoverableResource agent() {
        return registrar.resource("orders");
    }

    private Branch beginLastResourceBranch(NemconDataSource orders) throws SQLException {
        Branch branch = endWorkAndGetBranch(withdrawTen(orders));
        assertThat(branch.canDecide()).isTrue();
        assertThat(branch.lastResourceRefusal()).isEmpty();
        return branch;
    }

    private void injectFaultAtCommit(FaultProxy proxy, Fault fault) {
        proxy.strike(database.lastResourceCommitText(), database.messagesUntilLastResourceCommit(), fault);
    }

    @Test
    void lastResourceCommitWritesDecisionRowThatIsDeletedAfterPhaseTwo() throws Exception {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.lastResourceRefusal()).isEmpty();

        assertThat(branch.decide()).isEqualTo(OnePhaseEnd.COMMITTED);

        assertThat(branch.decisionLookedUp()).isFalse();
        assertThat(balance(1)).isEqualTo(90);
        assertThat(agent().decidedToCommit(transaction.gtrid)).isTrue();
        branch.decisionCarriedOut();
        branch.release();
        assertPoolIsHealthy(orders);
        await().until(
                        () -> queryValue(
                                "select count(*) from " + database.decisionTableName() + " where outcome = 'C'"),
                        "0"::equals);
    }

    @Test
    void standaloneAgentLooksUpDecisionsOfLocalModeDatabaseByUrl() throws Exception {
        assumeTrue(database.mode() == Mode.LOCAL, "in the other modes an application's agent is of the same kind");
        NemconDataSource orders = open("orders");
        Transaction committed = withdrawTen(orders);
        Branch first = endWorkAndGetBranch(committed);
        assertThat(first.lastResourceRefusal()).isEmpty();
        assertThat(first.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
        first.release();
        Transaction late = withdrawTen(orders);
        Branch second = endWorkAndGetBranch(late);
        assertThat(second.lastResourceRefusal()).isEmpty();
        ResourceAddress address = new ResourceAddress(
                new ResourceName("orders"),
                database.url(),
                database.user(),
                database.password(),
                database.properties());

        try (RecoverableResource standalone = new DatabaseResourceAdapter().open(address)) {
            assertThat(standalone.decidedToCommit(committed.gtrid)).isTrue();
            assertThat(standalone.decidedToCommit(late.gtrid)).isFalse();
        }

        assertThat(second.decide().ended()).isEqualTo(Ended.ROLLED_BACK);
        second.release();
        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void lastResourceCannotCommitAfterAgentFoundNoDecision() throws Exception {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.lastResourceRefusal()).isEmpty();

        assertThat(agent().decidedToCommit(transaction.gtrid)).isFalse();

        OnePhaseEnd refused = branch.decide();
        assertThat(refused.ended()).isEqualTo(Ended.ROLLED_BACK);
        if (database.mode() == Mode.TWO_PHASE) {
            assertThat(refused.why()).contains("a recovery agent had already recorded the transaction as rolled back");
        }
        branch.release();
        assertThat(agent().decidedToCommit(transaction.gtrid)).isFalse();
        assertThat(balance(1)).isEqualTo(100);
        assertPoolIsHealthy(orders);
    }

    @Test
    void decisionLookupFailsForSessionUnknownToDecisionTable() throws Exception {
        NemconDataSource orders = open("orders");
        beginLastResourceBranch(orders).release();
        Gtrid ofUnknownSession = new Gtrid(FakeTransactions.GROUP, 1, new SessionId(8), 1);

        assertThatThrownBy(() -> agent().decidedToCommit(ofUnknownSession))
                .isInstanceOf(ResourceUnreachableException.class)
                .hasMessageContaining("can't tell whether");
    }

    @Test
    void agentListsAndRemovesOldDecisionRowsLeftByCrash() throws Exception {
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        branch.lastResourceRefusal();
        branch.decide();
        branch.release();
        assertThat(agent().oldDecisions(FakeTransactions.GROUP, 10)).isEmpty();

        execute("delete from " + database.decisionTableName()
                + " where outcome = 'L'"); // The recovery agent does this when a session ends.
        execute("update " + database.decisionTableName() + " set decided_at = decided_at - 3600000");

        List<NotedDecision> old = agent().oldDecisions(FakeTransactions.GROUP, 10);
        assertThat(old)
                .extracting(NotedDecision::gtrid, NotedDecision::committed)
                .containsExactly(
                        org.assertj.core.api.Assertions.tuple(transaction.gtrid, true),
                        org.assertj.core.api.Assertions.tuple(
                                new Gtrid(
                                        FakeTransactions.GROUP,
                                        1,
                                        transaction.gtrid.session(),
                                        DecisionTable.SESSION_ROW_SEQUENCE),
                                false));
        agent().removeDecisions(List.of(transaction.gtrid));
        assertThat(agent().oldDecisions(FakeTransactions.GROUP, 10)).hasSize(1);
        assertThat(agent().oldDecisions(FakeTransactions.GROUP, 1)).hasSize(1);
        assertThat(agent().oldDecisions(FakeTransactions.GROUP, 1)).isEmpty(); // All rows have been listed.
    }

    @Test
    void lostLastResourceCommitResponseIsResolvedByDecisionRow() throws Exception {
        FaultProxy proxy = startProxy();
        NemconDataSource orders = open(builderThroughProxy(proxy));
        Branch branch = beginLastResourceBranch(orders);
        injectFaultAtCommit(proxy, Fault.CUT_BEFORE_ANSWER);

        assertThat(branch.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
        assertThat(branch.decisionLookedUp()).isTrue();
        branch.release();

        proxy.awaitStruck();
        assertThat(balance(1)).isEqualTo(90);
        assertPoolIsHealthy(orders);
    }

    @Test
    void delayedLastResourceCommitCannotTakeEffectAfterRollbackWasReported() throws Exception {
        FaultProxy proxy = startProxy();
        NemconDataSource orders = open(database.setResponseTimeout(builderThroughProxy(proxy), SHORT_TIMEOUT));
        Branch branch = beginLastResourceBranch(orders);
        injectFaultAtCommit(proxy, Fault.HOLD);

        if (!database.canKillOwnLostSession()) {
            assertThat(branch.decide().ended()).isEqualTo(Ended.UNSETTLED);
            proxy.deliverHeld();
            await().until(branch::decide, OnePhaseEnd.COMMITTED::equals);
            branch.release();
            return;
        }
        assertThat(branch.decide().ended()).isEqualTo(Ended.ROLLED_BACK);
        proxy.deliverHeld();
        branch.release();

        assertPoolIsHealthy(orders); // This also proves that the row lock was released.
        assertThat(balance(1)).isEqualTo(100);
    }

    @Test
    void lastResourceCommitStaysInDoubtUntilDatabaseIsReachableAgain() throws Exception {
        FaultProxy proxy = startProxy();
        NemconDataSource orders = open(builderThroughProxy(proxy).verifyTimeout(SHORT_TIMEOUT));
        Branch branch = beginLastResourceBranch(orders);
        proxy.strikeAndIsolate(
                database.lastResourceCommitText(), database.messagesUntilLastResourceCommit(), Fault.CUT_BEFORE_ANSWER);

        assertThat(branch.decide().ended()).isEqualTo(Ended.UNSETTLED);
        proxy.awaitAnswered();
        assertThat(branch.rollback().ended()).isEqualTo(Ended.UNSETTLED);
        proxy.unreachable(false);

        await().until(branch::decide, OnePhaseEnd.COMMITTED::equals);
        branch.release();
        assertThat(balance(1)).isEqualTo(90);
    }

    /**
     * While the application was paused, recovery agents completed the transaction and deleted its decision row. Only
     * the coordinator still knows the outcome, so the caller must be able to tell that the result came from a lookup.
     */
    @Test
    void rollbackInferredFromDeletedDecisionRowIsFlaggedAsLookedUp() throws Exception {
        FaultProxy proxy = startProxy();
        NemconDataSource orders = open(builderThroughProxy(proxy).verifyTimeout(SHORT_TIMEOUT));
        Branch branch = beginLastResourceBranch(orders);
        proxy.strikeAndIsolate(
                database.lastResourceCommitText(), database.messagesUntilLastResourceCommit(), Fault.CUT_BEFORE_ANSWER);
        assertThat(branch.decide().ended()).isEqualTo(Ended.UNSETTLED);
        proxy.awaitAnswered();
        execute("delete from " + database.decisionTableName() + " where outcome = 'C'");
        proxy.unreachable(false);

        await().until(() -> branch.decide().ended() == Ended.ROLLED_BACK);

        assertThat(branch.decisionLookedUp()).isTrue();
        branch.release();
        assertThat(balance(1)).isEqualTo(90);
    }

    @Test
    void decisionLookupKillsSessionThatKeepsDecisionRowLocked() throws Exception {
        assumeTrue(database.canKillDecisionRowHolder(), "nobody knows how to end a session of any database");
        NemconDataSource orders = open("orders");
        beginLastResourceBranch(orders).release();
        Gtrid gtrid = transactions.begin().gtrid;
        transactions.suspend();
        try (Connection stuck = database.connect();
                Statement statement = stuck.createStatement()) {
            stuck.setAutoCommit(false);
            statement.execute(database.insertDecisionSql(gtrid));

            assertThat(agent().decidedToCommit(gtrid)).isFalse();

            assertThatThrownBy(stuck::commit).isInstanceOf(SQLException.class);
        }
        assertThat(agent().decidedToCommit(gtrid)).isFalse();
    }

    @Test
    void branchPreparedForLastResourceCommitIsListedUnderItsIdAndCommits() throws Exception {
        assumeTrue(database.mode() != Mode.LOCAL, "it is never prepared");
        NemconDataSource orders = open("orders");
        Transaction transaction = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(transaction);
        assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);

        assertThat(database.preparedBranches()).containsExactly(database.nameOf(transaction.id("orders")));
        assertThat(agent().prepared())
                .singleElement()
                .satisfies(listed -> assertThat(listed.branch()).isEqualTo(transaction.id("orders")));

        assertThat(branch.commit()).isEqualTo(BranchEnd.COMMITTED);
        branch.release();
        assertThat(balance(1)).isEqualTo(90);
    }
}
