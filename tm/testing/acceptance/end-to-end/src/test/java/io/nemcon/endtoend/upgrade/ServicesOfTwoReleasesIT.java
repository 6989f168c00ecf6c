package io.nemcon.endtoend.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Callers and services of the latest release work with those of this one, in both directions. */
class ServicesOfTwoReleasesIT {

    @TempDir
    private Path folder;

    private final Teardown teardown = new Teardown();
    private final HttpClient http = HttpClient.newHttpClient();
    private PostgresServer database;
    private TmGroup group;

    @AfterEach
    void stop() {
        teardown.close();
    }

    @Test
    void transactionsSpanThisReleaseAndTheLatestOne() throws Exception {
        database = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .start());
        group = teardown.add(TmGroup.start(folder, 1));
        int older = start("older", Releases.latestWithTests());
        int newer = start("newer", JvmLaunch.SMALL);

        assertThat(run(newer + "/" + older + "/?rollback")).isEqualTo(204);
        assertThat(run(older + "/" + newer + "/?rollback")).isEqualTo(204);
        assertThat(run(newer + "/" + older + "/" + newer + "/?commit")).isEqualTo(204);
        assertThat(served()).as("right after the commit of this release").containsExactly("newer", "newer", "older");

        assertThat(run(older + "/" + newer + "/" + older + "/?commit")).isEqualTo(204);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(served()).containsExactly("newer", "newer", "newer", "older", "older", "older"));
    }

    private int start(String name, JvmLaunch launch) throws IOException, SQLException {
        execute("postgres", "create database " + name);
        execute(name, "create table served (name text)");
        int port = FreePorts.port();
        String url = database.url(PostgresServer.SUPERUSER, name);
        teardown.add(ChildProcess.start(
                        name,
                        folder,
                        launch,
                        CountingService.class,
                        name,
                        group.endpoints(),
                        url,
                        String.valueOf(port)))
                .awaitLine(CountingService.READY);
        return port;
    }

    private int run(String ports) throws IOException, InterruptedException {
        return CountingService.post(http, "http://127.0.0.1:" + ports);
    }

    private void execute(String name, String sql) throws SQLException {
        try (Connection connection = connect(name);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<String> served() throws SQLException {
        List<String> names = new ArrayList<>();
        for (String service : List.of("newer", "older")) {
            try (Connection connection = connect(service);
                    Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("select name from served")) {
                while (rows.next()) {
                    names.add(rows.getString(1));
                }
            }
        }
        return names;
    }

    private Connection connect(String name) throws SQLException {
        return database.dataSource(PostgresServer.SUPERUSER, name).getConnection();
    }
}
