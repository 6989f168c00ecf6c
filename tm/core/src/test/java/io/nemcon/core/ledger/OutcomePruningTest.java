package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.RecoveryProtocol;
import io.nemcon.core.recovery.RecoverySettings;
import io.nemcon.core.recovery.RecoveryStep;
import io.nemcon.core.transcript.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Old outcomes of a living session are forgotten, but never too early, and never turn into another outcome. */
class OutcomePruningTest {

    private static final long DAY_MS = 24 * 3_600_000L;
    private static final long RETENTION_MS = 7 * DAY_MS;
    private static final long BLOCK = SequenceBlock.SIZE;
    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final ResourceName STOCK = new ResourceName("stock");

    private Ledger ledger;
    private long timeMs = 1_767_225_600_000L;
    private SessionId app;
    private long watermark;

    /** Transaction 1 is committed. Transaction 2 counts as rolled back once the watermark has passed it. */
    @BeforeEach
    void work() {
        work(LedgerVersions.WITH_PRUNED_OUTCOMES);
    }

    private void work(int version) {
        ledger = new Ledger();
        watermark = 1;
        apply(new Command.FormGroup(StoryNames.GROUP, 1));
        apply(new Command.RaiseVersion(version));
        app = ((Result.SessionOpened) apply(new Command.OpenSession(1, 1, SessionKind.CLIENT, "app", 10_000)))
                .session();
        request(new SessionCommand.RegisterAgent(ORDERS, 1));
        request(new SessionCommand.RegisterAgent(STOCK, 1));
        commit(1);
    }

    @Test
    void afterTheRetentionTimeAndAScanOfEveryResourceCommitsAndRollbacksAreForgotten() {
        checkpoint();
        pass(RETENTION_MS - 1);
        scanAll();
        assertKept();

        pass(1);
        assertKept(); // the scans were too early
        scan(ORDERS);
        assertKept();
        scan(STOCK);

        assertForgotten();
        assertThat(ledger.outcome(tx(BLOCK))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(tx(BLOCK + 1))).isEqualTo(Outcome.ABORTED);
        assertThat(ledger.counts().committed()).isOne();
        assertThat(commit(1)).isEqualTo(new Result.Decided(Outcome.FORGOTTEN, Reason.NONE));
    }

    @Test
    void forgottenOutcomesStaySoWhenTheSessionEndsOrTheGroupIsRestored() {
        expire();
        scanAll();
        byte[] backup = LedgerSnapshot.write(ledger);

        apply(new Command.EndSession(app, EndReason.CLOSED, 0));
        assertForgotten();
        ledger = Restoration.of(LedgerSnapshot.read(backup));
        assertForgotten();
    }

    @Test
    void anAgentReportsNoScanWhileAnExpiredBranchStaysPrepared() {
        expire();
        BranchId branch = BranchId.of(tx(2), ORDERS, 1);
        List<Listed> prepared = List.of(new Listed(branch, branch.toString(), 0));

        assertThat(reportsScan(prepared)).isFalse();
        assertThat(reportsScan(List.of())).isTrue();
    }

    /** Runs an agent's round against a database that fails every command. */
    private boolean reportsScan(List<Listed> prepared) {
        RecoveryProtocol agent =
                new RecoveryProtocol(StoryNames.GROUP, ORDERS, true, new RecoverySettings(1_000, 5_000, 60_000));
        Deque<RecoveryStep> steps = new ArrayDeque<>(agent.beginRound(0));
        while (!steps.isEmpty()) {
            RecoveryStep step = steps.remove();
            if (step instanceof RecoveryStep.QueryUnfinished) {
                steps.addAll(
                        agent.onUnfinishedBranches((Answer.Unfinished) ledger.answer(new Query.Unfinished(ORDERS))));
            } else if (step instanceof RecoveryStep.ListPrepared) {
                steps.addAll(agent.onPreparedBranches(prepared));
            } else if (step instanceof RecoveryStep.QueryOutcomes query) {
                steps.addAll(agent.onOutcomes(
                        ((Answer.Outcomes) ledger.answer(new Query.Outcomes(query.gtrids()))).outcomes()));
            } else if (step instanceof RecoveryStep.Rollback) {
                steps.addAll(agent.onCommandCompleted(step, false));
            } else if (step instanceof RecoveryStep.Report report
                    && report.command() instanceof SessionCommand.Scanned) {
                return true;
            }
        }
        return false;
    }

