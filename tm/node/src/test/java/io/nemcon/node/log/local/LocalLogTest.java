package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.protocol.Result;
import io.nemcon.fixtures.process.FileModes;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.ReplicatedLog.ReadCallback;
import io.nemcon.node.log.Role;
import io.nemcon.node.log.local.OpenedLog.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The promises of a local log, on a real folder. */
class LocalLogTest {

    @TempDir
    Path parent;

    private LocalLogConfig config() {
        return new LocalLogConfig(parent.resolve("made").resolve("log"), 64 << 10, 4 << 10, 1000, 1 << 20);
    }

    @Test
    void everythingAcknowledgedIsThereInOrderAfterReopening() throws Exception {
        try (OpenedLog first = OpenedLog.on(config())) {
            assertThat(first.propose("a").index).isEqualTo(1);
            assertThat(first.propose("b").index).isEqualTo(2);
            assertThat(first.list.entries).containsExactly("a", "b");
        }
        try (OpenedLog second = OpenedLog.on(config())) {
            assertThat(second.list.entries).containsExactly("a", "b");
            assertThat(second.propose("c").index).isEqualTo(3);
        }
        try (OpenedLog third = OpenedLog.on(config())) {
            assertThat(third.list.entries).containsExactly("a", "b", "c");
        }
    }

