package io.nemcon.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({
        "-5, -5 ms, -5 ms",
        "0, 0 ms, 0 ms",
        "999, 999 ms, 999 ms",
        "1000, 1 s, 1 s",
        "1500, 1500 ms, 1 s",
        "60000, 60 s, 60 s",
        "120000, 2 min, 2 min",
        "150000, 150 s, 2 min",
        "3600000, 60 min, 60 min",
        "86400000, 24 h, 24 h",
        "604800000, 7 d, 7 d",
        "604800001, 604800001 ms, 7 d"
    })
    void aSettingKeepsItsPrecisionAndAMeasuredTimeIsRoundedDown(long ms, String exact, String rounded) {
        assertThat(Durations.exact(ms)).isEqualTo(exact);
        assertThat(Durations.rounded(ms)).isEqualTo(rounded);
    }
}
