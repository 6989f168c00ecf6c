package io.nemcon.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CountsTest {

    @Test
    void countsAreParsedFromTheirOutputLineAndOtherLinesAreIgnored() {
        Counts counts = Counts.NONE
                .plus(ObservedOutcome.COMMITTED)
                .plus(ObservedOutcome.COMMITTED)
                .plus(ObservedOutcome.ROLLED_BACK)
                .plus(ObservedOutcome.UNKNOWN);

        assertThat(Counts.parse(counts.line())).isEqualTo(new Counts(2, 1, 1));
        assertThat(Counts.parse(CountedProcess.READY)).isNull();
    }
}
