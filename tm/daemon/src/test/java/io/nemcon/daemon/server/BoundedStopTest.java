package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class BoundedStopTest {

    @Test
    void aCloseThatEndsIsWaitedFor() {
        assertThat(BoundedStop.run(() -> {}, BoundedStop.TIMEOUT)).isTrue();
    }

    @Test
    void aCloseThatHangsIsGivenUp() {
        Semaphore never = new Semaphore(0);

        assertThat(BoundedStop.run(never::acquireUninterruptibly, Duration.ofMillis(10)))
                .isFalse();

        never.release();
    }
}
