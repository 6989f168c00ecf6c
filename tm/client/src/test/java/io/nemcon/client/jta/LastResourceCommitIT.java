package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.session.SessionException;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.RollbackException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests last resource commit, in which the local commit of one database decides the transaction. */
class LastResourceCommitIT {

    private final JtaFixture fixture = JtaFixture.withLastResourceCommit(Duration.ofMinutes(5));
    private final NemconTransactionManager manager = fixture.manager;

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Commits a transaction that prepares "orders" and has "stock" as its last resource, and returns its id. */
    private Gtrid commitWithStockAsLastResource() throws Exception {
        return commitWithStockAsLastResource(fixture);
    }

    private static Gtrid commitWithStockAsLastResource(JtaFixture fixture) throws Exception {
        NemconTransactionManager manager = fixture.manager;
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();
        assertThat(orders.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(stock.calls())
                .filteredOn(call -> !call.equals("decisionCarriedOut"))
                .containsExactly("open", "decide", "release");
        return gtrid;
    }

    @Test
    void lastResourceCommitDecidesAndIsReportedToCoordinatorLater() throws Exception {
        Gtrid gtrid = commitWithStockAsLastResource();

        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class)).isEmpty();
        await().untilAsserted(() -> assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.COMMITTED));
        assertThat(fixture.group.unfinishedTransactionCount()).isZero();
    }

    private FakeBranch commitWithLastResource(String lastResource) throws Exception {
        manager.begin();
        fixture.enlist("orders");
        FakeBranch branch = fixture.enlist(new FakeBranch(lastResource).asLastResource(), lastResource);
        manager.commit();
        return branch;
    }

    private List<ResourceName> registeredLastResources() throws Exception {
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        manager.rollback();
        return ((Answer.Deciders)
                        fixture.group.query(new DeciderQuery.DecidersOf(gtrid)).get())
                .resources();
    }

    /**
     * Restoring a backup may bring back a prepared branch, and then either the last resource or the coordinator must
     * still know the outcome.
     */
    @Test
    void decisionRowIsKeptUntilCoordinatorAcknowledgesCommit() throws Exception {
        FakeBranch reported = commitWithLastResource("stock");
        await().until(() -> reported.calls().contains("decisionCarriedOut"));

        fixture.group.loseLeader();
        FakeBranch unreported = commitWithLastResource("stock");
        fixture.sessions.deciders().drain().get();

        assertThat(unreported.calls()).doesNotContain("decisionCarriedOut");
    }

    @Test
    void preparedBranchesGetLastResourceTagAndLastResourceGetsBranchList() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();
        manager.begin();
        FakeBranch withoutLastResource = fixture.enlist("orders");
        fixture.enlist("mail");
        manager.commit();

        assertThat(orders.lastResourceTag()).isEqualTo(DeciderTag.of(stock.resource()));
        assertThat(stock.branchesInDecision())
                .extracting(DecidedBranch::resource)
                .containsExactly(orders.resource());
        assertThat(withoutLastResource.lastResourceTag()).isEqualTo(DeciderTag.GROUP);
    }

    @Test
    void closedLastResourceIsUnregisteredAndRegisteredAgainOnNextUse() throws Exception {
        FakeBranch red = commitWithLastResource("red");
        FakeBranch blue = commitWithLastResource("blue");

        manager.enlister().closed(red.resource());
        await().until(this::registeredLastResources, List.of(blue.resource())::equals);

        assertThat(commitWithLastResource("red").calls()).contains("decide");
        Command.FromSession late =
                fixture.group.requests(DeciderCommand.DecidesNoMore.class).get(0);
        fixture.group.propose(late).get();
        assertThat(registeredLastResources()).containsExactly(blue.resource(), red.resource());
    }

    @Test
    void closedLastResourceStaysRegisteredWhileOneOfItsCommitsIsInDoubt() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        FakeBranch red =
                fixture.enlist(new FakeBranch("red").asLastResource(1, () -> OnePhaseEnd.unknown("away")), "red");
        assertThatThrownBy(manager::commit).isInstanceOf(OutcomeUnknownException.class);

        manager.enlister().closed(red.resource());

        assertThat(fixture.group.sentCommands(DeciderCommand.DecidesNoMore.class))
                .isEmpty();
        assertThat(registeredLastResources()).containsExactly(red.resource());
    }

    @Test
    void sessionCanUseMoreThanSixtyFourLastResources() throws Exception {
        fixture.group
                .propose(new Command.RaiseVersion(LedgerVersions.WITH_DECIDER_TAGS))
                .get();
        for (int tenant = 1; tenant <= DeciderCommand.DecidesIn.RESOURCES_MAX + 2; tenant++) {
            assertThat(commitWithLastResource("tenant" + tenant).calls()).contains("decide");
        }
    }

    @Test
    void abortByLiveApplicationNeedsNoLookupInLastResources() throws Exception {
        commitWithLastResource("red");
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        fixture.enlist(new FakeBranch("orders").onPrepare(() -> PrepareAnswer.unanswered("timeout")), "orders");
        fixture.enlist(new FakeBranch("blue").asLastResource(), "blue");
        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

        await().until(() -> ((Answer.Outcomes) fixture.group
                                .query(new Query.Outcomes(List.of(gtrid)))
                                .get())
                        .outcomes()
                        .get(0)
                        .outcome()
                == Outcome.ABORTED);
    }

    @Test
    void lastResourceCommitSucceedsWhileCoordinatorHasNoLeader() throws Exception {
        commitWithStockAsLastResource();
        fixture.group.loseLeader();
        List<Gtrid> committed = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            committed.add(commitWithStockAsLastResource());
        }
        assertThat(committed).doesNotHaveDuplicates();
    }

    /** This is safe because the recovery of an ended session asks the last resource for the outcome. */
    @Test
    void lastResourceCommitSucceedsWithoutLeaderAfterSessionHasEnded() throws Exception {
        commitWithStockAsLastResource();
        fixture.group.endSession(fixture.sessions.id());
        fixture.group.loseLeader();
        fixture.group.groupListener().sessionEnded(fixture.sessions.id());
        commitWithStockAsLastResource();
        commitWithStockAsLastResource();
    }

    /**
     * If the lock request were sent under the ended session, it would be refused and repeated in a busy loop until its
     * timeout.
     */
    @Test
    void lockRequestFailsWithoutLeaderAfterSessionHasEnded() throws Exception {
        try (JtaFixture shortTimeout = JtaFixture.withLastResourceCommitAndShortRequestTimeout()) {
            commitWithStockAsLastResource(shortTimeout);
            shortTimeout.group.endSession(shortTimeout.sessions.id());
            shortTimeout.group.loseLeader();
            shortTimeout.group.groupListener().sessionEnded(shortTimeout.sessions.id());
            commitWithStockAsLastResource(shortTimeout);

            LockWant wanted = new LockWant(new LockName("account"), LockWant.WHOLE, LockWant.WHOLE);
            LockCommand.Acquire acquire = new LockCommand.Acquire(1, 0, List.of(wanted), false, 0, "");
            assertThatThrownBy(() -> shortTimeout.sessions.claims().claim(acquire))
                    .isInstanceOf(SessionException.class)
                    .hasMessageContaining("has ended");
        }
    }

    @Test
    void commitReturnsDespiteInDoubtBranchAndKeepsDecisionRow() throws Exception {
        commitWithStockAsLastResource();
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        fixture.enlist(new FakeBranch("orders").onCommit(() -> BranchEnd.unsettled("away")), "orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();

        assertThat(stock.calls()).as("the decision row is kept").containsExactly("open", "decide", "release");
        await().untilAsserted(() ->
                assertThat(fixture.group.unfinishedTransactionCount()).isOne());
        assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void branchThatCannotPrepareIsChosenAsLastResource() throws Exception {
        manager.begin();
        FakeBranch orders =
                fixture.enlist(new FakeBranch("orders").asLastResource(9, () -> OnePhaseEnd.COMMITTED), "orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").onePhaseOnly().asLastResource(), "stock");
        manager.commit();

        assertThat(orders.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(stock.calls())
                .filteredOn(call -> !call.equals("decisionCarriedOut"))
                .containsExactly("open", "decide", "release");
    }

    @Test
    void commitRollsBackWithReasonIfOnePhaseBranchCannotBeLastResource() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist(
                new FakeBranch("stock").onePhaseOnly().asLastResource().notReadyAsLastResource("GRANT CREATE"),
                "stock");

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("branch of stock can't be prepared")
                .hasMessageContaining("GRANT CREATE");
        assertThat(orders.calls()).containsExactly("open", "rollback", "release");
    }

    @Test
    void commitFallsBackToTwoPhaseIfLastResourceIsNotReady() throws Exception {
        manager.begin();
        fixture.enlist("orders");
        FakeBranch stock = fixture.enlist(
                new FakeBranch("stock").asLastResource().notReadyAsLastResource("GRANT CREATE"), "stock");
        manager.commit();

        assertThat(stock.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class)).hasSize(1);
    }

    /** The database user may have only read privileges. */
    @Test
    void readOnlyDatabaseIsNotSetUpAsLastResource() throws Exception {
        manager.begin();
        FakeBranch reports = new FakeBranch("reports").appearReadOnly(() -> PrepareAnswer.READ_ONLY);
        fixture.enlist(
                reports.asLastResource(9, () -> OnePhaseEnd.COMMITTED).notReadyAsLastResource("GRANT CREATE"),
                "reports");
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();

        assertThat(orders.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(stock.calls())
                .filteredOn(call -> !call.equals("decisionCarriedOut"))
                .containsExactly("open", "decide", "release");
    }

    /** Reusing a last resource means that recovery has to ask fewer databases after a crash. */
    @Test
    void previouslyUsedLastResourceIsPreferred() throws Exception {
        commitWithStockAsLastResource();
        manager.begin();
        FakeBranch bills = fixture.enlist(new FakeBranch("bills").asLastResource(), "bills");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();

        assertThat(bills.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(stock.calls())
                .filteredOn(call -> !call.equals("decisionCarriedOut"))
                .containsExactly("open", "decide", "release");
    }

    @Test
    void propagatedTransactionUsesTwoPhaseCommitInsteadOfLastResource() throws Exception {
        commitWithStockAsLastResource();
        manager.begin();
        fixture.currentTransaction().global().calls().propagate();
        fixture.enlist("orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");
        manager.commit();

        assertThat(stock.calls()).containsExactly("open", "prepare", "commit", "release");
        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class)).hasSize(1);
    }

    @Test
    void refusedLastResourceCommitRollsBackPreparedBranches() throws Exception {
        manager.begin();
        FakeBranch orders = fixture.enlist("orders");
        fixture.enlist(new FakeBranch("stock").asLastResource(1, () -> OnePhaseEnd.rolledBack("unique key")), "stock");

        assertThatThrownBy(manager::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("unique key");
        assertThat(orders.calls()).containsExactly("open", "prepare", "rollback", "release");
        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class)).isEmpty();
    }

    @Test
    void inDoubtLastResourceCommitThrowsOutcomeUnknownAndIsLeftToRecoveryAgent() throws Exception {
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = new FakeBranch("stock").asLastResource(1, () -> OnePhaseEnd.unknown("the server is away"));
        fixture.enlist(stock, "stock");

        assertThatThrownBy(manager::commit)
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("the server is away");
        assertThat(orders.calls()).as("released while still prepared").containsExactly("open", "prepare", "release");

        Answer pendingLookups =
                fixture.group.query(new DeciderQuery.ToSettle(stock.resource())).get();
        assertThat(((Answer.Outcomes) pendingLookups).outcomes())
                .extracting(Answer.OutcomeOf::gtrid)
                .containsExactly(gtrid);
        fixture.sessions
                .request(new DeciderCommand.Settled(stock.resource(), List.of(gtrid), List.of()))
                .get();
        assertThat(fixture.group.outcome(gtrid)).isEqualTo(Outcome.COMMITTED);
        assertThat(fixture.group.unfinishedTransactionCount())
                .as("for the agent of orders")
                .isOne();
    }

    /**
     * The process paused after the last resource had committed. Meanwhile recovery agents finished the transaction and
     * deleted the decision row.
     */
    @Test
    void commitKnownToCoordinatorOverridesMissingDecisionRow() throws Exception {
        commitWithStockAsLastResource();
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        FakeBranch orders = fixture.enlist("orders");
        FakeBranch stock = new FakeBranch("stock").withDecisionLookup();
        stock.asLastResource(1, () -> {
            fixture.sessions.request(new DeciderCommand.Settled(stock.resource(), List.of(gtrid), List.of()));
            return OnePhaseEnd.rolledBack("no record of the decision");
        });
        fixture.enlist(stock, "stock");
        manager.commit();
        assertThat(orders.calls()).containsExactly("open", "prepare", "commit", "release");
    }

    @Test
    void lostPrepareResponseRollsBackLastResourceAndLogsAbort() throws Exception {
        manager.begin();
        Gtrid gtrid = fixture.gtrid();
        fixture.enlist(new FakeBranch("orders").onPrepare(() -> PrepareAnswer.unanswered("timeout")), "orders");
        FakeBranch stock = fixture.enlist(new FakeBranch("stock").asLastResource(), "stock");

        assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);
        assertThat(stock.calls()).containsExactly("open", "rollback", "release");
        assertThat(fixture.group.sentCommands(SessionCommand.Decide.class))
                .extracting(SessionCommand.Decide::gtrid, SessionCommand.Decide::reason)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(gtrid, Reason.PREPARE_UNANSWERED));
        assertThat(fixture.group.query(new Query.Status())).isCompleted();
    }
}
