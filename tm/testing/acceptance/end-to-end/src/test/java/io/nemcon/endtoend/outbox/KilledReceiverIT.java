package io.nemcon.endtoend.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.kafka.KafkaTarget;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.UserTransaction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker and applications are killed again and again while messages are sent. */
@Tag("release")
class KilledReceiverIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int KILLS = 4;
    private static final int BETWEEN_KILLS = 50;

    @TempDir
    Path folder;

    @AutoClose
    private final Teardown teardown = new Teardown();

    private ServerDatabases databases;
    private TmGroup group;
    private KafkaBroker broker;
    private int incarnations;

    @Test
    void everyCommittedMessageArrivesInOrderAndRepeatsHaveTheIdOfTheFirst() throws Exception {
        databases = teardown.add(ServerDatabases.start(folder, 20, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL));
        for (BankDatabase one : databases.both()) {
            execute(one.plain(), SendingApp.TABLE);
        }
        group = teardown.add(TmGroup.start(folder, 1));
        broker = teardown.add(KafkaBroker.start(folder));

        sendAsThePageDoes(broker.address());

        Random random = new Random(27);
        List<ChildProcess> apps = new ArrayList<>(List.of(startApp(true), startApp(true)));
        for (int i = 0; i < KILLS; i++) {
            long before = committed();
            await().atMost(TIMEOUT).until(() -> committed() > before + BETWEEN_KILLS);
            if (i % 2 == 1) {
                broker.killAndRestart();
            } else {
                apps.remove(random.nextInt(apps.size())).kill();
                apps.add(startApp(true));
            }
        }
        apps.forEach(ChildProcess::kill);
        startApp(false);
        await().atMost(TIMEOUT).until(() -> databases.prepared() == 0 && waiting() == 0);

        Map<String, List<String>> sent = sent();
        Set<String> ids = new HashSet<>();
        Map<String, List<String>> arrived = new LinkedHashMap<>();
        int repeats = 0;
        for (ConsumerRecord<String, String> one : broker.received(SendingApp.TOPIC)) {
            String id = new String(one.headers().lastHeader(KafkaTarget.ID).value(), StandardCharsets.UTF_8);
            if (ids.add(id)) {
                arrived.computeIfAbsent(one.key(), key -> new ArrayList<>()).add(one.value() + " " + id);
            } else {
                repeats++;
            }
        }
        System.out.printf("%d messages arrived, and %d repeats of them%n", ids.size(), repeats);
        assertThat(arrived).isEqualTo(sent);
    }

    /** The code of docs/guides/outbox.md. */
    private void sendAsThePageDoes(String brokers) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(group.endpoints()));
                NemconDataSource orders = databases
                        .login(databases.both().get(1), "page")
                        .named("orders")
                        .dataSource(nemcon)
                        .build()) {
            execute(orders, "CREATE TABLE item_ordered (item INT)");
            UserTransaction tx = nemcon.userTransaction();

            OutboxTarget kafka = KafkaTarget.of(Map.of("bootstrap.servers", brokers));
            OutboxDelivery delivery = OutboxDelivery.start(nemcon, "orders", orders, kafka);

            tx.begin();
            execute(orders, "INSERT INTO item_ordered(item) VALUES (42)");
            nemcon.outbox(orders).send("orders", "customer-7", "{\"item\":42}");
            tx.commit(); // the row and the message, or none

            await().atMost(TIMEOUT).until(() -> delivery.health().delivered() == 1);
            delivery.close();
        }
    }

    private ChildProcess startApp(boolean sends) throws Exception {
        String name = "app-" + ++incarnations;
        SendingApp.Config config = new SendingApp.Config(
                name,
                group.endpoints(),
                databases.login(databases.both().get(0), name),
                databases.login(databases.both().get(1), name),
                broker.address(),
                sends);
        ChildProcess app = teardown.add(ChildProcess.start(
                name, folder, JvmLaunch.SMALL.with("-Dnemcon.log.level=INFO"), SendingApp.class, config));
        app.awaitLine("ready");
        return app;
    }

    private long committed() throws SQLException {
        return ask("SELECT COUNT(*) FROM sent");
    }

    private long waiting() throws SQLException {
        return ask("SELECT COUNT(*) FROM nemcon_messages.nemcon_outbox");
    }

    private long ask(String question) throws SQLException {
        try (Connection connection = databases.both().get(0).plain().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(question)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    private static void execute(DataSource database, String sql) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** By key, in order, what the senders' own rows say. */
    private Map<String, List<String>> sent() throws SQLException {
        Map<String, List<String>> sent = new LinkedHashMap<>();
        try (Connection connection = databases.both().get(0).plain().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT message_key, number, id FROM sent ORDER BY message_key, number")) {
            while (rows.next()) {
                sent.computeIfAbsent(rows.getString(1), key -> new ArrayList<>())
                        .add(rows.getInt(2) + " " + rows.getString(3));
            }
        }
        return sent;
    }
}
