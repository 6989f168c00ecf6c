package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.fake.FakeGroup.Delivery;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.client.transaction.JtaConfig;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.SessionCommand;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The metrics learn when a transaction with an unknown outcome is no longer in doubt. */
class DoubtWatchTest {

    private final List<String> endedDoubts = new CopyOnWriteArrayList<>();

    private final MetricSink sink = new MetricSink() {
        @Override
        public TransactionMetrics begun(Gtrid transaction, boolean joined) {
            return new TransactionMetrics() {
                @Override
                public void doubtEnded(boolean decided) {
                    endedDoubts.add(decided ? "decided" : "not decided");
                }
            };
        }
    };

    private final JtaFixture fixture = new JtaFixture(
            new JtaConfig("rig", Duration.ofSeconds(2), 64, 16, 1_000, true, false),
            NemconConfig.TRANSACTIONS_MAX,
            Duration.ofSeconds(10),
            sink);

    @AfterEach
    void close() {
        fixture.close();
    }

    private Gtrid commitWithUnknownOutcome(FakeBranch... branches) throws Exception {
        fixture.manager.begin();
        Gtrid gtrid = fixture.gtrid();
        for (FakeBranch branch : branches) {
            fixture.enlist(branch, branch.resource().value());
        }
        assertThatThrownBy(fixture.manager::commit).isInstanceOf(OutcomeUnknownException.class);
        return gtrid;
    }

    private Gtrid commitWithoutAnswer(FakeBranch orders) throws Exception {
        fixture.group.treatNextRequests(SessionCommand.Decide.class, Delivery.HELD, 1);
        return commitWithUnknownOutcome(orders, new FakeBranch("stock"));
    }

    private void assertStillInDoubtAfterAsking() {
        await().until(() -> fixture.group.answeredQueryCount(Query.Transaction.class) > 1);
        assertThat(endedDoubts).isEmpty();
    }

    private void awaitEnd(String how) {
        await().untilAsserted(() -> assertThat(endedDoubts).containsExactly(how));
    }

    @Test
    void aLateDecisionEndsTheDoubt() throws Exception {
        commitWithoutAnswer(new FakeBranch("orders"));
        assertThat(endedDoubts).isEmpty();

        fixture.group.deliverHeldRequests();

        awaitEnd("decided");
    }

    @Test
    void aForgottenTransactionIsInDoubtUntilAnOperatorResolvesIt() throws Exception {
        FakeBranch orders = new FakeBranch("orders");
        Gtrid gtrid = commitWithoutAnswer(orders);
        fixture.group.forgetSessions();
        fixture.group.deliverHeldRequests();
        await().pollInSameThread().until(() -> !fixture.sessions.id().equals(gtrid.session()));
        fixture.sessions
                .request(new SessionCommand.RegisterAgent(orders.resource(), 1))
                .get();
        String branch = BranchId.of(gtrid, orders.resource(), 0).toString();
        fixture.sessions
                .request(new SessionCommand.OpenIncident(
                        IncidentKind.FORGOTTEN_BRANCH, orders.resource(), branch, "prepared"))
                .get();
        assertStillInDoubtAfterAsking();

        fixture.group
                .propose(new Command.FromOperator(
                        "operator", "restored", new OperatorCommand.Resolve(gtrid, Decision.ABORT)))
                .get();

        assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.ABORTED);
        awaitEnd("decided");
        assertThat(orders.calls()).as("left to the agents").doesNotContain("commit", "rollback");
    }

    @Test
    void aForgottenTransactionWithoutAReportedBranchDoesNotStayInDoubt() throws Exception {
        FakeBranch orders = new FakeBranch("orders");
        commitWithoutAnswer(orders);

        fixture.group.forgetSessions();
        fixture.group.deliverHeldRequests();

        awaitEnd("not decided");
        assertThat(orders.calls()).doesNotContain("commit", "rollback");
    }

    @Test
    void aLastResourceCommitIsInDoubtUntilAnAgentHasAskedThatDatabase() throws Exception {
        FakeBranch stock = new FakeBranch("stock").asLastResource(1, () -> OnePhaseEnd.unknown("away"));
        Gtrid gtrid = commitWithUnknownOutcome(new FakeBranch("orders"), stock);
        assertStillInDoubtAfterAsking();

        fixture.sessions
                .request(new DeciderCommand.Settled(stock.resource(), List.of(gtrid), List.of()))
                .get();

        awaitEnd("decided");
    }

    @Test
    void theLedgerIsNotAskedAboutAOnePhaseCommit() throws Exception {
        commitWithUnknownOutcome(new FakeBranch("orders").onOnePhaseCommit(() -> OnePhaseEnd.unknown("away")));

        assertThat(endedDoubts).containsExactly("not decided");
        assertThat(fixture.group.answeredQueryCount(Query.Transaction.class)).isZero();
    }
}