    @Test
    void unfinishedTransactionBlocksPruning() {
        commit(3, new DecidedBranch(ORDERS, 1, Witness.NONE));
        expire();
        scanAll();
        assertKept();

        request(new SessionCommand.Finished(List.of(new FinishedBranch(BranchId.of(tx(3), ORDERS, 1)))));
        pass(0);
        assertForgotten();
    }

    @Test
    void pendingQueryToLastResourceBlocksPruning() {
        request(new DeciderCommand.DecidesIn(List.of(STOCK)));
        expire();
        request(new DeciderCommand.Settle(ORDERS, List.of(tx(2))));
        scanAll();
        assertKept();

        request(new DeciderCommand.Settled(STOCK, List.of(), List.of(tx(2))));
        pass(0);
        assertForgotten();

        request(new DeciderCommand.Settled(STOCK, List.of(tx(2)), List.of()));
        assertForgotten();
        assertThat(ledger.counts().committed()).isOne();
    }

    @Test
    void restoredDatabaseBlocksPruningUntilAcceptedAndScannedAgain() {
        expire();
        long incident = open(IncidentKind.RESOURCE_SET_BACK, "");
        scanAll();
        assertKept();

        apply(new Command.FromOperator("ann", "accepted", new OperatorCommand.CloseIncident(incident)));
        pass(0);
        assertKept();
        scanAll();
        assertForgotten();
    }

    @Test
    void anOperatorCanCommitAForgottenBranch() {
        expire();
        scanAll();
        BranchId branch = BranchId.of(tx(1), ORDERS, 1);
        open(IncidentKind.FORGOTTEN_BRANCH, branch.toString());

        apply(new Command.FromOperator("ann", "was paid", new OperatorCommand.Resolve(tx(1), Decision.COMMIT)));

        assertThat(ledger.outcome(tx(1))).isEqualTo(Outcome.COMMITTED);
        assertThat(((Answer.Unfinished) ledger.answer(new Query.Unfinished(ORDERS))).branches())
                .extracting(Answer.UnfinishedBranch::branch)
                .containsExactly(branch);
    }

    @Test
    void increasedRetentionTimeAlsoAppliesToAlreadyExpiredOutcomes() {
        expire();
        request(new SessionCommand.Scanned(ORDERS, ledger.index()));
        request(new SessionCommand.Scanned(STOCK, ledger.index()));

        apply(new Command.ForgetExpired(2 * RETENTION_MS));

        assertKept();
    }

    @Test
    void aResourceThatIsNotScannedGetsAnIncident() {
        expire();
        scan(ORDERS);
        assertThat(ledger.incidents.all()).isEmpty();

        pass(DAY_MS);

        assertThat(ledger.incidents.all()).singleElement().satisfies(incident -> {
            assertThat(incident.kind()).isEqualTo(IncidentKind.RESOURCE_NOT_SCANNED);
            assertThat(incident.resource()).isEqualTo(STOCK);
        });
    }

    @Test
    void ledgerRequestsPruningEntryOnlyWhenPruningCanProgress() {
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isFalse();
        watermark = BLOCK;
        commit(BLOCK);
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isTrue();
        pass(0);
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isFalse();

        timeMs += RETENTION_MS;
        apply(new Command.NoteHash());
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isTrue();
        pass(0);
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isFalse();

        request(new SessionCommand.Scanned(ORDERS, ledger.index()));
        request(new SessionCommand.Scanned(STOCK, ledger.index()));
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isTrue();
        pass(0);
        assertThat(ledger.hasOutcomesToPrune(RETENTION_MS)).isFalse();
    }

    @Test
    void withAnOlderLedgerVersionNothingIsPrunedAndOlderNodesCanReadTheSnapshot() {
        work(LedgerVersions.WITH_PRUNED_OUTCOMES - 1);
        expire();
        scanAll();

        assertKept();
        assertThat(ledger.sessions.find(app).retention.isEmpty()).isTrue();
        assertThat(LedgerSnapshot.write(ledger)[0]).isLessThan((byte) 16);
    }

    @Test
    void capturedSnapshotIsUnaffectedByLaterLedgerChanges() {
        expire();
        long hash = ledger.hash();
        ByteChunks snapshot = LedgerSnapshot.capture(ledger);

        ledger.sessions.find(app).committed.add(BLOCK + 5);
        ledger.sessions.find(app).forgetOldestOutcomes();

        ledger = LedgerSnapshot.read(snapshot);
        assertThat(ledger.hash()).isEqualTo(hash);
        assertKept();
        assertThat(ledger.outcome(tx(BLOCK + 5))).isEqualTo(Outcome.PENDING);
    }

