package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group that is formed anew from a backup concludes nothing from what the backup does not say. */
class RestorationTest {

    private static final ResourceName ORDERS = new ResourceName("orders");

    /** The number of indexes in a range. */
    private static final long RANGE = 1L << 36;

    private Ledger ledger = new Ledger();
    private long term = 1;
    private SessionId alive = new SessionId(1);
    private SessionId ended = new SessionId(1);

    @BeforeEach
    void fillWhatIsBackedUp() {
        apply(new Command.FormGroup(StoryNames.GROUP, 1));
        alive = open(1);
        ended = open(2);
        decide(gtrid(1, alive, 1), Decision.COMMIT);
        decide(gtrid(1, alive, 2), Decision.ABORT);
        decide(gtrid(1, ended, 1), Decision.COMMIT);
        apply(new Command.EndSession(ended, EndReason.CLOSED, 0));
    }

    /** Whether it was committed since is not known, and who would report it? A person decides what is found of it. */
    @Test
    void restoreReleasesLockOfUndecidedAnnouncedTransaction() {
        LockWant want = LockWant.exclusive(new LockName("account"));
        Command claim = new Command.FromSession(
                new RequestHeader(alive, 1, 1, 1), new LockCommand.Acquire(1, 0, List.of(want), true, 0, ""));
        long token = ((Result.LockGranted) apply(claim)).token();
        DecidedBranch seen = new DecidedBranch(ORDERS, 0, Witness.UNDO);
        Gtrid undecided = gtrid(1, alive, 3);
        request(alive, new LockCommand.Announce(undecided, List.of(seen), List.of(token)));

        restore();

        assertThat(ledger.outcome(undecided)).isEqualTo(Outcome.FORGOTTEN);
        assertThat(ledger.locks.size()).isZero();
        assertThat(ledger.announcements.isEmpty()).isTrue();
    }

    private void restore() {
        ledger = Restoration.of(LedgerSnapshot.read(LedgerSnapshot.write(ledger)));
        term = 1;
        ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
    }

    private Result apply(Command command) {
        return ledger.apply(ledger.index() + 1, term, new Entry(1_000, List.of(command)))
                .results()
                .get(0);
    }

    private Result request(SessionId session, SessionCommand command) {
        return apply(new Command.FromSession(new RequestHeader(session, 0, 1, 1), command));
    }

    private SessionId open(long key) {
        Command opening = new Command.OpenSession(key, key, SessionKind.CLIENT, "app " + key, 10_000);
        return ((Result.SessionOpened) apply(opening)).session();
    }

    private static Gtrid gtrid(int incarnation, SessionId session, long sequence) {
        return new Gtrid(StoryNames.GROUP, incarnation, session, sequence);
    }

    private Result decide(Gtrid gtrid, Decision decision) {
        List<DecidedBranch> branches = List.of(new DecidedBranch(ORDERS, 1, new Witness("7")));
        return request(gtrid.session(), new SessionCommand.Decide(gtrid, decision, Reason.NONE, branches));
    }

    @Test
    void restoreReleasesHeldLocksAndNewFencingTokensExceedLostOnes() {
        long before = lock(alive, 1);
        SessionId lost = open(3);
        restore();
        ledger.locks.each(
                claim -> assertThat(claim.committing).as("%s", claim.session).isNotEmpty());
        assertThat(lock(open(4), 1)).isGreaterThan(before).isGreaterThan(lost.index() + 1_000_000);
    }

