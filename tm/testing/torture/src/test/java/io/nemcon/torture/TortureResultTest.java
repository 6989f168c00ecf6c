package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.torture.check.Anomaly;
import io.nemcon.torture.plan.PlannedFaultKind;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Each thing that must not be left is planted by hand: a verdict that can't be bad is none. */
class TortureResultTest {

    private static final Map<String, List<String>> NOTHING_PREPARED = Map.of("bank-a", List.of(), "bank-b", List.of());
    private static final Aftermath NOTHING = new Aftermath(List.of(), NOTHING_PREPARED, 0, 0, 0, List.of());

    private static TortureResult result(
            long committed, List<Anomaly> anomalies, Aftermath aftermath, List<String> failures) {
        return new TortureResult(
                1,
                60,
                committed,
                2,
                3,
                4,
                Map.of(PlannedFaultKind.NODE_KILL, 4),
                LocalTime.NOON,
                anomalies,
                List.of(),
                aftermath,
                failures,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    private static boolean isOk(Aftermath aftermath) {
        return result(1, List.of(), aftermath, List.of()).ok();
    }

    @Test
    void runWithoutLeftoversPassesEvenIfDatabaseHadHiddenBranches() {
        assertThat(isOk(NOTHING)).isTrue();
        assertThat(isOk(new Aftermath(List.of(), NOTHING_PREPARED, 2, 0, 0, List.of())))
                .isTrue();
    }

    @Test
    void runFailsIfBranchIsStillPrepared() {
        assertThat(isOk(new Aftermath(List.of(), Map.of("bank-a", List.of("nemcon:1")), 0, 0, 0, List.of())))
                .isFalse();
    }

    @Test
    void runFailsIfDecidedTransactionIsUnfinished() {
        assertThat(isOk(new Aftermath(List.of(), NOTHING_PREPARED, 0, 1, 0, List.of())))
                .isFalse();
    }

    @Test
    void runFailsIfIncidentIsOpen() {
        assertThat(isOk(new Aftermath(List.of(), NOTHING_PREPARED, 0, 0, 1, List.of())))
                .isFalse();
    }

    @Test
    void runFailsIfLockIsStillHeld() {
        assertThat(isOk(new Aftermath(List.of(), NOTHING_PREPARED, 0, 0, 0, List.of("list-1"))))
                .isFalse();
    }

    @Test
    void runFailsIfAppCommitsNothingAfterFaultsEnd() {
        assertThat(isOk(new Aftermath(List.of("app-1"), NOTHING_PREPARED, 0, 0, 0, List.of())))
                .isFalse();
    }

    @Test
    void runFailsOnAnomalyFailedFaultInjectionOrZeroCommits() {
        Anomaly torn = new Anomaly(Anomaly.Kind.TORN, "half of it");

        assertThat(result(1, List.of(torn), NOTHING, List.of()).ok()).isFalse();
        assertThat(result(1, List.of(), NOTHING, List.of("no such node")).ok()).isFalse();
        assertThat(result(0, List.of(), NOTHING, List.of()).ok()).isFalse();
    }
}
