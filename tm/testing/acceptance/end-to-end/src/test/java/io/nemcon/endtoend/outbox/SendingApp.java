package io.nemcon.endtoend.outbox;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.kafka.KafkaTarget;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.Map;

/**
 * An application that sends messages with transactions over two databases, and takes part in their delivery. Beside
 * each message it writes a row that says so.
 */
final class SendingApp {

    static final String TOPIC = "sent";
    static final String TABLE =
            "CREATE TABLE sent (id VARCHAR(36) PRIMARY KEY, message_key VARCHAR(100) NOT NULL, number INT NOT NULL)";

    private static final int THREADS = 3;

    /** Pause after each transaction, so that broker and databases get their share of the machine. */
    private static final long PAUSE_MS = 20;

    private static final int MESSAGES = 2;

    /** Every so many transactions one is rolled back. */
    private static final int ROLLBACKS = 5;

    /** @param sends whether it sends messages too, and not only delivers them */
    record Config(String name, String nodes, BankLogin first, BankLogin second, String kafka, boolean sends) {}

    private SendingApp() {}

    public static void main(String[] arguments) {
        ChildMain.run(arguments, Config.class, SendingApp::run);
    }

    private static void run(Config config) throws Exception {
        NemconConfig group = NemconConfig.group(config.nodes())
                .name(config.name())
                .sessionTtl(Duration.ofSeconds(2))
                .decidedBy(DecidedBy.GROUP);
        try (Nemcon nemcon = Nemcon.open(group);
                NemconDataSource orders = config.first().dataSource(nemcon).build();
                NemconDataSource stock = config.second().dataSource(nemcon).build();
                OutboxDelivery delivery = OutboxDelivery.start(
                        nemcon,
                        orders.name().value(),
                        orders,
                        KafkaTarget.of(Map.of("bootstrap.servers", config.kafka())),
                        OutboxSettings.defaults().owner("senders"))) { // Each process has a name of its own.
            for (int i = 0; config.sends() && i < THREADS; i++) {
                String key = config.name() + "-" + i;
                Thread sender = new Thread(() -> sendForEver(nemcon, orders, stock, key), key);
                sender.setDaemon(true);
                sender.start();
            }
            System.out.println("ready");
            System.in.read(); // until it is killed
        }
    }

    private static void sendForEver(Nemcon nemcon, NemconDataSource orders, NemconDataSource stock, String key) {
        for (int number = 0; ; number += MESSAGES) {
            try {
                Thread.sleep(PAUSE_MS);
                send(nemcon, orders, stock, key, number);
            } catch (Exception failed) { // the next transaction may do
                System.err.println(key + ": " + failed);
            }
        }
    }

    private static void send(Nemcon nemcon, NemconDataSource orders, NemconDataSource stock, String key, int number)
            throws Exception {
        UserTransaction tx = nemcon.userTransaction();
        Outbox outbox = nemcon.outbox(orders);
        tx.begin();
        try {
            for (int i = number; i < number + MESSAGES; i++) {
                String id = outbox.send(TOPIC, key, Integer.toString(i));
                note(orders, id, key, i);
                note(stock, id, key, i);
            }
        } catch (Exception failed) {
            tx.rollback();
            throw failed;
        }
        if (number / MESSAGES % ROLLBACKS == 1) {
            tx.rollback();
        } else {
            tx.commit();
        }
    }

    private static void note(NemconDataSource database, String id, String key, int number) throws Exception {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO sent VALUES (?, ?, ?)")) {
            insert.setString(1, id);
            insert.setString(2, key);
            insert.setInt(3, number);
            insert.executeUpdate();
        }
    }
}
