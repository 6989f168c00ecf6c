package io.nemcon.agent;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ObstacleHandoverTest {

    private final ObstacleHandover handover = new ObstacleHandover();

    @Test
    void agentStepsDownOnceAMinuteWhileTheObstacleLasts() {
        assertThat(LongStream.range(100, 250).filter(second -> handover.onRound(true, SECONDS.toNanos(second))))
                .containsExactly(160L, 220L);
    }

    @Test
    void roundWithoutObstacleStartsTheMinuteAgain() {
        assertThat(LongStream.range(0, 120).filter(second -> handover.onRound(second != 50, SECONDS.toNanos(second))))
                .containsExactly(111L);
    }
}
