package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.node.log.LogException;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.Role;
import io.nemcon.node.log.local.OpenedLog.Answer;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A disk that fails or is full while the log is open. */
class DiskFaultTest {

    private static final Predicate<String> SEGMENTS = name -> name.endsWith(".segment");

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void failedFsyncAcknowledgesNothingAndStopsLogWithoutRetry() throws Exception {
        OpenedLog opened = open();
        opened.commit("a");
        disk.failForcesOf(SEGMENTS);
        long forces = disk.forcesOf(SEGMENTS);
        List<Answer> answers = opened.proposeTogether(List.of("b", "c"));
        assertThat(answers).extracting(answer -> answer.failure).containsOnly(ProposeFailure.UNKNOWN);
        assertThat(answers.get(0).why).contains("Input/output error");
        OpenedLog.awaitLatch(opened.list.failed);

        Answer later = opened.propose("d");
        assertThat(later.failure).isEqualTo(ProposeFailure.NOT_LEADER);
        assertThat(later.why).contains("Input/output error");
        opened.close();
        assertThat(disk.forcesOf(SEGMENTS)).isEqualTo(forces + 1);
        assertThat(opened.list.entries).containsExactly("a");
        assertThat(opened.list.failures).hasSize(1);
        assertThat(opened.list.states.get(1).role()).isEqualTo(Role.STOPPED);
    }

    @Test
    void failedFsyncFailsAllProposalsOfBatchThatSpansSeveralRecords() throws Exception {
        OpenedLog opened = open();
        opened.commit("a");
        disk.failForcesOf(SEGMENTS);
        List<String> texts =
                IntStream.range(0, 20).mapToObj(i -> i + "x".repeat(500)).toList();
        assertThat(opened.proposeTogether(texts))
                .extracting(answer -> answer.failure)
                .containsOnly(ProposeFailure.UNKNOWN);
        opened.close();
    }

    /** The bytes of a failed force look clean to the system, and are not on the disk. */
    @Test
    void entriesRecoveredAfterFailedFsyncAreMadeDurableOnOpen() throws Exception {
        OpenedLog opened = open();
        opened.commit("a");
        disk.failForcesOf(SEGMENTS);
        assertThat(opened.propose("b").failure).isEqualTo(ProposeFailure.UNKNOWN);
        opened.close();
        disk.failForcesOf(name -> false);
        OpenedLog second = open();
        assertThat(second.list.entries).containsExactly("a", "b");
        disk.cutPower(new Random(1));
        second.close();
        try (OpenedLog third = open()) {
            assertThat(third.list.entries).containsExactly("a", "b");
        }
    }

    @Test
    void failedWriteStopsLogWithUnknownOutcome() throws Exception {
        OpenedLog opened = open();
        disk.failWritesOf(SEGMENTS);
        assertThat(opened.propose("a").failure).isEqualTo(ProposeFailure.UNKNOWN);
        OpenedLog.awaitLatch(opened.list.failed);
        opened.close();
        disk.failWritesOf(name -> false);
        try (OpenedLog again = open()) {
            again.commit("b");
            assertThat(again.list.entries).containsExactly("b");
        }
    }

    /** By a callback on the very thread that writes, so closing can't wait for the log's own thread. */
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void failedFsyncDuringCloseIsReportedAsFailure() throws Exception {
        OpenedLog opened = open();
        Thread own = Thread.currentThread();
        opened.commitOnThisThread("a");
        disk.failForcesOf(SEGMENTS);
        disk.beforeForce(name -> {
            if (Thread.currentThread() == own) {
                opened.close();
            }
        });

        assertThat(opened.propose("b").failure).isEqualTo(ProposeFailure.UNKNOWN);
        disk.beforeForce(name -> {});
        opened.close();
        assertThat(opened.list.failures).hasSize(1);
    }

    @Test
    void failedFsyncOnOpenIsReportedWithRemedy() throws Exception {
        open().close();
        disk.failForcesOf(name -> true);
        assertThatThrownBy(this::open)
                .isInstanceOf(LogException.class)
                .hasMessageContainingAll("/simulated", "Input/output error", "choose a folder");
    }

    /** Refused, not unknown; the log goes on by itself when there is room again. */
    @Test
    void withoutRoomForTheNextSegmentProposalsAreRefusedUntilThereIsRoom() throws Exception {
        try (OpenedLog opened = open()) {
            disk.usable(1000);
            int committed = 0;
            Answer refused = opened.propose("0".repeat(500));
            while (refused.isCommitted()) {
                committed++;
                refused = opened.propose(committed + "0".repeat(500));
            }
            assertThat(committed).isGreaterThan(1);
            assertThat(refused.failure).isEqualTo(ProposeFailure.BUSY);
            assertThat(refused.why).contains("no room").contains("4096 bytes");
            assertThat(opened.propose("still").failure).isIn(null, ProposeFailure.BUSY);
            opened.settle();
            assertThat(opened.log.state().role()).isEqualTo(Role.LEADER);

            disk.usable(1 << 20);
            opened.commit("after");
            assertThat(opened.list.entries).contains("after").doesNotHaveDuplicates();
            assertThat(opened.list.failures).isEmpty();
        }
        try (OpenedLog again = open()) {
            assertThat(again.list.entries).contains("after").doesNotHaveDuplicates();
        }
    }

    /** The room ends in the midst of making the segment. */
    @Test
    void failedSegmentPreallocationLeavesNoTemporaryFile() throws Exception {
        try (OpenedLog opened = open()) {
            opened.commit("0".repeat(590), "1".repeat(590), "2".repeat(590));
            disk.failForcesOf(name -> {
                if (name.startsWith("spare")) {
                    disk.usable(0);
                    return true;
                }
                return false;
            });
            for (int i = 0; i < 6; i++) {
                Answer answer = opened.propose(i + "x".repeat(580));
                assertThat(answer.failure).isIn(null, ProposeFailure.BUSY);
            }
            disk.failForcesOf(name -> false);
            disk.usable(1 << 20);
            opened.commit("after");
        }
        assertThat(disk.names()).noneMatch(name -> name.endsWith(".tmp"));
    }

    private OpenedLog open() throws LogException {
        return OpenedLog.on(RestartedLog.SMALL, disk.process());
    }
}
