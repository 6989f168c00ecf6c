package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The memory of prepared SQL. */
class PreparedTextsTest {

    @Test
    void textsThatShareAPlaceAreNotTakenForEachOther() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 2 * PreparedTexts.PLACES; i++) {
                assertThat(PreparedTexts.of("select " + i)).isEqualTo(new SqlText("select " + i, true, false));
                assertThat(PreparedTexts.of("call p" + i)).isEqualTo(new SqlText("call p" + i, false, false));
            }
        }
    }

    @Test
    void aTextIsReadOnceUnlessItIsVeryLong() {
        String veryLong = "select " + "x".repeat(PreparedTexts.LENGTH_MAX);

        assertThat(PreparedTexts.of("select x")).isSameAs(PreparedTexts.of("select x"));
        assertThat(PreparedTexts.of(veryLong)).isNotSameAs(PreparedTexts.of(veryLong));
    }
}
