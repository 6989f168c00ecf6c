package io.nemcon.springcalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.services.CalledServices;
import io.nemcon.services.spring.PropagatingRequests;
import jakarta.transaction.RollbackException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.client.RestClient;

/** Two instances of a service take locks for the transactions of their callers, with three nodes and PostgreSQL. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JoinedLockIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private static Path folder;

    private static Teardown teardown;
    private static TmGroup group;
    private static BankServer postgres;
    private static Nemcon caller;
    private static RestClient http;
    private static String first;
    private static String second;
    private static ChildProcess firstProcess;

    private final ExecutorService threads = Executors.newFixedThreadPool(4);
    private final LockingTransaction tx = caller.userTransaction();

    @BeforeAll
    static void start() throws Exception {
        teardown = new Teardown();
        group = teardown.add(TmGroup.start(folder, 3));
        postgres = teardown.add(DatabaseKind.POSTGRESQL.start("tickets", folder, 30));
        new JdbcTemplate(postgres.bank().plain()).execute("CREATE TABLE ticket (concert INT, number INT)");
        firstProcess = service("first");
        second = port(service("second"));
        first = port(firstProcess);
        caller = teardown.add(
                Nemcon.open(NemconConfig.group(group.endpoints()).name("caller").transactionTimeout(TIMEOUT)));
        http = RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory())
                .requestInterceptor(new PropagatingRequests(CalledServices.named(caller, "127.0.0.1")))
                .build();
    }

    private static ChildProcess service(String name) throws IOException {
        BankLogin login = postgres.login(name);
        return teardown.add(ChildProcess.start(
                name,
                folder,
                JvmLaunch.SMALL,
                LockingService.class,
                "nemcon.name=" + name,
                "nemcon.group=" + group.endpoints(),
                "nemcon.datasource.tickets.url=" + login.url(),
                "nemcon.datasource.tickets.username=" + login.user(),
                "nemcon.datasource.tickets.password=" + login.password(),
                "nemcon.datasource.tickets.hikari.maximum-pool-size=4"));
    }

    private static String port(ChildProcess service) throws IOException {
        String port = service.awaitRestOfLine(LockingService.READY);
        service.ignoreOutput();
        return port;
    }

    @AfterAll
    static void stop() {
        teardown.close();
    }

    @AfterEach
    void leaveNothingBehind() throws Exception {
        threads.shutdownNow();
        if (caller.transactionManager().getTransaction() != null) {
            tx.rollback();
        }
    }

    private static int issue(String port, int concert) {
        return Integer.parseInt(http.post()
                .uri("http://127.0.0.1:" + port + "/tickets/" + concert)
                .retrieve()
                .body(String.class));
    }

    private int buy(String port, int concert) throws Exception {
        tx.begin();
        int number = issue(port, concert);
        tx.commit();
        return number;
    }

    private Future<Integer> waitingBuyer(String port, int concert) {
        Future<Integer> number = threads.submit(() -> buy(port, concert));
        LockQuery.Awaited query = new LockQuery.Awaited("concert:" + concert, "", 1);
        await().atMost(TIMEOUT)
                .until(() -> !((LockAnswer.Locks)
                                caller.agentPort().query(query).join())
                        .locks()
                        .isEmpty());
        return number;
    }

    @Test
    void eachHolderReadsWhatTheOneBeforeHasCommitted() throws Exception {
        List<Callable<Integer>> buyers = IntStream.range(0, 40)
                .<Callable<Integer>>mapToObj(i -> () -> buy(i % 2 == 0 ? first : second, 1))
                .toList();
        List<Integer> numbers = new ArrayList<>();
        for (Future<Integer> bought : threads.invokeAll(buyers)) {
            numbers.add(bought.get());
        }

        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, 40).boxed().toList());
    }

    @Test
    void aSecondCallHasTheLockAtTheSameInstanceAndIsRefusedAtAnother() throws Exception {
        tx.begin();
        assertThat(List.of(issue(first, 2), issue(first, 2))).containsExactly(1, 2);
        assertThatThrownBy(() -> issue(second, 2))
                .hasMessageContaining("'first'")
                .hasMessageContaining("holds lock concert:2");
        tx.rollback();

        assertThat(buy(second, 2)).isEqualTo(1);
    }

    @Test
    @Order(Integer.MAX_VALUE) // last, because the others need both instances
    void whenTheServiceIsKilledTheLockPassesOnAndItsCallerCanNotCommit() throws Exception {
        tx.begin();
        issue(first, 3);
        Future<Integer> next = waitingBuyer(second, 3);

        firstProcess.kill();

        assertThat(next).succeedsWithin(TIMEOUT).isEqualTo(1);
        assertThatThrownBy(tx::commit).isInstanceOf(RollbackException.class);
    }

    @Test
    void theLockAndItsQueueSurviveTheDeathOfTheLeader() throws Exception {
        tx.begin();
        issue(first, 4);
        Future<Integer> next = waitingBuyer(second, 4);

        group.awaitLeader().process().kill();
        tx.commit();

        assertThat(next).succeedsWithin(TIMEOUT).isEqualTo(2);
    }
}
