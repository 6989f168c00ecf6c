package io.nemcon.endtoend.upgrade;

import static io.nemcon.endtoend.upgrade.SendingApplication.DELIVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The latest release gives an outbox's messages another default owner, and none of them is lost in an upgrade. */
class OutboxOfTwoReleasesIT {

    @TempDir
    private Path folder;

    private final Teardown teardown = new Teardown();
    private PostgresServer database;
    private TmGroup group;

    @BeforeEach
    void start() throws Exception {
        database = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .start());
        try (Connection connection = database.admin().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table received (position serial, text text)");
        }
        group = teardown.add(TmGroup.start(folder, 1));
    }

    @AfterEach
    void stop() {
        teardown.close();
    }

    @Test
    void messagesOfBothReleasesArriveInTheirOrderDuringARollingUpgrade() throws Exception {
        ChildProcess oldSender = start("old-sender", Releases.latestWithTests());
        ChildProcess oldDelivery = start("old-delivery", Releases.latestWithTests());
        tell(oldDelivery, DELIVER, "1");
        awaitReceived("1");

        ChildProcess upgraded = start("upgraded", JvmLaunch.SMALL);
        tell(upgraded, DELIVER, "2");
        tell(oldDelivery, "3");
        awaitReceived("1", "2", "3");

        oldDelivery.kill();
        tell(oldSender, "4");
        tell(upgraded, "5");
        awaitReceived("1", "2", "3", "4", "5");
    }

    private ChildProcess start(String name, JvmLaunch launch) throws IOException {
        String url = database.url(PostgresServer.SUPERUSER, "postgres");
        return teardown.add(ChildProcess.start(name, folder, launch, SendingApplication.class, group.endpoints(), url));
    }

    private static void tell(ChildProcess application, String... lines) throws IOException {
        for (String line : lines) {
            application.tell(line);
            application.awaitLine(SendingApplication.DONE + line);
        }
    }

    /** A killed delivery may not have removed its last message, so that one can arrive again. */
    private void awaitReceived(String... texts) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(firstArrivals()).containsExactly(texts));
    }

    private List<String> firstArrivals() throws SQLException {
        List<String> texts = new ArrayList<>();
        try (Connection connection = database.admin().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("select text from received group by text order by min(position)")) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }
}
