package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.protocol.Answer;
import io.nemcon.node.host.Host;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When an active agent rests, and what ends its rest. */
class ScanPaceTest {

    private static final Answer.AgentState QUIET = state(false, 0);

    private long nowMs;
    private final ScanPace pace = new ScanPace((Host) Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, none) -> method.getName().equals("nanoTime") ? TimeUnit.MILLISECONDS.toNanos(nowMs) : -1L));

    private static Answer.AgentState state(boolean workWaiting, long mark) {
        return new Answer.AgentState(true, true, workWaiting, new Answer.Standing(mark, 0));
    }

    private void rest() {
        pace.notePoll(QUIET, true);
        nowMs += ScanPace.QUIET_MS;
        pace.noteCompleteRound(0);
        assertThat(pace.nextWaitMs()).isBetween(ScanPace.INTERVAL_MS, ScanPace.RESTING_INTERVAL_MS);
        assertThat(pace.nextWaitMs()).isEqualTo(ScanPace.RESTING_INTERVAL_MS);
    }

    @Test
    void anAgentOfAProcessWithFewResourcesNeverRests() {
        pace.notePoll(QUIET, false);
        nowMs += 100 * ScanPace.QUIET_MS;

        assertThat(List.of(pace.nextWaitMs(), pace.nextWaitMs())).containsOnly(ScanPace.INTERVAL_MS);
        assertThat(pace.isListingEnough()).isFalse();
    }

    @Test
    void aRestingAgentStillRunsACompleteRoundEveryMinute() {
        rest();
        assertThat(pace.notePoll(QUIET, true)).isFalse();
        assertThat(pace.isListingEnough()).isTrue();

        nowMs += ScanPace.COMPLETE_INTERVAL_MS;

        assertThat(pace.isListingEnough()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, 0, true", "false, 7, true", "false, 0, false"})
    void workOrACommitOrSlowerPollsEndTheRestAtOnce(boolean workWaiting, long mark, boolean mayRest) {
        rest();

        assertThat(pace.notePoll(state(workWaiting, mark), mayRest)).isTrue();

        assertThat(pace.isListingEnough()).isFalse();
        assertThat(pace.nextWaitMs()).isEqualTo(ScanPace.INTERVAL_MS);
    }

    @Test
    void aPreparedBranchEndsTheRest() {
        rest();

        pace.noteCompleteRound(1);

        assertThat(pace.nextWaitMs()).isEqualTo(ScanPace.INTERVAL_MS);
    }
}
