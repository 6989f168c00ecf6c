package io.nemcon.agent;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObstacleHandoverTest {

    @Test
    void agentThatIsActiveAgainWorksForAnotherMinute() {
        ObstacleHandover handover = new ObstacleHandover();

        assertThat(handover.onRound(true, 0)).isFalse();
        assertThat(handover.onRound(true, MINUTES.toNanos(1))).isTrue();
        assertThat(handover.onRound(true, MINUTES.toNanos(5))).isFalse();
        assertThat(handover.onRound(true, MINUTES.toNanos(6))).isTrue();
    }
}
