package io.nemcon.xa.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.undo.common.FakeUndoLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the asynchronous phase two of undo mode, which commits branches after {@code commit()} has returned. */
class AsyncPhaseTwoTest {

    private final FakeUndoLog log = new FakeUndoLog();
    private final Settler committer = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log);
    private final AsyncPhaseTwo asyncPhaseTwo = committer.asyncPhaseTwo();
    private final Map<BranchId, BranchEnd> results = new ConcurrentHashMap<>();

    /** A prepare piggybacks the commits of other branches only if prepares run concurrently. */
    @BeforeEach
    void simulateConcurrentPrepare() {
        asyncPhaseTwo.takeCommitsToPiggyback(0);
    }

    @AfterEach
    void close() {
        committer.close();
    }

    private BranchId enqueueDecidedBranch(int number) {
        return enqueueDecidedBranch(asyncPhaseTwo, number);
    }

    private BranchId enqueueDecidedBranch(AsyncPhaseTwo target, int number) {
        BranchId branch = FakeUndoLog.branch(number);
        log.branchStates.put(branch, UndoState.VOTED);
        assertThat(target.canAcceptCommit()).isTrue();
        target.enqueueCommit(
                branch, result -> assertThat(results.put(branch, result)).isNull());
        return branch;
    }

    @Test
    void nextPreparePiggybacksPendingCommitsUpToItsLimit() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            slow.asyncPhaseTwo().takeCommitsToPiggyback(0);
            BranchId first = enqueueDecidedBranch(slow.asyncPhaseTwo(), 1);
            BranchId second = enqueueDecidedBranch(slow.asyncPhaseTwo(), 2);
            BranchId third = enqueueDecidedBranch(slow.asyncPhaseTwo(), 3);

            AsyncPhaseTwo.PiggybackedCommits piggybacked = slow.asyncPhaseTwo().takeCommitsToPiggyback(2);
            slow.asyncPhaseTwo().onPiggybackCommitted(piggybacked, false);
            slow.awaitPendingCommits();

            assertThat(piggybacked.branches()).containsExactly(first, second);
            assertThat(log.commitBatches).containsExactly(List.of(third));
            assertThat(results.values()).hasSize(3).containsOnly(BranchEnd.COMMITTED);
        }
    }

    /** Piggybacking would only delay an application that runs one transaction at a time. */
    @Test
    void preparePiggybacksCommitsOnlyIfAnotherPrepareIsConcurrent() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            BranchId branch = enqueueDecidedBranch(slow.asyncPhaseTwo(), 1);
            assertThat(slow.asyncPhaseTwo().takeCommitsToPiggyback(8).branches())
                    .isEmpty();
            slow.asyncPhaseTwo().onPrepareCompleted();
            assertThat(slow.asyncPhaseTwo().takeCommitsToPiggyback(1).branches())
                    .isEmpty();
            AsyncPhaseTwo.PiggybackedCommits piggybacked = slow.asyncPhaseTwo().takeCommitsToPiggyback(1);
            assertThat(piggybacked.branches()).containsExactly(branch);
            slow.asyncPhaseTwo().onPiggybackCommitted(piggybacked, false);
        }
    }

    /** Piggybacking several commits costs a prepare little more than piggybacking one. */
    @Test
    void prepareDoesNotPiggybackRecentCommitsUntilEnoughArePending() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            slow.asyncPhaseTwo().takeCommitsToPiggyback(0);
            BranchId first = enqueueDecidedBranch(slow.asyncPhaseTwo(), 1);
            AsyncPhaseTwo.PiggybackedCommits few = slow.asyncPhaseTwo().takeCommitsToPiggyback(8);
            if (few.isEmpty()) { // On a busy machine the first commit may already be overdue.
                List<BranchId> all = List.of(
                        first,
                        enqueueDecidedBranch(slow.asyncPhaseTwo(), 2),
                        enqueueDecidedBranch(slow.asyncPhaseTwo(), 3),
                        enqueueDecidedBranch(slow.asyncPhaseTwo(), 4));
                few = slow.asyncPhaseTwo().takeCommitsToPiggyback(8);
                assertThat(few.branches()).isEqualTo(all);
            }
            slow.asyncPhaseTwo().onPiggybackCommitted(few, false);
        }
    }

    @Test
    void pendingCommitThatNoPreparePiggybacksIsCommittedInBackground() {
        BranchId branch = enqueueDecidedBranch(1);
        await().until(() -> results.containsKey(branch));
        assertThat(log.branchStates).containsEntry(branch, UndoState.COMMITTED);
        assertThat(asyncPhaseTwo.takeCommitsToPiggyback(8).branches()).isEmpty();
    }

    /** On MariaDB, for example, prepares never piggyback commits. */
    @Test
    void pendingCommitsAreBatchedWithoutPiggybacking() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            BranchId first = enqueueDecidedBranch(slow.asyncPhaseTwo(), 1);
            BranchId second = enqueueDecidedBranch(slow.asyncPhaseTwo(), 2);
            slow.awaitPendingCommits();
            assertThat(log.commitBatches).containsExactly(List.of(first, second));
        }
        try (Settler quick = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofMillis(1))) {
            BranchId third = enqueueDecidedBranch(quick.asyncPhaseTwo(), 3);
            await().until(() -> results.containsKey(third));
        }
    }

    /** Batching must continue after the first batch: the background thread must not be woken for each later branch. */
    @Test
    void steadyStreamOfCommitsRunsAtMostOneBatchPerInterval() {
        Duration groupCommit = Duration.ofMillis(20);
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, groupCommit)) {
            long begunNanos = System.nanoTime();
            for (int i = 1; i <= 100; i++) {
                enqueueDecidedBranch(slow.asyncPhaseTwo(), i);
                LockSupport.parkNanos(1_000_000);
            }
            await().until(() -> results.size() == 100);
            long times = (System.nanoTime() - begunNanos) / groupCommit.toNanos();
            assertThat((long) log.commitBatches.size()).isLessThanOrEqualTo(times + 1);
        }
    }

    /** If the piggybacked commits caused the failure, they must not fail the next prepare too. */
    @Test
    void commitsPiggybackedOnFailedPrepareAreRetriedWithoutPiggybacking() {
        log.remainingFailures.set(2);
        BranchId branch = enqueueDecidedBranch(1);
        AsyncPhaseTwo.PiggybackedCommits piggybacked = asyncPhaseTwo.takeCommitsToPiggyback(8);
        while (piggybacked.isEmpty() && !results.containsKey(branch)) { // A prepare skips very recent commits.
            piggybacked = asyncPhaseTwo.takeCommitsToPiggyback(8);
        }
        asyncPhaseTwo.onPiggybackFailed(piggybacked);
        while (!results.containsKey(branch)) {
            assertThat(asyncPhaseTwo.takeCommitsToPiggyback(8).branches()).isEmpty();
        }
        assertThat(results).containsEntry(branch, BranchEnd.COMMITTED);
    }

    @Test
    void flushWaitsForCommitsPiggybackedOnRunningPrepare() {
        BranchId branch = enqueueDecidedBranch(1);
        AsyncPhaseTwo.PiggybackedCommits piggybacked = asyncPhaseTwo.takeCommitsToPiggyback(8);
        CompletableFuture<Void> flush = CompletableFuture.runAsync(asyncPhaseTwo::awaitPendingCommits);
        if (!piggybacked.isEmpty()) {
            assertThat(flush).isNotDone();
        }
        asyncPhaseTwo.onPiggybackCommitted(piggybacked, false);
        assertThat(flush).succeedsWithin(Duration.ofMinutes(1));
        assertThat(results).containsKey(branch);
    }

    /** The callbacks run during another transaction's prepare, which must not fail because of them. */
    @Test
    void throwingResultCallbackDoesNotAffectOtherBranches() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            BranchId broken = FakeUndoLog.branch(1);
            slow.asyncPhaseTwo().enqueueCommit(broken, result -> {
                throw new IllegalStateException("broken");
            });
            BranchId healthy = enqueueDecidedBranch(slow.asyncPhaseTwo(), 2);
            slow.asyncPhaseTwo().takeCommitsToPiggyback(0);
            slow.asyncPhaseTwo().onPiggybackCommitted(slow.asyncPhaseTwo().takeCommitsToPiggyback(2), false);
            assertThat(results).containsOnlyKeys(healthy);
        }
        assertThat(log.commitBatches).isEmpty();
    }

    @Test
    void asyncCommitsAreRefusedWhileTooManyArePending() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            for (int i = 1; i <= AsyncPhaseTwo.PENDING_COMMITS_MAX; i++) {
                enqueueDecidedBranch(slow.asyncPhaseTwo(), i);
            }
            slow.asyncPhaseTwo().takeCommitsToPiggyback(0);
            slow.asyncPhaseTwo()
                    .onPiggybackFailed(slow.asyncPhaseTwo().takeCommitsToPiggyback(AsyncPhaseTwo.PENDING_COMMITS_MAX));
            assertThat(slow.asyncPhaseTwo().canAcceptCommit()).isFalse();
            slow.awaitPendingCommits();
            assertThat(slow.asyncPhaseTwo().canAcceptCommit()).isTrue();
        }
    }

    /** The recovery agent later commits the in-doubt branch, and reports it as finished. */
    @Test
    void flushTimesOutOnUnresponsiveDatabaseAndLeavesBranchInDoubt() {
        log.remainingFailures.set(Integer.MAX_VALUE);
        try (Settler shortTimeout = new Settler(FakeUndoLog.settings(Duration.ofMillis(20)), log)) {
            BranchId branch = enqueueDecidedBranch(shortTimeout.asyncPhaseTwo(), 1);
            assertThat(CompletableFuture.runAsync(shortTimeout.asyncPhaseTwo()::awaitPendingCommits))
                    .succeedsWithin(Duration.ofMinutes(1));
            await().until(() -> results.containsKey(branch));
            assertThat(results.get(branch).ended()).isEqualTo(Ended.UNSETTLED);
            assertThat(results.get(branch).why()).containsAnyOf("no answer", "no connection"); // Either may occur.
        }
    }

    @Test
    void closeCompletesPendingCommitsAndLaterOnesRunSynchronously() {
        BranchId branch = enqueueDecidedBranch(1);
        committer.close();
        assertThat(results).containsKey(branch);
        assertThat(asyncPhaseTwo.canAcceptCommit()).isFalse();

        BranchId after = FakeUndoLog.branch(2); // Simulates a commit accepted just before the close.
        log.branchStates.put(after, UndoState.VOTED);
        asyncPhaseTwo.enqueueCommit(after, result -> results.put(after, result));
        assertThat(results).containsEntry(after, BranchEnd.COMMITTED);
        assertThat(log.countOpenConnections()).isZero();
    }

    @Test
    void asyncCommitsResumeAfterTemporarySuspension() {
        asyncPhaseTwo.suspendTemporarily();
        await().until(asyncPhaseTwo::canAcceptCommit);
    }
}
