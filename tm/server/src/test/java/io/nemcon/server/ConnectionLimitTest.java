package io.nemcon.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's limit of connections, and the process's limit of open files. */
class ConnectionLimitTest {

    @ParameterizedTest
    @CsvSource({"65536, 10000", "13524, 10000", "13523, 9999", "4096, 2457", "1024, 409", "9223372036854775807, 10000"})
    void connectionsAndHandshakesLeaveDescriptorsForTheLog(long files, int connections) {
        assertThat(ConnectionLimit.within(10_000, files)).isEqualTo(connections);
    }
}
