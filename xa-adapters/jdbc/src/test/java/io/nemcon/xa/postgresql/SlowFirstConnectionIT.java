package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A serverless database answers its first connection only when it has woken up. */
class SlowFirstConnectionIT {

    @Test
    void theFirstConnectionMayTakeAsLongAsThePoolAllows() throws Exception {
        CompletableFuture<Void> awake = new CompletableFuture<>();
        try (PostgresServer server = PostgresServer.builder().start();
                FaultProxy proxy = FaultProxy.start(server.port());
                Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
            AtomicInteger connections = new AtomicInteger();
            proxy.observe(() -> {
                if (connections.incrementAndGet() > 1) {
                    awake.complete(null); // The first attempt has timed out.
                }
                return (toClient, data) -> awake.join();
            });

            try (NemconDataSource database = NemconDataSource.builder(nemcon, "sleeper")
                            .url("jdbc:postgresql://127.0.0.1:" + proxy.port() + "/postgres")
                            .user(PostgresServer.SUPERUSER)
                            .connectionTimeout(Duration.ofMinutes(1))
                            .build();
                    Connection connection = database.getConnection()) {
                assertThat(connection.isValid(30)).isTrue();
            }
        }
    }
}
