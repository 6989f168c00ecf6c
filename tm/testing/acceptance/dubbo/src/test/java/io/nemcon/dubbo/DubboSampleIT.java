package io.nemcon.dubbo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.example.consumer.Consumer;
import com.example.provider.Provider;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the consumer and the providers of {@code samples/dubbo} as processes, with a node and a PostgreSQL server for
 * each side. Only addresses, timeouts, load balancing and the log's file differ from the sample's properties.
 */
@Tag("release")
class DubboSampleIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    /** A killed provider stays in the registry for this long. */
    private static final Duration REGISTRY_SESSION = Duration.ofSeconds(20);

    private static final int OPENING_BALANCE = 100_000;
    private static final int CONNECTIONS = 20;
    private static final String TRANSFERRED = "transferred through the provider on port ";

    private final Teardown teardown = new Teardown();
    private final HttpClient http = HttpClient.newHttpClient();
    /** By the port that each listens on. */
    private final Map<Integer, ChildProcess> applications = new HashMap<>();
    /** The amounts of the transfers that the consumer has reported as done. */
    private final List<Integer> committed = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private String zooKeeperAddress;
    private TmGroup group;
    private CuratorFramework registry;
    private ServerDatabases databases;
    private BankServer checking;
    private BankServer savings;
    private int consumer;

    @BeforeEach
    void startNodeAndDatabases() throws Exception {
        assumeTrue(hasIpv6Loopback(), "this machine has no address ::1, and Dubbo does not stay on 127.0.0.1");
        zooKeeperAddress = FreePorts.address();
        group = teardown.add(TmGroup.start(
                folder, GroupLaunch.of(1).withSettings(node -> Map.of("zookeeper.listen", zooKeeperAddress))));
        databases = teardown.add(
                ServerDatabases.start(folder, CONNECTIONS, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL));
        checking = databases.servers().get(0);
        savings = databases.servers().get(1);
        registry = teardown.add(CuratorFrameworkFactory.newClient(zooKeeperAddress, new RetryNTimes(10, 500)));
        registry.start();
    }

    @AfterEach
    void stopEverything() {
        teardown.close();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void transfersCommitInBothDatabasesOrInNeitherWhenAProviderIsKilled() throws Exception {
        int first = awaitStarted(startProvider());
        consumer = awaitStarted(startConsumer());
        PlainSql.execute(checking.admin(), "UPDATE account SET balance = " + OPENING_BALANCE);
        assertThat(commitTransfer(30)).isEqualTo(first);
        for (int port : applications.keySet()) {
            assertThat(Files.readString(log(port)))
                    .contains("refuses risks", "no risks found")
                    .doesNotContainPattern("(WARN|ERROR) .* (io\\.nemcon|i\\.n(emcon)?)\\.");
        }

        // The consumer fails after the provider has done its work.
        assertThat(answerTo(transfer(OPENING_BALANCE))).startsWith("rolled back: the checking account");
        assertBothDatabasesHaveTheCommittedTransfers();

        // The consumer is running already, so it has to learn of this provider from a watch.
        int second = awaitStarted(startProvider());
        await("both providers are registered")
                .untilAsserted(() -> assertThat(registeredPorts()).containsExactlyInAnyOrder(first, second));
        await("the consumer calls the second provider").until(() -> commitTransfer(1) == second);

        int survivor = killProviderDuringTransfer(20) == first ? second : first;
        assertBothDatabasesHaveTheCommittedTransfers();
        assertThat(commitTransfer(10)).isEqualTo(survivor);

        await("the session of the killed provider expires")
                .untilAsserted(() -> assertThat(registeredPorts()).containsExactly(survivor));
        assertThat(commitTransfer(5)).isEqualTo(survivor);
    }

    /** Checks that the transfer commits in both databases, and returns the port of the provider that took part. */
    private int commitTransfer(int amount) throws Exception {
        String answer = answerTo(transfer(amount));
        assertThat(answer).startsWith(TRANSFERRED);
        committed.add(amount);
        assertBothDatabasesHaveTheCommittedTransfers();
        return Integer.parseInt(answer.substring(TRANSFERRED.length()));
    }

    /**
     * Stops a provider between its two statements with a row lock, and kills it there. By then both sides have inserted
     * a row. Returns the provider's port.
     */
    private int killProviderDuringTransfer(int amount) throws Exception {
        String blocked = "SELECT application_name FROM pg_stat_activity"
                + " WHERE wait_event_type = 'Lock' AND query LIKE 'UPDATE account%'";
        try (Connection holder = savings.admin().getConnection();
                Statement statement = holder.createStatement()) {
            holder.setAutoCommit(false);
            statement.execute("SELECT * FROM account FOR UPDATE");
            CompletableFuture<HttpResponse<String>> transfer = transfer(amount);
            int provider = Integer.parseInt(await("a provider waits for the row lock")
                    .until(() -> PlainSql.texts(savings.admin(), blocked), names -> !names.isEmpty())
                    .get(0));

            applications.remove(provider).kill();

            holder.rollback();
            assertThat(answerTo(transfer)).startsWith("rolled back: ").contains("deposit", "]:" + provider);
            return provider;
        }
    }

    /** Waits until no transaction is open or prepared, so that what is read afterwards is final. */
    private void assertBothDatabasesHaveTheCommittedTransfers() throws SQLException {
        await("every transaction has ended")
                .until(() -> writers(checking) + writers(savings) == 0 && databases.prepared() == 0);
        int sum = committed.stream().mapToInt(Integer::intValue).sum();
        assertThat(numbers(checking, "SELECT amount FROM transfer")).containsExactlyInAnyOrderElementsOf(committed);
        assertThat(numbers(savings, "SELECT amount FROM deposit")).containsExactlyInAnyOrderElementsOf(committed);
        assertThat(numbers(checking, "SELECT balance FROM account")).containsExactly(OPENING_BALANCE - sum);
        assertThat(numbers(savings, "SELECT balance FROM account")).containsExactly(sum);
    }

    /** Counts the open and the prepared transactions that have changed the sample's tables. */
    private static int writers(BankServer server) throws SQLException {
        return PlainSql.number(
                server.admin(),
                "SELECT count(*) FROM pg_locks JOIN pg_class ON pg_class.oid = relation"
                        + " WHERE mode = 'RowExclusiveLock' AND relname IN ('account', 'transfer', 'deposit')");
    }

    private static List<Integer> numbers(BankServer server, String query) throws SQLException {
        return PlainSql.texts(server.admin(), query).stream()
                .map(Integer::valueOf)
                .toList();
    }

    /** Dubbo names an instance's node after its address. */
    private List<Integer> registeredPorts() throws Exception {
        return registry.getChildren().forPath("/services/savings").stream()
                .map(address -> Integer.valueOf(address.replace("[::1]:", "")))
                .toList();
    }

    private int startProvider() throws IOException {
        return start(Provider.class, savings, "dubbo.protocol.port");
    }

    private int startConsumer() throws IOException {
        return start(Consumer.class, checking, "server.port");
    }

    /** Returns the application's port, which is also its name in PostgreSQL. */
    private int start(Class<?> main, BankServer database, String portProperty) throws IOException {
        int port = FreePorts.find(1).get(0);
        applications.put(
                port,
                teardown.add(ChildProcess.start(
                        main.getSimpleName() + "-" + port,
                        folder,
                        JvmLaunch.SMALL.with("-Djava.io.tmpdir=" + folder),
                        main,
                        "--" + portProperty + "=" + port,
                        "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + database.port()
                                + "/postgres?ApplicationName=" + port,
                        "--nemcon.group=" + group.endpoints(),
                        "--dubbo.registry.address=zookeeper://" + zooKeeperAddress,
                        "--dubbo.registry.session=" + REGISTRY_SESSION.toMillis(),
                        "--dubbo.consumer.timeout=" + TIMEOUT.toMillis(),
                        "--dubbo.consumer.loadbalance=roundrobin",
                        "--dubbo.provider.warmup=0",
                        "--logging.file.name=" + log(port))));
        applications.get(port).ignoreOutput();
        return port;
    }

    private Path log(int port) {
        return folder.resolve("spring-" + port + ".log");
    }

    private int awaitStarted(int port) throws IOException {
        await("the application on port " + port + " has started")
                .until(() -> Files.exists(log(port))
                        && Files.readString(log(port)).matches("(?s).*Started (Provider|Consumer) in .*"));
        assertThat(Files.readAllLines(log(port)))
                .as("the log of a normal start")
                .noneMatch(line -> line.contains(NullPointerException.class.getName()));
        return port;
    }

    private ConditionFactory await(String condition) {
        return Awaitility.await(condition + " (the logs are in " + folder + ")")
                .atMost(TIMEOUT)
                .pollInSameThread()
                .failFast(() -> assertThat(applications.values())
                        .allSatisfy(process -> assertThat(process.isAlive())
                                .as(process::obituary)
                                .isTrue()));
    }

    private CompletableFuture<HttpResponse<String>> transfer(int amount) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + consumer + "/transfers?amount=" + amount))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    }

    private static String answerTo(CompletableFuture<HttpResponse<String>> request) throws Exception {
        return request.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).body().strip();
    }

    private static boolean hasIpv6Loopback() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
            return socket.isBound();
        } catch (IOException noSuchAddress) {
            return false;
        }
    }
}
