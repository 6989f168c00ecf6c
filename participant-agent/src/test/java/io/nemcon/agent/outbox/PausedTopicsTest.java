package io.nemcon.agent.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PausedTopicsTest {

    private static final String TOPIC = "orders";

    private final PausedTopics paused = new PausedTopics();

    @Test
    void refusedMessagesAreTriedAgainAfterGrowingPauses() {
        paused.refused(TOPIC, 0);
        assertThat(paused.retries(TOPIC, 499)).isFalse();
        assertThat(paused.retries(TOPIC, 500)).isTrue();

        paused.refused(TOPIC, 500);
        assertThat(paused.retries(TOPIC, 1_499)).isFalse();
        assertThat(paused.retries(TOPIC, 1_500)).isTrue();

        paused.accepted(TOPIC);
        assertThat(paused.all(1_500)).isEmpty();
        assertThat(paused.lengthMs(TOPIC)).isZero();
    }

    @Test
    void newMessagesPauseBrieflyAndTheirFailuresDoNotPutOffRetries() {
        paused.refused(TOPIC, 0);
        paused.refused(TOPIC, 500);
        assertThat(paused.sends(TOPIC, 999)).isFalse();
        assertThat(paused.sends(TOPIC, 1_000)).isTrue();

        paused.refused(TOPIC, 1_000);
        assertThat(paused.retries(TOPIC, 1_500)).isTrue();
    }

    @Test
    void aTopicWhoseRefusedMessagesWereDroppedIsForgotten() {
        paused.refused(TOPIC, 0);

        assertThat(paused.all(60_000)).containsExactly(TOPIC);
        assertThat(paused.all(600_000)).isEmpty();
    }
}
