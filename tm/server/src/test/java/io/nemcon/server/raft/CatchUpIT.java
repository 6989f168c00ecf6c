package io.nemcon.server.raft;

import static io.nemcon.server.raft.TestGroup.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CatchUpIT {

    private static final int ENTRY_BYTES = 500_000;
    private static final int ENTRIES = 60;

    /** A request that times out on a busy machine is rightly sent again, so none does here. */
    private static final RaftTimings TIMINGS = new RaftTimings(
            RaftTimings.standard().electionTimeout(), RaftTimings.standard().maxElectionDelay(), TIMEOUT);

    @TempDir
    Path folder;

    @Test
    void aNodeThatCatchesUpOnLargeEntriesIsSentEachOfThemOnce() throws Exception {
        try (TestGroup group = new TestGroup(folder, 3, 0, config -> config.with(TIMINGS)).start()) {
            group.commitSurely("before");
            TestNode late = group.others(group.awaitLeader()).get(0);
            late.stop();
            for (int i = 0; i < ENTRIES; i++) {
                group.commitSurely("x".repeat(ENTRY_BYTES));
            }
            group.commitSurely("last");
            AtomicLong sent = group.network().bytesSentTo(late.self());
            sent.set(0);

            late.start();

            await().atMost(TIMEOUT).until(() -> late.recorder().entries().contains("last"));
            long missed =
                    late.recorder().entries().stream().mapToLong(String::length).sum();
            assertThat(sent.get()).isBetween(missed * 9 / 10, missed * 3 / 2);
        }
    }
}