    @Test
    void anyDamageToASnapshotWithBlocksIsNoticed() {
        expire();
        byte[] good = LedgerSnapshot.write(ledger);
        List<byte[]> damaged = new ArrayList<>(List.of(Arrays.copyOf(good, good.length + 1)));
        for (int bit = 0; bit < good.length * 8; bit++) {
            byte[] flipped = good.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            damaged.add(flipped);
            damaged.add(Arrays.copyOf(good, bit / 8));
        }

        for (byte[] bytes : damaged) {
            assertThatThrownBy(() -> LedgerSnapshot.read(bytes)).isInstanceOf(MalformedBytesException.class);
        }
    }

    @Test
    void overMonthsOfRandomWorkEveryOutcomeIsCorrectOrExpiredAndForgotten() {
        Seeds.each(5, this::workForMonths);
    }

    private void workForMonths(long seed) {
        record Decided(long sequence, Outcome outcome, long atMs) {}
        work();
        Random random = new Random(seed);
        List<Decided> all = new ArrayList<>();
        long[] scannedMs = {0, 0};
        for (int step = 0; step < 200; step++) {
            long sequence = watermark + 1 + random.nextInt((int) BLOCK);
            boolean commits = random.nextBoolean();
            if (commits) {
                commit(sequence);
            }
            watermark = sequence + 1;
            int resource = random.nextInt(2);
            request(new SessionCommand.Scanned(resource == 0 ? ORDERS : STOCK, ledger.index()));
            scannedMs[resource] = timeMs;
            all.add(new Decided(sequence, commits ? Outcome.COMMITTED : Outcome.ABORTED, timeMs));
            pass(random.nextLong(DAY_MS));

            for (Decided one : all) {
                boolean mayBeForgotten = Math.min(scannedMs[0], scannedMs[1]) >= one.atMs() + RETENTION_MS;
                assertThat(ledger.outcome(tx(one.sequence())))
                        .isIn(one.outcome(), mayBeForgotten ? Outcome.FORGOTTEN : one.outcome());
            }
        }
        assertThat(ledger.outcome(tx(all.get(100).sequence()))).isEqualTo(Outcome.FORGOTTEN);
    }

    private void assertKept() {
        assertThat(ledger.outcome(tx(1))).isEqualTo(Outcome.COMMITTED);
        assertThat(ledger.outcome(tx(2))).isEqualTo(Outcome.ABORTED);
    }

    private void assertForgotten() {
        assertThat(List.of(1L, 2L, BLOCK - 1))
                .extracting(sequence -> ledger.outcome(tx(sequence)))
                .containsOnly(Outcome.FORGOTTEN);
    }

    private void checkpoint() {
        watermark = BLOCK + 2;
        commit(BLOCK);
        pass(0);
    }

    private void expire() {
        checkpoint();
        pass(RETENTION_MS);
    }

    private void scanAll() {
        scan(ORDERS);
        scan(STOCK);
    }

    private void scan(ResourceName resource) {
        assertThat(request(new SessionCommand.Scanned(resource, ledger.index())))
                .isEqualTo(new Result.Done());
        pass(0);
    }

    private void pass(long ms) {
        timeMs += ms;
        apply(new Command.ForgetExpired(RETENTION_MS));
    }

    private long open(IncidentKind kind, String branch) {
        return ((Result.IncidentOpened) request(new SessionCommand.OpenIncident(kind, ORDERS, branch, "seen")))
                .incident();
    }

    private Result commit(long sequence, DecidedBranch... branches) {
        return request(new SessionCommand.Decide(
                tx(sequence), Decision.COMMIT, Reason.NONE, List.of(branches), List.of(), List.of()));
    }

    private Gtrid tx(long sequence) {
        return new Gtrid(StoryNames.GROUP, 1, app, sequence);
    }

    private Result request(SessionCommand body) {
        return apply(new Command.FromSession(new RequestHeader(app, RequestHeader.IDEMPOTENT, 1, watermark), body));
    }

    /** Also applies the command to a replica that starts from a snapshot, which has to come to the same state. */
    private Result apply(Command command) {
        Ledger replica = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
        assertThat(replica.isScanWanted(replica.resources.find(ORDERS)))
                .isEqualTo(ledger.isScanWanted(ledger.resources.find(ORDERS)));
        Entry entry = new Entry(timeMs, List.of(command));
        Applied applied = ledger.apply(ledger.index() + 1, 1, entry);
        assertThat(replica.apply(ledger.index(), 1, entry)).isEqualTo(applied);
        assertThat(replica.hash()).isEqualTo(ledger.hash());
        return applied.results().get(0);
    }
}
