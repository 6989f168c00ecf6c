package io.nemcon.xa.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections beside the pool, to databases that may be silent. */
class ConnectingTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://127.0.0.1:%d/x?connectTimeout=0&socketTimeout=0&loginTimeout=0",
                "jdbc:mariadb://127.0.0.1:%d/x?connectTimeout=0&socketTimeout=0"
            })
    @Timeout(120)
    void aServerThatSaysNothingIsNotWaitedForLongerThanAskedWhateverTheUrlSays(String url) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> Connecting.connect(url.formatted(silent.getLocalPort()), new Properties(), 200))
                    .isInstanceOf(SQLTimeoutException.class)
                    .hasMessage("the driver established no connection within 200 ms");
        }
    }

    @Test
    void whatTheDriverSaysIsThrownAsItIs() throws SQLException {
        assertThatThrownBy(() -> Connecting.connect("jdbc:h2:mem:no;IFEXISTS=TRUE", new Properties(), 60_000))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("not found");
        assertThatThrownBy(() -> Connecting.connect("jdbc:nobody:x", new Properties(), 60_000))
                .hasMessageContaining("No suitable driver");
        try (Connection open = Connecting.connect("jdbc:h2:mem:yes", new Properties(), 60_000)) {
            assertThat(open.isValid(0)).isTrue();
        }
    }
}
