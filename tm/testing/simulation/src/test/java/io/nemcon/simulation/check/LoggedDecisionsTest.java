package io.nemcon.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The second reading of the log: what the group may have forgotten, and who is an agent. One entry is one second. */
class LoggedDecisionsTest {

    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");
    private static final long SECOND_NS = 1_000_000_000L;
    private static final int RETENTION_MS = 6_000;

    private final Rounds rounds = new Rounds();
    private final LoggedDecisions decisions = new LoggedDecisions(new Nobody(), rounds);
    private final SessionId owner = opened(1);
    private final SessionId agent = opened(2);
    private long index = 2;
    private long words;

    private static final class Nobody implements DecisionListener {
        @Override
        public void decided(Gtrid gtrid, LoggedDecisions.Decided decided) {}

        @Override
        public void expired(LoggedDecisions.Session session, long term) {}

        @Override
        public void opened(SessionId session, long othersAlive) {}

        @Override
        public void guessed(Gtrid gtrid) {}

        @Override
        public void reportedUndone(BranchId branch) {}

        @Override
        public void abortedByWatermark(Gtrid gtrid) {}
    }

    private SessionId opened(long at) {
        observe(at, new Command.OpenSession(at, at, SessionKind.CLIENT, "app" + at, 4_000));
        return new SessionId(at * EntryCodec.COMMANDS_MAX);
    }

    private void observe(long at, Command command) {
        decisions.observe(at, 1, EntryCodec.encode(new Entry(at * 1_000, List.of(command))), at * SECOND_NS);
    }

    private void next(Command command) {
        observe(++index, command);
    }

    private void says(SessionId sender, SessionCommand body) {
        next(new Command.FromSession(new RequestHeader(sender, RequestHeader.IDEMPOTENT, 0, 1), body));
    }

    private void seconds(int count) {
        for (int i = 0; i < count; i++) {
            next(new Command.LeaderStarted());
        }
    }

    private void isAgentOf(ResourceName resource) {
        says(agent, new SessionCommand.RegisterAgent(resource, ++words));
    }

    private void ends() {
        next(new Command.EndSession(owner, EndReason.CLOSED, 0));
    }

    /** A round that reads the ledger and lists now. */
    private void scans(ResourceName resource) {
        rounds.begins("app2", resource);
        rounds.lists("app2", resource, index * SECOND_NS);
        SessionCommand.Scanned scan = new SessionCommand.Scanned(resource, index);
        rounds.reports("app2", agent, scan);
        says(agent, scan);
    }

    private void forgets() {
        next(new Command.ForgetExpired(RETENTION_MS));
    }

    private Standing ofOwner() {
        return decisions.standing().get(owner);
    }

    private Gtrid transaction() {
        return new Gtrid(new GroupId(7), 1, owner, 1);
    }

    private boolean isBeforePurgeWatermark(double preparedAtSecond) {
        BranchId branch = new DecidedBranch(ORDERS, 1, Witness.NONE).id(transaction());
        return decisions.isBeforePurgeWatermark(branch, ORDERS, (long) (preparedAtSecond * SECOND_NS));
    }

    @Test
    void purgeWatermarkCoversBranchPreparedAfterLastScanOnceSessionIsForgotten() {
        isAgentOf(ORDERS);
        ends();
        scans(ORDERS);
        long listedAt = index - 1;
        assertThat(isBeforePurgeWatermark(listedAt + 1.0))
                .as("while its session is known")
                .isFalse();

        seconds(RETENTION_MS / 1_000);
        forgets();

        assertThat(ofOwner()).isEqualTo(Standing.FORGOTTEN);
        assertThat(isBeforePurgeWatermark(listedAt - 0.1)).isFalse();
        assertThat(isBeforePurgeWatermark(listedAt + 0.1)).isTrue();
    }

    @Test
    void laterScanAdvancesPurgeWatermark() {
        isAgentOf(ORDERS);
        ends();
        scans(ORDERS);
        seconds(3);
        scans(ORDERS);
        long listedAt = index - 1;
        seconds(RETENTION_MS / 1_000);
        forgets();

        assertThat(isBeforePurgeWatermark(listedAt - 0.1)).isFalse();
    }

