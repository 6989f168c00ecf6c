package io.nemcon.core.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private final Backoff backoff = new Backoff(new Random(1)::nextLong, 20, 500);

    @Test
    void pausesDoubleUpToTheLongest() {
        long[] full = {20, 40, 80, 160, 320, 500, 500};
        for (long ms : full) {
            assertThat(backoff.nextMillis()).isBetween(ms / 2, ms);
        }
    }

    @Test
    void itStartsAnewAfterAReset() {
        for (int i = 0; i < 10; i++) {
            backoff.nextMillis();
        }

        backoff.reset();

        assertThat(backoff.nextMillis()).isBetween(10L, 20L);
    }

    @Test
    void afterARefusalThePauseIsTheLongest() {
        assertThat(backoff.longestMillis()).isBetween(250L, 500L);
        assertThat(backoff.nextMillis()).isBetween(250L, 500L);
    }

    @Test
    void noPauseIsZero() {
        assertThat(new Backoff(() -> 0, 1, 1).nextMillis()).isEqualTo(1);
    }

    @Test
    void jitterKeepsManyClientsApart() {
        Set<Long> pauses = new HashSet<>();
        for (int i = 0; i < 50; i++) {
            pauses.add(backoff.longestMillis());
        }

        assertThat(pauses.size()).isGreaterThan(40);
    }
}
