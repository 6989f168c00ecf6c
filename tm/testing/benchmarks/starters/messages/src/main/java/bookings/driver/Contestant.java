package bookings.driver;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The application on one starter, in a process of its own, with a database and two queues of its own. */
final class Contestant implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** In the warm-up, one of so many messages fails once, after its update and its send. */
    private static final int FAILURE_INTERVAL = 100;

    final String name;
    private final Servers servers;
    private final JdbcTemplate database;
    private final Queue in;
    private final Queue out;
    private final Path log;
    private final Process process;
    private final PrintStream commands;
    private final BufferedReader replies;
    private boolean seenPrepared;

    Contestant(String name, Path starters, Servers servers, Path folder) throws Exception {
        this.name = name;
        this.servers = servers;
        new JdbcTemplate(servers.postgres.admin()).execute("CREATE DATABASE " + name);
        String url = servers.postgres.url("postgres", name);
        database = new JdbcTemplate(new SingleConnectionDataSource(url, true));
        database.execute("CREATE TABLE account(id INT PRIMARY KEY, balance INT NOT NULL)");
        in = servers.createQueue(name + ".in");
        out = servers.createQueue(name + ".out");
        log = Files.createDirectories(folder).resolve("application.log");
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx400m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1", // the second compiler would compete for the cores for minutes
                        "-cp",
                        starters.resolve("messages/target/classes")
                                + File.pathSeparator
                                + Files.readString(starters.resolve(name + "/target/messages.path")),
                        "-Dlogging.level.root=WARN",
                        "-Dlogging.threshold.console=OFF",
                        "-Dlogging.file.name=" + log,
                        "bookings.application.BookingApplication",
                        "--bookings.settings=" + starters.resolve("messages/" + name + ".properties"),
                        "--spring.application.name=" + name,
                        "--spring.datasource.url=" + url,
                        "--spring.datasource.username=postgres",
                        "--bookings.broker=" + servers.brokerUrl)
                .directory(folder.toFile())
                .redirectError(folder.resolve("errors.log").toFile())
                .start();
        commands = new PrintStream(process.getOutputStream(), true);
        replies = process.inputReader();
    }

    /** Also shows that the database takes part in the protocol, and that a rollback covers the update and the send. */
    void warmUp(int messages, int threads) throws Exception {
        round(messages, threads, true);
        int decisions = database.queryForObject(
                "SELECT coalesce(max(n_tup_ins), 0) FROM pg_stat_user_tables WHERE relname LIKE '%decision%'",
                int.class);
        require(seenPrepared || decisions > 0, "PostgreSQL has neither prepared nor been the last resource");
    }

    /** Returns messages per second, without the first and the last tenth, in which threads begin and end. */
    double measure(int messages, int threads) throws Exception {
        return round(messages, threads, false);
    }

    private double round(int messages, int threads, boolean warmUp) throws Exception {
        database.execute("TRUNCATE account; INSERT INTO account SELECT id, 0 FROM generate_series(1, " + messages
                + ") id; ANALYZE account");
        in.pause(); // or the first consumer would prefetch all messages
        fill(messages, warmUp);
        long preparesBefore = servers.brokerPrepares.get();
        tell(String.valueOf(threads));
        await(() -> in.getConsumerCount() == threads);
        in.resume();
        await(() -> out.getMessageCount() >= messages / 10);
        long startNanos = System.nanoTime();
        long startCount = out.getMessageCount();
        await(() -> {
            seenPrepared = seenPrepared || (warmUp && prepared() > 0);
            return out.getMessageCount() >= messages - messages / 10;
        });
        double rate = (out.getMessageCount() - startCount) * 1e9 / (System.nanoTime() - startNanos);
        await(() -> out.getMessageCount() >= messages && in.getMessageCount() == 0);
        tell("stop");
        require(servers.brokerPrepares.get() - preparesBefore >= messages, "the broker prepared too few branches");
        verify(messages);
        return rate;
    }

    private void fill(int messages, boolean withFailures) {
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(servers.brokerUrl);
                JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            for (int account = 1; account <= messages; account++) {
                context.createProducer()
                        .setProperty("failsOnce", withFailures && account % FAILURE_INTERVAL == 0)
                        .send(context.createQueue(name + ".in"), String.valueOf(account));
            }
            context.commit();
        }
    }

    private void verify(int messages) throws JMSException, InterruptedException {
        await(() -> prepared() == 0);
        int booked = database.queryForObject("SELECT count(*) FROM account WHERE balance = 1", int.class);
        require(booked == messages, booked + " of " + messages + " accounts were booked exactly once");
        require(out.getMessageCount() == messages, out.getMessageCount() + " confirmations for " + messages);
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(servers.brokerUrl);
                JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED);
                JMSConsumer consumer = context.createConsumer(context.createQueue(name + ".out"))) {
            Set<String> confirmed = new HashSet<>();
            while (confirmed.size() < messages) {
                Message message = consumer.receive(TIMEOUT.toMillis());
                require(message.getJMSDeliveryMode() == DeliveryMode.PERSISTENT, "a confirmation is not persistent");
                require(confirmed.add(message.getBody(String.class)), "a booking was confirmed twice");
            }
            context.commit();
        }
        await(() -> out.getMessageCount() == 0);
    }

    private int prepared() {
        return database.queryForObject("SELECT count(*) FROM pg_prepared_xacts", int.class);
    }

    private void tell(String command) throws IOException {
        commands.println(command);
        for (String line = ""; !line.equals("done"); ) {
            line = replies.readLine();
            require(line != null, "the application has ended");
        }
    }

    private void await(BooleanSupplier condition) throws InterruptedException {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            require(System.nanoTime() - startNanos < TIMEOUT.toNanos(), "the round did not finish");
            Thread.sleep(5);
        }
    }

    private void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalStateException(name + ": " + otherwise + "; its log is " + log);
        }
    }

    @Override
    public void close() throws InterruptedException {
        commands.close();
        if (!process.waitFor(10, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}
