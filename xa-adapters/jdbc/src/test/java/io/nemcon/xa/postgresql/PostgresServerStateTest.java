package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.decision.ServerState.Standbys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresServerStateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''             | 1 | NONE_SYNCHRONOUS
            a              | 1 | ALL_SYNCHRONOUS
            a              | 2 | SOME_SYNCHRONOUS
            *              | 2 | SOME_SYNCHRONOUS
            a, b           | 1 | SOME_SYNCHRONOUS
            ANY 1 (a, b)   | 2 | SOME_SYNCHRONOUS
            first 2 (a, b) | 2 | ALL_SYNCHRONOUS
            2(a,b)         | 3 | SOME_SYNCHRONOUS
            """)
    void allStandbysAreSynchronousOnlyIfCommitsWaitForAsManyAsAreKnown(String names, int visible, Standbys expected) {
        assertThat(PostgresServerState.standbys(names, visible)).isEqualTo(expected);
    }
}
