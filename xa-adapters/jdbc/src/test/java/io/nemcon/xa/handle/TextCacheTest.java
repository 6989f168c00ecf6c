package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The memory of prepared SQL. */
class TextCacheTest {

    private final TextCache<SqlText> cache = new TextCache<>(SqlText::of);

    @Test
    void textsThatShareAPlaceAreNotTakenForEachOther() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 2 * TextCache.SLOTS; i++) {
                assertThat(cache.get("select " + i)).isEqualTo(new SqlText("select " + i, true, false));
                assertThat(cache.get("call p" + i)).isEqualTo(new SqlText("call p" + i, false, false));
            }
        }
    }

    @Test
    void aTextIsReadOnceUnlessItIsVeryLong() {
        String veryLong = "select " + "x".repeat(TextCache.LENGTH_MAX);

        assertThat(cache.get("select x")).isSameAs(cache.get("select x"));
        assertThat(cache.get(veryLong)).isNotSameAs(cache.get(veryLong));
    }
}
