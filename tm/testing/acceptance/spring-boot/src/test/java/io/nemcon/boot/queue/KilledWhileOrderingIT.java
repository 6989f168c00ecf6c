package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The application is killed again and again while it writes rows and sends messages: each order is in both, once, or in
 * none.
 */
class KilledWhileOrderingIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int KILLS = 2;
    private static final int ORDERS_BEFORE = 25;
    private static final int APART = 1_000_000;

    @TempDir
    Path folder;

    private final List<ChildProcess> applications = new ArrayList<>();
    private final List<Integer> told = new ArrayList<>();
    private PostgresServer server;
    private JdbcTemplate database;
    private EmbeddedActiveMQ broker;
    private String brokerUrl;

    @BeforeEach
    void start() throws Exception {
        server = PostgresServer.builder()
                .setting("max_prepared_transactions", "20")
                .start();
        JdbcTemplate admin = new JdbcTemplate(server.admin());
        admin.execute("CREATE ROLE app LOGIN");
        admin.execute("CREATE DATABASE orders OWNER app");
        database = new JdbcTemplate(server.dataSource("app", "orders"));
        brokerUrl = "tcp://" + FreePorts.address();
        Configuration configuration = new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setPersistenceEnabled(false)
                .addAcceptorConfiguration("tcp", brokerUrl);
        broker = new EmbeddedActiveMQ();
        broker.setConfiguration(configuration);
        broker.start();
    }

    @AfterEach
    void stop() throws Exception {
        applications.forEach(ChildProcess::kill);
        broker.stop();
        server.close();
    }

    private ChildProcess application(Path said, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.profiles.active=queue",
                "--spring.datasource.url=jdbc:postgresql://localhost:" + server.port() + "/orders?user=app",
                "--spring.artemis.mode=native",
                "--spring.artemis.broker-url=" + brokerUrl));
        arguments.addAll(List.of(more));
        ChildProcess started = ChildProcess.start(
                "application", said, JvmLaunch.SMALL.inFolder(folder), OrderingProgram.class.getName(), arguments);
        applications.add(started);
        return started;
    }

    private static List<Integer> ordered(Path said) throws IOException {
        return Files.readAllLines(said).stream()
                .filter(line -> line.matches(OrderingProgram.ORDERED + "\\d+"))
                .map(line -> Integer.valueOf(line.substring(OrderingProgram.ORDERED.length())))
                .toList();
    }

    private List<Integer> messages() throws Exception {
        List<Integer> numbers = new ArrayList<>();
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(brokerUrl);
                Connection connection = factory.createConnection();
                Session session = connection.createSession();
                MessageConsumer consumer = session.createConsumer(session.createQueue(OrderSender.QUEUE))) {
            connection.start();
            for (Message next = consumer.receive(1_000); next != null; next = consumer.receive(1_000)) {
                numbers.add(Integer.valueOf(((TextMessage) next).getText()));
            }
        }
        return numbers;
    }

    private int preparedInDatabase() {
        return database.queryForObject("SELECT count(*) FROM pg_prepared_xacts", Integer.class);
    }

    private int preparedInBroker() {
        return broker.getActiveMQServer()
                .getResourceManager()
                .getPreparedTransactions()
                .size();
    }

    /** Runs it until something is prepared, and then no longer. */
    private void killWhileOrdering(int number, String... more) throws Exception {
        Path said = folder.resolve("application-" + number + ".log");
        ChildProcess application = application(
                said,
                Stream.concat(Stream.of("--first=" + number * APART), Stream.of(more))
                        .toArray(String[]::new));
        await(said.toString())
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !application.isAlive()
                        || ordered(said).size() >= ORDERS_BEFORE && preparedInDatabase() + preparedInBroker() > 0);
        assertThat(application.isAlive()).as(Files.readString(said)).isTrue();
        application.kill();
        told.addAll(ordered(said));
    }

    private void seeThatEachOrderIsInBothOrInNone() throws Exception {
        await().atMost(TIMEOUT).until(() -> preparedInDatabase() == 0 && preparedInBroker() == 0);
        List<Integer> rows = database.queryForList("SELECT number FROM ordered", Integer.class);
        assertThat(rows).containsAll(told);
        assertThat(messages()).containsExactlyInAnyOrderElementsOf(rows);
    }

    @Test
    @Tag("release")
    void eachOrderIsInTheDatabaseAndInTheQueueOrInNeither() throws Exception {
        for (int kill = 1; kill <= KILLS; kill++) {
            killWhileOrdering(kill);
        }

        application(folder.resolve("last.log"));

        seeThatEachOrderIsInBothOrInNone();
    }

    @Test
    void whatAKilledInstanceLeftIsFinishedByAnotherOneOnTheSameMachine() throws Exception {
        Path other = folder.resolve("other.log");
        application(other);
        await().atMost(TIMEOUT).until(() -> Files.readString(other).contains(OrderingProgram.READY));

        killWhileOrdering(1);

        assertThat(folder.resolve("nemcon-data-2")).isDirectory();
        seeThatEachOrderIsInBothOrInNone();
    }

    @Test
    void anApplicationThatMovesToAGroupAfterACrashFinishesWhatItsEmbeddedLedgerLeft() throws Exception {
        moveToAGroupAfterACrash("--nemcon.name=shop");
    }

    @Test
    @Tag("release")
    void theSameHoldsForALedgerInAConfiguredFolder() throws Exception {
        moveToAGroupAfterACrash("--nemcon.folder=named-ledger");
    }

    private void moveToAGroupAfterACrash(String setting) throws Exception {
        for (int kill = 1; preparedInDatabase() == 0; kill++) {
            killWhileOrdering(kill, setting, "--nemcon.decided-by=group");
        }
        // A script at startup needs the locks of the prepared branch.
        Path script = Files.writeString(folder.resolve("data.sql"), "ALTER TABLE ordered ADD note TEXT");

        String address = FreePorts.address();
        List<String> node = List.of("node.listen=" + address, "data.folder=" + folder.resolve("node"));
        try (TmServer group = new TmServer(NodeConfig.read(null, Map.of(), node), "test")) {
            group.start();
            Path said = folder.resolve("moved.log");
            application(
                    said,
                    setting,
                    "--nemcon.group=" + address,
                    "--logging.level.io.nemcon.spring=INFO",
                    "--spring.sql.init.data-locations=file:" + script);

            await().atMost(TIMEOUT).until(() -> Files.readString(said).contains("can be deleted"));
            assertThat(preparedInDatabase() + preparedInBroker()).isZero();
            seeThatEachOrderIsInBothOrInNone();
        }
    }
}
