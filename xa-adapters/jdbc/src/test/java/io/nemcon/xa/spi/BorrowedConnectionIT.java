package io.nemcon.xa.spi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.fixtures.proxy.ByteFaults;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Aborts connections of MariaDB's driver, whose own abort waits for the call that it is meant to end. */
class BorrowedConnectionIT {

    private static final Duration WAIT_MAX = Duration.ofSeconds(20);
    private static final String STATEMENT = "select 'unanswered'";

    @ParameterizedTest
    @ValueSource(strings = {"", "&useCompression=true", "&socketFactory=io.nemcon.xa.socket.OverlappingSockets"})
    void abortEndsAStatementAlthoughTheNetworkDropsAllTraffic(String options) throws Exception {
        try (HikariDataSource pool = new HikariDataSource();
                FaultProxy network = FaultProxy.start(TestMariaDb.port())) {
            CompletableFuture<Boolean> sent = new CompletableFuture<>();
            network.observe(() -> (toClient, data) -> {
                if (new String(data, ISO_8859_1).contains(STATEMENT)) {
                    sent.complete(true);
                }
            });
            pool.setJdbcUrl(TestMariaDb.url("", network.port()) + options);
            pool.setMaximumPoolSize(1);
            BorrowedConnection borrowed = new BorrowedConnection(pool, pool.getConnection());
            network.toServer().mode(ByteFaults.Mode.VANISH);
            network.toClient().mode(ByteFaults.Mode.VANISH);
            FutureTask<Boolean> statement = new FutureTask<>(
                    () -> borrowed.connection().createStatement().execute(STATEMENT));
            new Thread(statement, "application").start();
            assertThat(sent).succeedsWithin(WAIT_MAX);

            borrowed.abort();
            borrowed.discard();

            assertThat(statement)
                    .failsWithin(WAIT_MAX)
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(SQLException.class);
        }
    }
}
