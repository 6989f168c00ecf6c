package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.undo.Settler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the phase-two commits of many threads are batched in undo mode. */
class SettlerTest {

    private static final int THREADS = 20;

    private final FakeUndoLog log = new FakeUndoLog();
    private final Settler committer = new Settler(FakeUndoLog.settings(Duration.ofSeconds(5)), log);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        committer.close();
        threads.shutdownNow();
    }

    private BranchId preparedBranch(int number) {
        BranchId branch = FakeUndoLog.branch(number);
        log.branchStates.put(branch, UndoState.VOTED);
        return branch;
    }

    private CompletableFuture<UndoState> commitAsync(BranchId branch) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return committer.commit(branch).state();
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                },
                threads);
    }

    /**
     * Starts one commit that blocks until the latch opens, and returns when the other threads' commits are queued
     * behind it.
     */
    private List<CompletableFuture<UndoState>> queueCommitsBehindBlockedOne(CountDownLatch unblock)
            throws InterruptedException {
        CountDownLatch firstCommitStarted = new CountDownLatch(1);
        log.beforeCommit = () -> {
            firstCommitStarted.countDown();
            try {
                unblock.await();
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        };
        List<CompletableFuture<UndoState>> commits = new ArrayList<>();
        commits.add(commitAsync(preparedBranch(1)));
        firstCommitStarted.await();
        for (int i = 2; i <= THREADS; i++) {
            commits.add(commitAsync(preparedBranch(i)));
        }
        while (committer.queuedRequestCount() < THREADS - 1) {
            Thread.onSpinWait();
        }
        return commits;
    }

    @Test
    void commitsArrivingDuringRunningCommitAreBatchedIntoOneStatement() throws Exception {
        CountDownLatch unblock = new CountDownLatch(1);
        List<CompletableFuture<UndoState>> commits = queueCommitsBehindBlockedOne(unblock);
        unblock.countDown();

        for (CompletableFuture<UndoState> commit : commits) {
            assertThat(commit.get()).isEqualTo(UndoState.COMMITTED);
        }
        assertThat(log.commitBatches).extracting(List::size).containsExactly(1, THREADS - 1);
        assertThat(log.countOpenConnections()).isEqualTo(1);
    }

    @Test
    void lostConnectionFailsOnlyTheCurrentBatchOfCommits() throws Exception {
        CountDownLatch unblock = new CountDownLatch(1);
        List<CompletableFuture<UndoState>> commits = queueCommitsBehindBlockedOne(unblock);
        log.remainingFailures.set(1);
        unblock.countDown();

        assertThatThrownBy(() -> commits.get(0).get()).hasRootCauseMessage("no answer");
        for (CompletableFuture<UndoState> commit : commits.subList(1, THREADS)) {
            assertThat(commit.get()).isEqualTo(UndoState.COMMITTED);
        }
        assertThat(committer.commit(FakeUndoLog.branch(1)).state()).isEqualTo(UndoState.COMMITTED);
        assertThat(log.countOpenConnections()).isEqualTo(1);
    }

    @Test
    void interruptedThreadCompletesCommitAndKeepsInterruptFlag() throws SQLException {
        BranchId branch = preparedBranch(1);
        log.beforeCommit = () -> assertThat(Thread.currentThread().isInterrupted())
                .as("a driver is not interrupted")
                .isFalse();
        Thread.currentThread().interrupt();

        assertThat(committer.commit(branch).state()).isEqualTo(UndoState.COMMITTED);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void alreadyUndoneBranchInBatchIsReportedAsUndoneWhileOthersCommit() throws Exception {
        CountDownLatch unblock = new CountDownLatch(1);
        List<CompletableFuture<UndoState>> commits = queueCommitsBehindBlockedOne(unblock);
        log.branchStates.put(FakeUndoLog.branch(7), UndoState.UNDONE);
        unblock.countDown();

        assertThat(commits.get(6).get()).isEqualTo(UndoState.UNDONE);
        assertThat(commits.get(7).get()).isEqualTo(UndoState.COMMITTED);
    }

    @Test
    void commitAfterCloseSucceedsAndLeaksNoConnection() throws SQLException {
        committer.commit(preparedBranch(1));
        committer.close();
        assertThat(log.countOpenConnections()).isZero();

        assertThat(committer.commit(preparedBranch(2)).state()).isEqualTo(UndoState.COMMITTED);
        assertThat(log.countOpenConnections()).isZero();
    }
}
