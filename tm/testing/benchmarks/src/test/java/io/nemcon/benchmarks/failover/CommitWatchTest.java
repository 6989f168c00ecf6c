package io.nemcon.benchmarks.failover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitWatchTest {

    private final CommitWatch watch = new CommitWatch();

    @Test
    void commitThatKilledLeaderMayHaveDecidedDoesNotCountAsFirstAfterFailover() {
        watch.killing(100);
        watch.committed(90, 105);
        watch.gone(110);
        watch.committed(106, 400);
        assertThat(watch.nextCommitNs()).isEmpty();

        watch.committed(401, 410);
        watch.committed(411, 420);

        assertThat(watch.nextCommitNs()).hasValue(310);
        assertThat(watch.longestPauseNs(430)).isEqualTo(295);
    }

    @Test
    void longestPauseIncludesOngoingPauseAndResetsAtNextKill() {
        watch.killing(100);
        watch.gone(110);
        watch.committed(111, 120);
        assertThat(watch.longestPauseNs(900)).isEqualTo(780);

        watch.killing(1_000);

        assertThat(watch.nextCommitNs()).isEmpty();
        assertThat(watch.longestPauseNs(1_010)).isEqualTo(10);
    }
}