    @Test
    void otherUsersCanReadNeitherANewLogNorOneThatWasOpenToThem() throws Exception {
        Path folder = config().folder();
        try (OpenedLog first = OpenedLog.on(config())) {
            first.propose("a");
        }
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(folder)).isEqualTo("rwx------");
            assertThat(FileModes.of(folder.resolve(FormatFile.FILE))).isEqualTo("rw-------");
        }
        FileModes.set(folder, "rwxr-xr-x");

        try (OpenedLog second = OpenedLog.on(config())) {
            assertThat(second.list.entries).containsExactly("a");
        }
        if (FileModes.SUPPORTED) {
            assertThat(FileModes.of(folder)).isEqualTo("rwxr-x---");
        }
    }

    @Test
    void logLeadsImmediatelyAndIncrementsTermOnEachOpen() throws Exception {
        for (long term = 1; term <= 3; term++) {
            OpenedLog opened = OpenedLog.on(config());
            assertThat(opened.log.state()).isEqualTo(new LogState(Role.LEADER, term, ""));
            opened.close();
            assertThat(opened.list.states)
                    .containsExactly(new LogState(Role.LEADER, term, ""), new LogState(Role.STOPPED, term, ""));
        }
    }

    @Test
    void aProposalForAnotherTermIsRefused() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            Answer answer = new Answer();
            opened.log.propose(ListOfEntries.entry("x"), opened.term() + 1, answer);
            assertThat(answer.await().failure).isEqualTo(ProposeFailure.NOT_LEADER);
            opened.settle();
            assertThat(opened.list.entries).isEmpty();
        }
    }

    @Test
    void logRejectsProposalsAndTasksBeforeStartAndAfterClose() throws Exception {
        LocalLog log = new LocalLog(config());
        Answer early = new Answer();
        log.propose(ListOfEntries.entry("x"), 0, early);
        assertThat(early.await().failure).isEqualTo(ProposeFailure.NOT_LEADER);
        assertThat(log.execute(() -> {})).isFalse();

        log.start(new ListOfEntries());
        log.close();
        log.close();
        Answer late = new Answer();
        log.propose(ListOfEntries.entry("x"), 1, late);
        assertThat(late.await().failure).isEqualTo(ProposeFailure.NOT_LEADER);
        assertThat(late.why).contains("it was closed");
        assertThat(log.execute(() -> {})).isFalse();
        assertThat(log.state().role()).isEqualTo(Role.STOPPED);
        assertThatThrownBy(() -> log.start(new ListOfEntries())).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void oversizedEntryIsRefusedWithNameOfLimit() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            opened.commit("x".repeat(4 << 10));
            assertThatThrownBy(() -> opened.propose("x".repeat((4 << 10) + 1)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("recordBytesMax = 4096");
        }
    }

    @Test
    void fullQueueRefusesProposalsWithNameOfLimit() throws Exception {
        LocalLogConfig config = new LocalLogConfig(parent.resolve("log"), 64 << 10, 100, 3, 1 << 20);
        try (OpenedLog opened = OpenedLog.on(config)) {
            CountDownLatch release = new CountDownLatch(1);
            CountDownLatch held = new CountDownLatch(1);
            opened.log.execute(() -> {
                held.countDown();
                OpenedLog.awaitLatch(release);
            });
            OpenedLog.awaitLatch(held);
            List<Answer> answers = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                Answer answer = new Answer();
                opened.log.propose(ListOfEntries.entry("e" + i), opened.term(), answer);
                answers.add(answer);
            }
            release.countDown();
            answers.forEach(Answer::await);
            assertThat(answers.stream().filter(Answer::isCommitted)).hasSizeBetween(2, 3);
            assertThat(answers.get(4).failure).isEqualTo(ProposeFailure.BUSY);
            assertThat(answers.get(4).why).contains("queueMax = 3");
        }
    }

    @Test
    void batchLargerThanOneRecordIsSplitAcrossRecords() throws Exception {
        List<String> texts =
                IntStream.range(0, 200).mapToObj(i -> i + "x".repeat(1000)).toList();
        try (OpenedLog opened = OpenedLog.on(config())) {
            assertThat(opened.proposeTogether(texts)).allMatch(Answer::isCommitted);
        }
        try (OpenedLog again = OpenedLog.on(config())) {
            assertThat(again.list.entries).isEqualTo(texts);
        }
    }

    @Test
    void proposersOnManyThreadsEachGetAnIndexOfTheirOwn() throws Exception {
        int threads = 8;
        int each = 200;
        try (OpenedLog opened = OpenedLog.on(config())) {
            List<Thread> proposers = IntStream.range(0, threads)
                    .mapToObj(t -> new Thread(() -> {
                        for (int i = 0; i < each; i++) {
                            Answer answer = opened.propose(t + ":" + i);
                            assertThat(opened.list.entries.get((int) answer.index - 1))
                                    .isEqualTo(t + ":" + i);
                        }
                    }))
                    .toList();
            proposers.forEach(Thread::start);
            for (Thread proposer : proposers) {
                proposer.join();
            }
            assertThat(opened.list.entries).hasSize(threads * each).doesNotHaveDuplicates();
        }
        try (OpenedLog again = OpenedLog.on(config())) {
            assertThat(again.list.entries).hasSize(threads * each).doesNotHaveDuplicates();
        }
    }

    @Test
    void aReadSeesEveryEntryAcknowledgedBeforeIt() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            for (int i = 1; i <= 100; i++) {
                opened.commit("e" + i);
                AtomicReference<Integer> seen = new AtomicReference<>();
                CountDownLatch done = new CountDownLatch(1);
                opened.log.readIndex(new ReadCallback() {
                    @Override
                    public void ready() {
                        seen.set(opened.list.entries.size());
                        done.countDown();
                    }

                    @Override
                    public void failed(String why) {
                        done.countDown();
                    }
                });
                OpenedLog.awaitLatch(done);
                assertThat(seen.get()).isEqualTo(i);
            }
        }
    }

    @Test
    void callbacksAndActionsRunOnTheOneApplyThread() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            AtomicReference<String> ofAction = new AtomicReference<>();
            CountDownLatch done = new CountDownLatch(1);
            opened.log.execute(() -> {
                ofAction.set(Thread.currentThread().getName());
                done.countDown();
            });
            OpenedLog.awaitLatch(done);
            assertThat(ofAction.get()).isEqualTo("nemcon-log");
        }
    }

    @Test
    void callbackThatThrowsDoesNotStopLog() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            opened.log.execute(() -> {
                throw new IllegalStateException("a fault of the caller");
            });
            opened.commit("a", "b");
        }
    }

    @Test
    void listenerThatThrowsStopsLogAndProposalOutcomeIsUnknown() throws Exception {
        ListOfEntries broken = new ListOfEntries() {
            @Override
            public List<Result> onCommitted(long index, long term, byte[] entry) {
                if (new String(entry).equals("poison")) {
                    throw new IllegalStateException("cannot apply");
                }
                return super.onCommitted(index, term, entry);
            }
        };
        LocalLog log = new LocalLog(config());
        log.start(broken);
        Answer answer = new Answer();
        log.propose(ListOfEntries.entry("poison"), log.state().term(), answer);
        assertThat(answer.await().failure).isEqualTo(ProposeFailure.UNKNOWN);
        log.close();
        assertThat(broken.failures).hasSize(1);
        assertThat(log.state().role()).isEqualTo(Role.STOPPED);
    }

    @Test
    void closeFailsPendingProposalsAsUnknownAndRunsAcceptedTasks() throws Exception {
        OpenedLog opened = OpenedLog.on(config());
        AtomicBoolean ran = new AtomicBoolean();
        List<Answer> answers = new ArrayList<>();
        CountDownLatch done = new CountDownLatch(1);
        opened.log.execute(() -> {
            opened.log.close();
            for (int i = 0; i < 3; i++) {
                Answer answer = new Answer();
                answers.add(answer);
                opened.log.propose(ListOfEntries.entry("late" + i), opened.term(), answer);
            }
            assertThat(opened.log.execute(() -> ran.set(true))).isTrue();
            done.countDown();
        });
        OpenedLog.awaitLatch(done);
        answers.forEach(Answer::await);
        opened.close();
        assertThat(ran).isTrue();
        assertThat(answers).allMatch(answer -> answer.isCommitted() || answer.failure == ProposeFailure.UNKNOWN);
    }

    @Test
    void anInterruptedProposerDoesNotCloseTheLogsFile() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            for (int i = 0; i < 300; i++) {
                Answer answer = new Answer();
                Thread.currentThread().interrupt();
                opened.log.propose(ListOfEntries.entry("e" + i), opened.term(), answer);
                opened.log.snapshot();
                assertThat(Thread.interrupted()).isTrue();
                assertThat(answer.await().why).isEmpty();
            }
        }
        try (OpenedLog again = OpenedLog.on(config())) {
            assertThat(again.list.entries).hasSize(300);
        }
    }

    @Test
    @Timeout(60)
    void proposerAppendsOnItsOwnThreadWhileLogThreadIsIdle() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            assertThat(opened.commitOnThisThread("mine")).isPositive();
        }
    }

    /** The disk may hang by now, and a thread can't leave a write when its time is over. */
    @Test
    @Timeout(60)
    void firstAppendAfterIdlePeriodRunsOnLogThread() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            opened.commitOnThisThread("mine");
            long sinceNanos = System.nanoTime();
            while (System.nanoTime() - sinceNanos <= ApplyLoop.QUICK_FOR_NANOS) {
                LockSupport.parkNanos(ApplyLoop.QUICK_FOR_NANOS);
            }

            assertThat(opened.propose("later").toldBy).isNotSameAs(Thread.currentThread());
        }
    }

    /** Others need its carrier while the disk works, and all the more while that hangs. */
    @Test
    void virtualThreadDelegatesAppendToLogThread() throws Exception {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try (OpenedLog opened = OpenedLog.on(config())) {
            for (int i = 0; i < 200; i++) {
                Answer answer = threads.submit(() -> opened.propose("virtual")).get();
                assertThat(answer.toldBy.getName()).isEqualTo("nemcon-log");
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void anInterruptOfAThreadThatAppendsDoesNotCloseTheLogsFile() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            for (int i = 0; i < 300; i++) {
                Answer answer = new Answer();
                byte[] entry = ListOfEntries.entry("e" + i);
                Thread.currentThread().interrupt();
                opened.log.awaited(() -> {
                    opened.log.propose(entry, opened.term(), answer);
                    return answer;
                });
                assertThat(Thread.interrupted()).isTrue();
                assertThat(answer.await().why).isEmpty();
            }
        }
        try (OpenedLog again = OpenedLog.on(config())) {
            assertThat(again.list.entries).hasSize(300);
        }
    }

    @Test
    void interruptingTheApplyThreadItselfDoesNotCloseTheLogsFileEither() throws Exception {
        try (OpenedLog opened = OpenedLog.on(config())) {
            for (int i = 0; i < 100; i++) {
                opened.log.execute(() -> Thread.currentThread().interrupt());
                opened.commit("e" + i);
            }
        }
    }

    @Test
    void invalidLimitsAreReportedTogether() {
        assertThatThrownBy(() -> new LocalLogConfig(parent, 10, 0, 0, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("segmentBytesMax", "recordBytesMax", "queueMax", "snapshotAfterBytes");
    }
}