    @Test
    void sessionIsForgottenOnlyAfterRetentionTimeAndScanOfEveryResource() {
        isAgentOf(ORDERS);
        isAgentOf(STOCK);
        scans(STOCK);
        ends();
        scans(ORDERS);
        forgets();
        assertThat(ofOwner()).as("at once").isEqualTo(Standing.ENDED);

        seconds(RETENTION_MS / 1_000);
        forgets();
        assertThat(ofOwner())
                .as("with a resource that was scanned before alone")
                .isEqualTo(Standing.ENDED);

        scans(STOCK);
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.FORGOTTEN);
    }

    @Test
    void sessionIsNotForgottenWhileItHasUnfinishedBranch() {
        isAgentOf(ORDERS);
        DecidedBranch branch = new DecidedBranch(ORDERS, 1, Witness.NONE);
        says(owner, new SessionCommand.Decide(transaction(), Decision.COMMIT, Reason.NONE, List.of(branch)));
        ends();
        scans(ORDERS);
        seconds(RETENTION_MS / 1_000);
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.ENDED);

        says(agent, new SessionCommand.Finished(List.of(new FinishedBranch(branch.id(transaction())))));
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.FORGOTTEN);
    }

    @Test
    void agentRegistrationWithHighestNumberWinsRegardlessOfArrivalOrder() {
        SessionCommand first = new SessionCommand.RegisterAgent(ORDERS, 1);
        SessionCommand second = new SessionCommand.UnregisterAgent(ORDERS, 2);
        says(agent, second);
        says(agent, first);

        assertThat(decisions.resources().agents().get(ORDERS)).isEmpty();
        assertThat(decisions.resources().wrongAnswer(agent, first, new Result.NotApplicable()))
                .isEmpty();
        assertThat(decisions.resources().wrongAnswer(agent, first, new Result.AgentRegistered(true)))
                .contains("a newer one came before it");
        assertThat(decisions.resources().wrongAnswer(agent, second, new Result.NotApplicable()))
                .contains("was the newest");
    }

    @Test
    void endOfSessionUnregistersItsAgents() {
        isAgentOf(ORDERS);
        next(new Command.EndSession(agent, EndReason.CLOSED, 0));

        assertThat(decisions.resources().agents().get(ORDERS)).isEmpty();
    }

    private void joins(SessionId session) {
        says(session, new SessionCommand.Join(transaction()));
    }

    private void asksToCommit(SessionId... joined) {
        says(owner, new SessionCommand.Decide(transaction(), Decision.COMMIT, Reason.NONE, List.of(), List.of(joined)));
    }

    private void resolves(Decision decision) {
        next(new Command.FromOperator("ann", "a test", new OperatorCommand.Resolve(transaction(), decision)));
    }

    private Outcome outcome() {
        return decisions.outcome(transaction());
    }

    @Test
    void commitCountsOnlyIfItListsAllJoinedSessionsInOrder() {
        SessionId third = opened(++index);
        joins(agent);
        joins(third);
        joins(agent);

        asksToCommit(agent);
        assertThat(outcome()).as("without the third").isEqualTo(Outcome.PENDING);
        asksToCommit(third, agent);
        assertThat(outcome()).as("in another order").isEqualTo(Outcome.PENDING);
        asksToCommit(agent, third);
        assertThat(outcome()).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void theEndOfASessionThatJoinedAbortsTheTransactionUnlessThatIsDecided() {
        joins(agent);
        next(new Command.EndSession(agent, EndReason.CLOSED, 0));
        assertThat(outcome()).isEqualTo(Outcome.ABORTED);

        asksToCommit(agent);
        assertThat(outcome()).isEqualTo(Outcome.ABORTED);
    }

    @Test
    void theEndOfASessionThatJoinedChangesNoDecision() {
        joins(agent);
        asksToCommit(agent);
        next(new Command.EndSession(agent, EndReason.CLOSED, 0));

        assertThat(outcome()).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void operatorCanAbortButNotCommitPendingTransactionAndAbortIsFinal() {
        resolves(Decision.COMMIT);
        assertThat(outcome()).as("only the owner commits").isEqualTo(Outcome.PENDING);

        resolves(Decision.ABORT);
        asksToCommit();
        resolves(Decision.COMMIT);
        assertThat(outcome()).isEqualTo(Outcome.ABORTED);
    }

    @Test
    void operatorsCommitOfForgottenTransactionCountsAsGuess() {
        isAgentOf(ORDERS);
        ends();
        scans(ORDERS);
        seconds(RETENTION_MS / 1_000);
        forgets();

        resolves(Decision.ABORT);
        assertThat(decisions.isResolved(transaction())).isTrue();
        assertThat(decisions.isGuessed(transaction())).isFalse();
        resolves(Decision.COMMIT);
        assertThat(decisions.isGuessed(transaction())).isTrue();
    }

    @Test
    void lostBranchStopsBlockingSessionPurgeOnceItsIncidentIsClosed() {
        isAgentOf(ORDERS);
        DecidedBranch branch = new DecidedBranch(ORDERS, 1, Witness.NONE);
        says(owner, new SessionCommand.Decide(transaction(), Decision.COMMIT, Reason.NONE, List.of(branch)));
        String about = branch.id(transaction()).toString();
        says(agent, new SessionCommand.OpenIncident(IncidentKind.LOST_BRANCH, ORDERS, about, "gone"));
        long incident = index * EntryCodec.COMMANDS_MAX;
        ends();
        scans(ORDERS);
        seconds(RETENTION_MS / 1_000);
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.ENDED);

        next(new Command.FromOperator("ann", "a test", new OperatorCommand.CloseIncident(incident)));
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.FORGOTTEN);
    }

    @Test
    void lastResourceCommitOverridesPresumedAbortOfEndedSession() {
        isAgentOf(ORDERS);
        says(owner, new DeciderCommand.DecidesIn(List.of(STOCK)));
        ends();
        assertThat(decisions.outcome(transaction())).isEqualTo(Outcome.ABORTED);

        says(agent, new DeciderCommand.Settled(STOCK, List.of(transaction()), List.of()));
        assertThat(decisions.outcome(transaction())).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void aLateCommitReportNeitherOverturnsAnOperatorsRollbackNorKeepsTheSession() {
        isAgentOf(ORDERS);
        says(owner, new DeciderCommand.DecidesIn(List.of(STOCK)));
        ends();
        says(agent, new DeciderCommand.Settle(ORDERS, List.of(transaction())));
        resolves(Decision.ABORT);

        says(agent, new DeciderCommand.Settled(STOCK, List.of(transaction()), List.of()));
        assertThat(outcome()).isEqualTo(Outcome.ABORTED);

        List<DecidedBranch> unfinished = List.of(new DecidedBranch(ORDERS, 1, Witness.NONE));
        var report = new DeciderCommand.CommittedThere(transaction(), unfinished);
        says(owner, DeciderCommand.Committed.of(List.of(report), List.of()));
        scans(ORDERS);
        seconds(RETENTION_MS / 1_000);
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.FORGOTTEN);
    }

    private void acquiresLockWithLastResource() {
        says(owner, new DeciderCommand.KeepsLocks(List.of(ORDERS, STOCK)));
        says(owner, new DeciderCommand.DecidesIn(List.of(STOCK)));
        List<LockWant> wants = List.of(LockWant.exclusive(new LockName("shelf")));
        says(owner, new LockCommand.Acquire(1, transaction().sequence(), wants, true, 0, ""));
    }

    @Test
    void anOperatorCanCommitWhileLocksWaitForTheLastResource() {
        acquiresLockWithLastResource();
        ends();

        resolves(Decision.COMMIT);
        assertThat(outcome()).isEqualTo(Outcome.COMMITTED);
    }

    @Test
    void anOperatorCannotCommitAfterTheLastResourceHasConfirmedTheAbort() {
        acquiresLockWithLastResource();
        ends();
        says(agent, new DeciderCommand.Settled(STOCK, List.of(), List.of(transaction())));

        resolves(Decision.COMMIT);
        assertThat(outcome()).isEqualTo(Outcome.ABORTED);
    }

    @Test
    void anOperatorCannotCommitAnAbortedTransactionThatHadReleasedItsLocks() {
        acquiresLockWithLastResource();
        says(owner, new LockCommand.Release(List.of(RequestHeader.IDEMPOTENT)));
        ends();

        resolves(Decision.COMMIT);
        assertThat(outcome()).isEqualTo(Outcome.ABORTED);
    }

    @Test
    void sessionIsNotForgottenWhileQueryToLastResourceIsPending() {
        isAgentOf(ORDERS);
        says(owner, new DeciderCommand.DecidesIn(List.of(STOCK)));
        ends();
        scans(ORDERS);
        says(agent, new DeciderCommand.Settle(ORDERS, List.of(transaction())));
        seconds(RETENTION_MS / 1_000);
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.ENDED);

        says(agent, new DeciderCommand.Settled(STOCK, List.of(), List.of(transaction())));
        forgets();
        assertThat(ofOwner()).isEqualTo(Standing.FORGOTTEN);
    }
}