    private long lock(SessionId session, long number) {
        LockCommand.Acquire acquire =
                new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(new LockName("x"))), false, 0, "");
        Result result = apply(new Command.FromSession(new RequestHeader(session, number, 1, 1), acquire));
        return ((Result.LockGranted) result).token();
    }

    @Test
    void restoreKeepsDecisionsInBackupAndReportsOtherOutcomesAsForgotten() {
        assertThat(ledger.outcome(gtrid(1, alive, 3))).isEqualTo(Outcome.PENDING);
        restore();
        assertThat(ledger.incarnation()).isEqualTo(2);
        assertThat(ledger.outcome(gtrid(1, alive, 1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(gtrid(1, alive, 2))).isEqualTo(Outcome.ABORTED);
        assertThat(ledger.outcome(gtrid(1, alive, 3)))
                .as("decided later, perhaps")
                .isEqualTo(Outcome.FORGOTTEN);
        assertThat(ledger.outcome(gtrid(1, ended, 1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(gtrid(1, ended, 2))).as("ended in the backup").isEqualTo(Outcome.ABORTED);
        assertThat(ledger.outcome(gtrid(2, alive, 1))).isEqualTo(Outcome.FORGOTTEN);
        Answer.Unfinished unfinished = (Answer.Unfinished) ledger.answer(new Query.Unfinished(ORDERS));
        assertThat(unfinished.branches()).as("agents carry them out").hasSize(3);
        assertThat(unfinished.branches()).noneMatch(Answer.UnfinishedBranch::ownerAlive);
        assertThat(unfinished.scanWanted()).isTrue();
    }

    @Test
    void restoreEndsLiveSessionsAndTheirOldTransactionsCannotCommit() {
        SessionId lost = open(3);
        Ledger backup = ledger;
        restore();
        assertThat(decide(gtrid(1, alive, 3), Decision.COMMIT))
                .isEqualTo(new Result.Decided(Outcome.FORGOTTEN, Reason.NONE));
        assertThat(request(alive, new SessionCommand.RegisterAgent(ORDERS, 1)))
                .isEqualTo(new Result.SessionEnded(alive));
        SessionId anew = open(1);
        assertThat(anew.index())
                .as("no id of the lost time is given again")
                .isGreaterThan(lost.index() + 1_000_000_000L * Ledger.IDS_PER_ENTRY);
        assertThat(decide(gtrid(1, anew, 1), Decision.COMMIT))
                .isEqualTo(new Result.Decided(Outcome.FORGOTTEN, Reason.NONE));
        assertThat(decide(gtrid(2, anew, 1), Decision.COMMIT))
                .isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.NONE));
        assertThat(ledger.group()).isEqualTo(backup.group());
    }

    @Test
    void operatorResolvesForgottenTransactionAndResolutionIsPurgedLater() {
        restore();
        SessionId agent = open(9);
        request(agent, new SessionCommand.RegisterAgent(ORDERS, 1));
        Gtrid tx = gtrid(1, alive, 3);
        BranchId branch = BranchId.of(tx, ORDERS, 1);
        request(
                agent,
                new SessionCommand.OpenIncident(
                        IncidentKind.FORGOTTEN_BRANCH, ORDERS, branch.toString(), "prepared for 60 s"));
        assertThat(apply(new Command.FromOperator(
                        "ann", "stock has it", new OperatorCommand.Resolve(tx, Decision.COMMIT))))
                .isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.OPERATOR));
        assertThat(ledger.outcome(tx)).isEqualTo(Outcome.COMMITTED);
        for (Gtrid done : List.of(tx, gtrid(1, alive, 1), gtrid(1, alive, 2), gtrid(1, ended, 1))) {
            request(agent, new SessionCommand.Finished(List.of(new FinishedBranch(BranchId.of(done, ORDERS, 1)))));
        }
        assertThat(ledger.counts().unfinished()).isZero();
        assertThat(ledger.counts().incidentsOpen()).isZero();
        request(agent, new SessionCommand.Scanned(ORDERS, ledger.index()));
        apply(new Command.ForgetExpired(0));
        apply(new Command.ForgetExpired(0)); // the person's word, once its session is gone
        assertThat(ledger.hasToForget(ledger.timeMs())).isFalse();
        assertThat(ledger.outcome(tx)).isEqualTo(Outcome.FORGOTTEN);
    }

    @Test
    void secondRestoreKeepsIncarnationOfEachSession() {
        restore();
        SessionId second = open(5);
        decide(gtrid(2, second, 1), Decision.COMMIT);
        restore();
        assertThat(ledger.incarnation()).isEqualTo(3);
        assertThat(ledger.outcome(gtrid(2, second, 1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(gtrid(1, alive, 1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(gtrid(3, alive, 1))).isEqualTo(Outcome.FORGOTTEN);
    }

    @Test
    void backupTakenBeforeGroupWasFormedIsRefused() {
        assertThatThrownBy(() -> Restoration.of(new Ledger())).hasMessageContaining("before the group was formed");
    }

    private void advanceTo(long index) {
        ledger.apply(index, term, new Entry(1_000, List.of()));
    }

    @Test
    void sessionKeepsOutcomesAndCanCommitWhenLogEntersNextIndexRange() {
        advanceTo(RANGE - 1);
        advanceTo(RANGE);

        assertThat(ledger.outcome(gtrid(1, alive, 1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(gtrid(1, ended, 2))).isEqualTo(Outcome.ABORTED);
        assertThat(decide(gtrid(1, alive, 3), Decision.COMMIT))
                .isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.NONE));
    }

    /** N: the log enters the next range. E: it advances to the end of its range. R: the group is restored. */
    @ParameterizedTest
    @ValueSource(strings = {"N", "NNN", "RN", "NR", "RRN", "NRR", "RNR", "NRNNRN", "ER", "ERN", "RERNER"})
    void everySessionKeepsItsIncarnationThroughRangesAndRestorations(String history) {
        List<Gtrid> committed = new ArrayList<>(List.of(gtrid(1, alive, 1), gtrid(1, ended, 1)));
        for (char step : history.toCharArray()) {
            long nextRange = (ledger.index() / RANGE + 1) * RANGE;
            switch (step) {
                case 'N' -> advanceTo(nextRange);
                case 'E' -> advanceTo(nextRange - 100);
                default -> restore();
            }
            Gtrid next = gtrid(ledger.incarnation(), open(100 + committed.size()), 1);
            decide(next, Decision.COMMIT);
            committed.add(next);
            ledger = LedgerSnapshot.read(LedgerSnapshot.write(ledger));

            for (Gtrid one : committed) {
                assertThat(ledger.outcome(one)).isEqualTo(Outcome.COMMITTED);
                assertThat(ledger.outcome(gtrid(one.incarnation() + 1, one.session(), 1)))
                        .isEqualTo(Outcome.FORGOTTEN);
                assertThat(ledger.outcome(gtrid(one.incarnation() - 1, one.session(), 1)))
                        .isEqualTo(Outcome.FORGOTTEN);
            }
        }
    }

    @Test
    void tokensKeepRisingIfTheLostGroupEnteredTheNextRangeAfterItsBackup() {
        advanceTo(RANGE - 1);
        byte[] backup = LedgerSnapshot.write(ledger);
        advanceTo(RANGE + 1_000_000);
        long lostToken = lock(open(3), 1);

        ledger = LedgerSnapshot.read(backup);
        restore();

        assertThat(lock(open(4), 1)).isGreaterThan(lostToken);
    }

    /** The expected hashes and formats are those that the first release computes for the same entries. */
    @Test
    void theHashAndTheSnapshotFormatAreUnchangedWhileEachIncarnationUsesOneRange() {
        advanceTo(RANGE / 4);
        restore();
        advanceTo(2 * RANGE - 1);

        assertThat(ledger.hash() + " in format " + LedgerSnapshot.write(ledger)[0])
                .isEqualTo("-8237894044471292911 in format 2");
    }

    @Test
    void aRestorationThatWouldLeaveNoIdsIsRefused() {
        advanceTo(Long.MAX_VALUE / Ledger.IDS_PER_ENTRY - 100);

        assertThatThrownBy(this::restore).hasMessageContaining("limit rangesMax of 32768");
    }
}
