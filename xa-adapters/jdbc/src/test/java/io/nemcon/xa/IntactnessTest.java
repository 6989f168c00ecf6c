package io.nemcon.xa;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntactnessTest {

    @ParameterizedTest
    @CsvSource({"20, 20, 3000", "20, 5000, 3000", "5000, 20, 3000", "1000, 1500, 10000", "9000, 9000, 60000"})
    void checksAreFartherApartOnlyWhileEachOfThemIsSlow(long earlierMs, long lastMs, long pauseMs) {
        assertThat(Intactness.pauseAfter(MILLISECONDS.toNanos(earlierMs), MILLISECONDS.toNanos(lastMs)))
                .isEqualTo(MILLISECONDS.toNanos(pauseMs));
    }
}
