package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.ReplicatedLog;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Reads at a node that is behind, cut off or was paused. The test is the clock and the leader. */
class LedgerReadsTest {

    private static final Query STATUS = new Query.Status();

    private long nanos = -5;
    private long index;
    private final Ledger ledger = new Ledger();
    private final Queue<ReplicatedLog.ReadCallback> asked = new ArrayDeque<>();

    private final Host host = FakePort.of(Host.class, (method, arguments) -> nanos);
    private final ReplicatedLog log = FakePort.of(ReplicatedLog.class, (method, arguments) -> {
        if (method.equals("execute")) {
            ((Runnable) arguments[0]).run();
            return true;
        }
        asked.add((ReplicatedLog.ReadCallback) arguments[0]);
        return null;
    });
    private final LedgerReads reads = new LedgerReads(host, new GuardedLog(host, log), () -> ledger);

    private void pass(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void apply(Command command) {
        index++;
        ledger.apply(index, 1, new Entry(1_000 + index, List.of(command)));
        reads.applied();
    }

    private void form() {
        apply(new Command.FormGroup(new GroupId(7), 1));
    }

    /** The leader answers the oldest question for the index. */
    private void leaderAnswers() {
        asked.remove().ready();
    }

    private static void assertNotDone(CompletableFuture<?> read, String message) {
        assertThatThrownBy(read::join)
                .cause()
                .isInstanceOf(GroupException.class)
                .hasMessageContaining(message);
    }

    @Test
    void boundedReadContactsLeaderOnlyIfLocalStateIsTooStale() {
        form();
        CompletableFuture<ReadAnswer> first = reads.read(STATUS, ReadLevel.bounded(100));
        assertThat(first).isNotDone();
        pass(30);
        leaderAnswers();
        assertThat(first.join().ageMs(nanos)).isEqualTo(30);

        pass(10);
        assertThat(reads.read(STATUS, ReadLevel.bounded(100)).join().ageMs(nanos))
                .isEqualTo(40);
        assertThat(asked).isEmpty();

        pass(61);
        assertThat(reads.read(STATUS, ReadLevel.bounded(100))).isNotDone();
    }

    @Test
    void frequentBoundedReadsNeverWait() {
        form();
        reads.read(STATUS, ReadLevel.bounded(100));
        leaderAnswers();
        for (int i = 0; i < 100; i++) {
            pass(20);
            assertThat(reads.read(STATUS, ReadLevel.bounded(100))).isCompleted();
            if (!asked.isEmpty()) {
                leaderAnswers();
            }
        }
    }

    @Test
    void leaderResponseDelayedByPauseDoesNotSatisfyStalenessBound() {
        form();
        CompletableFuture<ReadAnswer> read = reads.read(STATUS, ReadLevel.bounded(100));
        pass(60_000);
        leaderAnswers();

        assertNotDone(read, "staleness bound of 100 ms");
    }

    @Test
    void partitionedNodeServesStaleReadWithItsAgeButFailsBoundedRead() {
        form();
        reads.read(STATUS, ReadLevel.linearizable());
        leaderAnswers();
        pass(90_000);
        ReadAnswer read = reads.read(STATUS, ReadLevel.any()).join();

        assertThat(read.ageMs(nanos)).isEqualTo(90_000);
        assertThat(read.index()).isEqualTo(1);
        CompletableFuture<ReadAnswer> bounded = reads.read(STATUS, ReadLevel.bounded(1_000));
        asked.remove().failed("no leader");
        assertNotDone(bounded, "no leader");
    }

    @Test
    void sessionReadWaitsUntilItsLogIndexIsApplied() {
        form();
        CompletableFuture<ReadAnswer> read = reads.read(STATUS, ReadLevel.session(3));
        apply(new Command.LeaderStarted());
        assertThat(read).isNotDone();
        apply(new Command.LeaderStarted());

        assertThat(read.join().index()).isEqualTo(3);
        assertThat(reads.read(STATUS, ReadLevel.session(2))).isCompleted();
    }

    @Test
    void sessionReadFailsIfNodeDoesNotCatchUpInTime() {
        form();
        CompletableFuture<ReadAnswer> read = reads.read(STATUS, ReadLevel.session(4711));
        pass(400);
        CompletableFuture<ReadAnswer> later = reads.read(STATUS, ReadLevel.session(4711));
        pass(100);
        reads.tick(nanos);

        assertNotDone(
                read,
                "the read needs log entry 4711, but this node has applied only up to entry 1 and"
                        + " did not catch up within 500 ms");
        assertThat(later).isNotDone();
        reads.stop();
        assertNotDone(later, "stopped");
    }

    /** A node that waits to be let into its group is asked already. */
    @Test
    void readFailsBeforeNodeHasGroupsFirstEntry() {
        assertNotDone(reads.read(STATUS, ReadLevel.any()), "has not received the group's first log entry");
    }

    @Test
    void ageOfReadResultAtClientIncludesAgeAtNodeAndElapsedTime() {
        form();
        reads.read(STATUS, ReadLevel.any());
        CompletableFuture<ReadAnswer> read = reads.read(STATUS, ReadLevel.linearizable());
        pass(7);
        leaderAnswers();
        long receivedNs = nanos + 3_000_000; // the next question comes in
        byte[] onTheWire = ReadCodec.encodeAnswer(read.join(), receivedNs);

        long askedNs = 1_000_000_000L; // by another machine's clock
        ReadAnswer atClient = ReadCodec.decodeAnswer(onTheWire, askedNs);
        assertThat(atClient.ageMs(askedNs)).isEqualTo(10);
        assertThat(atClient.ageMs(askedNs + 250_000_000)).isEqualTo(260);
        assertThat(atClient.answer())
                .isInstanceOf(Answer.Status.class)
                .isEqualTo(read.join().answer());
    }
}
