package io.nemcon.xa.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.xa.DatabaseResourceAdapter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reader on shared storage, as in Aurora, has {@code innodb_read_only} set and {@code read_only} off. */
class InnoDbReaderIT {

    @Test
    void serverWithInnoDbReadOnlyIsNoPrimary(@TempDir Path folder) throws Exception {
        try (InnoDbServer writer = InnoDbServer.startMariaDb(folder, "writer", List.of())) {
            writer.execute("create database orders");
            assertThat(isReadOnly(writer)).isFalse();
            writer.process().stop();
        }
        List<String> options = List.of("--datadir=" + folder.resolve("writer-data"), "--innodb-read-only");

        try (InnoDbServer reader = InnoDbServer.startMariaDb(folder, "reader", options)) {
            ResourceAddress address =
                    new ResourceAddress(new ResourceName("orders"), reader.url("orders"), "root", "", Map.of());

            assertThat(isReadOnly(reader)).isTrue();
            assertThatThrownBy(() -> new DatabaseResourceAdapter().open(address))
                    .hasStackTraceContaining("innodb_read_only");
        }
    }

    private static boolean isReadOnly(InnoDbServer server) throws SQLException {
        try (Connection connection = DriverManager.getConnection(server.url("orders"), "root", "")) {
            return DatabaseResourceAdapter.isReadOnlyServer(connection);
        }
    }
}
