package io.nemcon.agent.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CounterRowsTest {

    private static final long EARLIER_WRITER = 11;
    private static final long LATER_WRITER = 12;

    @Test
    void theStepOfAWriterThatHasLostNothingDoesNotShowUpToWhenAllCommitsAreThere() {
        CounterRows rows = new CounterRows(
                "nemcon_counter",
                7,
                0,
                Map.of(CounterRows.timeKeyOf(EARLIER_WRITER), 1_000L, CounterRows.timeKeyOf(LATER_WRITER), 9_000L));

        assertThat(rows.completeUntilMs(List.of(LATER_WRITER))).isEqualTo(1_000);
        assertThat(rows.completeUntilMs(List.of(EARLIER_WRITER, LATER_WRITER))).isZero();
    }
}
