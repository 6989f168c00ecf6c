package io.nemcon.xa.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.undo.UndoLog.State;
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

/** Phase two of commits for which no application waits. */
class AsyncPhaseTwoTest {

    private final FakeUndoLog log = new FakeUndoLog();
    private final Settler settler = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log);
    private final AsyncPhaseTwo late = settler.late();
    private final Map<BranchId, BranchEnd> ends = new ConcurrentHashMap<>();

    /** Votes take others along only beside another one. */
    @BeforeEach
    void anotherVoteIsUnderWay() {
        late.take(0);
    }

    @AfterEach
    void close() {
        settler.close();
    }

    private BranchId decided(int number) {
        return decided(late, number);
    }

    private BranchId decided(AsyncPhaseTwo by, int number) {
        BranchId branch = FakeUndoLog.branch(number);
        log.states.put(branch, State.VOTED);
        assertThat(by.accepts()).isTrue();
        by.add(branch, end -> assertThat(ends.put(branch, end)).isNull());
        return branch;
    }

    @Test
    void theNextVoteTakesThemAlongSoManyAsItCan() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            slow.late().take(0);
            BranchId first = decided(slow.late(), 1);
            BranchId second = decided(slow.late(), 2);
            BranchId third = decided(slow.late(), 3);

            AsyncPhaseTwo.Riders riders = slow.late().take(2);
            slow.late().committed(riders, false);
            slow.settle();

            assertThat(riders.branches()).containsExactly(first, second);
            assertThat(log.commits).containsExactly(List.of(third));
            assertThat(ends.values()).hasSize(3).containsOnly(BranchEnd.COMMITTED);
        }
    }

    /** An application with one transaction at a time would wait for what its votes do for others. */
    @Test
    void aVoteWithoutAnotherOneBesideItTakesNone() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            BranchId branch = decided(slow.late(), 1);
            assertThat(slow.late().take(8).branches()).isEmpty();
            slow.late().voted();
            assertThat(slow.late().take(1).branches()).isEmpty();
            AsyncPhaseTwo.Riders riders = slow.late().take(1);
            assertThat(riders.branches()).containsExactly(branch);
            slow.late().committed(riders, false);
        }
    }

    /** Together they cost a vote little more than one alone. */
    @Test
    void aVoteLeavesAFewUntilThereAreMore() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            slow.late().take(0);
            BranchId first = decided(slow.late(), 1);
            AsyncPhaseTwo.Riders few = slow.late().take(8);
            if (few.isEmpty()) { // else the machine was busy, and the first one has waited for long
                List<BranchId> all =
                        List.of(first, decided(slow.late(), 2), decided(slow.late(), 3), decided(slow.late(), 4));
                few = slow.late().take(8);
                assertThat(few.branches()).isEqualTo(all);
            }
            slow.late().committed(few, false);
        }
    }

    @Test
    void whatNoVoteTakesIsCommittedSoon() {
        BranchId branch = decided(1);
        await().until(() -> ends.containsKey(branch));
        assertThat(log.states).containsEntry(branch, State.COMMITTED);
        assertThat(late.take(8).branches()).isEmpty();
    }

    /** As on MariaDB. */
    @Test
    void whereNoVoteTakesAnyTheyGather() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            BranchId first = decided(slow.late(), 1);
            BranchId second = decided(slow.late(), 2);
            slow.settle();
            assertThat(log.commits).containsExactly(List.of(first, second));
        }
        try (Settler quick = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofMillis(1))) {
            BranchId third = decided(quick.late(), 3);
            await().until(() -> ends.containsKey(third));
        }
    }

    /** Also once the thread has committed some: it must not be woken for each of the next ones. */
    @Test
    void theyGatherAgainAndAgain() {
        Duration groupCommit = Duration.ofMillis(20);
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, groupCommit)) {
            long begunNanos = System.nanoTime();
            for (int i = 1; i <= 100; i++) {
                decided(slow.late(), i);
                LockSupport.parkNanos(1_000_000);
            }
            await().until(() -> ends.size() == 100);
            long times = (System.nanoTime() - begunNanos) / groupCommit.toNanos();
            assertThat((long) log.commits.size()).isLessThanOrEqualTo(times + 1);
        }
    }

    /** Whatever was wrong with them must not fail the next vote too. */
    @Test
    void afterAVoteThatFailedNoOtherOneTakesThem() {
        log.failures.set(2);
        BranchId branch = decided(1);
        AsyncPhaseTwo.Riders riders = late.take(8);
        while (riders.isEmpty() && !ends.containsKey(branch)) { // a vote leaves what came only just now
            riders = late.take(8);
        }
        late.failed(riders);
        while (!ends.containsKey(branch)) {
            assertThat(late.take(8).branches()).isEmpty();
        }
        assertThat(ends).containsEntry(branch, BranchEnd.COMMITTED);
    }

    @Test
    void whoeverNeedsThemWaitsForTheVoteThatHasTakenThem() {
        BranchId branch = decided(1);
        AsyncPhaseTwo.Riders riders = late.take(8);
        CompletableFuture<Void> needs = CompletableFuture.runAsync(late::settle);
        if (!riders.isEmpty()) {
            assertThat(needs).isNotDone();
        }
        late.committed(riders, false);
        assertThat(needs).succeedsWithin(Duration.ofMinutes(1));
        assertThat(ends).containsKey(branch);
    }

    /** They ride with somebody else's vote, which must not suffer from it. */
    @Test
    void anEndThatIsNotTakenHarmsNoOther() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            BranchId broken = FakeUndoLog.branch(1);
            slow.late().add(broken, end -> {
                throw new IllegalStateException("broken");
            });
            BranchId sound = decided(slow.late(), 2);
            slow.late().take(0);
            slow.late().committed(slow.late().take(2), false);
            assertThat(ends).containsOnlyKeys(sound);
        }
        assertThat(log.commits).isEmpty();
    }

    @Test
    void whereTooManyAreNotOverCommitsWaitForTheirOwn() {
        try (Settler slow = new Settler(FakeUndoLog.settings(Duration.ofSeconds(30)), log, Duration.ofHours(1))) {
            for (int i = 1; i <= AsyncPhaseTwo.WAITING_MAX; i++) {
                decided(slow.late(), i);
            }
            slow.late().take(0);
            slow.late().failed(slow.late().take(AsyncPhaseTwo.WAITING_MAX));
            assertThat(slow.late().accepts()).isFalse();
            slow.settle();
            assertThat(slow.late().accepts()).isTrue();
        }
    }

    /** The agent commits such a branch, and reports it. */
    @Test
    void aDatabaseThatDoesNotAnswerKeepsNobodyForLong() {
        log.failures.set(Integer.MAX_VALUE);
        try (Settler impatient = new Settler(FakeUndoLog.settings(Duration.ofMillis(20)), log)) {
            BranchId branch = decided(impatient.late(), 1);
            assertThat(CompletableFuture.runAsync(impatient.late()::settle)).succeedsWithin(Duration.ofMinutes(1));
            await().until(() -> ends.containsKey(branch));
            assertThat(ends.get(branch).ended()).isEqualTo(Ended.UNSETTLED);
            assertThat(ends.get(branch).why()).containsAnyOf("no answer", "no connection"); // whichever is first
        }
    }

    @Test
    void whenTheDataSourceIsClosedNoneIsLeft() {
        BranchId branch = decided(1);
        settler.close();
        assertThat(ends).containsKey(branch);
        assertThat(late.accepts()).isFalse();

        BranchId after = FakeUndoLog.branch(2); // its transaction had asked before
        log.states.put(after, State.VOTED);
        late.add(after, end -> ends.put(after, end));
        assertThat(ends).containsEntry(after, BranchEnd.COMMITTED);
        assertThat(log.openConnections()).isZero();
    }

    @Test
    void onceSomebodyHasMetOneCommitsWaitForAWhile() {
        late.hurry();
        await().until(late::accepts);
    }
}
