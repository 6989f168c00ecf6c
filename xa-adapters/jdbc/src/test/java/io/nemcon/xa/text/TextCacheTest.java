package io.nemcon.xa.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The memory of prepared SQL. */
class TextCacheTest {

    private final TextCache cache = new TextCache();

    @Test
    void textsThatShareASlotAreKeptApart() {
        for (int i = 0; i < 4 * TextCache.SLOTS; i++) {
            SqlDialect dialect = i % 3 == 0 ? SqlDialect.MYSQL : SqlDialect.POSTGRESQL;
            String sql = "select 1 # " + i % (2 * TextCache.SLOTS);

            assertThat(cache.get(sql, dialect).sql()).isEqualTo(sql);
            assertThat(cache.get(sql, dialect).tokens().size()).isEqualTo(dialect == SqlDialect.MYSQL ? 2 : 4);
        }
    }

    @Test
    void aTextIsReadOnceUnlessItIsVeryLong() {
        String veryLong = "select " + "x".repeat(TextCache.LENGTH_MAX);

        assertThat(cache.get("select 1", SqlDialect.H2)).isSameAs(cache.get("select 1", SqlDialect.H2));
        assertThat(cache.get(veryLong, SqlDialect.H2)).isNotSameAs(cache.get(veryLong, SqlDialect.H2));
    }
}
