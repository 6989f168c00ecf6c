package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.ScanPace.Step;
import io.nemcon.core.protocol.Answer;
import io.nemcon.node.host.Host;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how often an active agent scans its resource, on a clock that the test advances. */
class ScanPaceTest {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    private long nowMs;
    private final Host host = (Host) Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, none) -> method.getName().equals("nanoTime") ? TimeUnit.MILLISECONDS.toNanos(nowMs) : 0L);

    private static Answer.AgentState agentState(boolean workWaiting, long highestCommittedTxNumber) {
        return new Answer.AgentState(true, true, workWaiting, new Answer.Standing(highestCommittedTxNumber, 0));
    }

    /** Does what an agent does for this long, and returns its scans. */
    private List<Step> scansIn(long durationMs, ScanPace pace) {
        List<Step> scans = new ArrayList<>();
        for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs += pace.nextWaitMs()) {
            Step step = pace.nextStep();
            if (step != Step.NOTHING) {
                scans.add(step);
                pace.recordScan();
            }
            assertThat(pace.nextWaitMs()).isLessThan(AgentHealthTracker.SCAN_AGE_MAX_MS);
        }
        return scans;
    }

    @ParameterizedTest
    @CsvSource({"false, 240", "true, 60"})
    void idleAgentMostlyListsBranchesAndDoesSoRarely(boolean embedded, int scansInAnHour) {
        ScanPace pace = new ScanPace(host, embedded, false);

        assertThat(scansIn(ScanPace.IDLE_AFTER_MS, pace)).hasSize(10).containsOnly(Step.FULL_ROUND);
        scansIn(5 * MINUTE_MS, pace);

        assertThat(scansIn(HOUR_MS, pace))
                .hasSize(scansInAnHour)
                .filteredOn(Step.FULL_ROUND::equals)
                .hasSize(scansInAnHour / ScanPace.SCANS_PER_FULL_ROUND);
    }

    @Test
    void onlyResourceIsScannedOnceIfNothingCanHaveBeenPrepared() {
        ScanPace pace = new ScanPace(host, true, true);

        assertThat(scansIn(24 * HOUR_MS, pace)).containsExactly(Step.FULL_ROUND);
        assertThat(pace.onPollResponse(agentState(false, 0), true)).isFalse();
    }

    @Test
    void onlyResourceIsScannedForLatePreparesAfterPausesThatDouble() {
        ScanPace pace = new ScanPace(host, true, true);
        pace.recordActivity();
        scansIn(HOUR_MS, pace);

        assertThat(scansIn(HOUR_MS, pace)).hasSize(1);
        assertThat(scansIn(2 * HOUR_MS, pace)).hasSize(1);
        assertThat(scansIn(4 * HOUR_MS, pace)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 0, true", "false, 7, true", "false, 0, false"})
    void frequentRoundsResumeWhenPollShowsWorkOrNewCommitOrSecondResource(
            boolean workWaiting, long highestCommittedTxNumber, boolean alone) {
        ScanPace pace = new ScanPace(host, true, true);
        scansIn(HOUR_MS, pace);

        assertThat(pace.onPollResponse(agentState(workWaiting, highestCommittedTxNumber), alone))
                .isTrue();

        assertThat(scansIn(ScanPace.IDLE_AFTER_MS, pace)).hasSize(10).containsOnly(Step.FULL_ROUND);
    }

    @Test
    void onlyFirstFailureAfterLongPauseIsBlamedOnUnusedConnection() {
        ScanPace pace = new ScanPace(host, true, true);
        scansIn(HOUR_MS, pace);

        assertThat(pace.recordFailedScan()).isTrue();
        assertThat(pace.recordFailedScan()).isFalse();
        assertThat(pace.nextStep()).isEqualTo(Step.FULL_ROUND);
    }
}
