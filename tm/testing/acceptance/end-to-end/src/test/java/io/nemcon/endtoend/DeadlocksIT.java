package io.nemcon.endtoend;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.jta.OutcomeUnknownException;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.LockException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Reason;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.PostgresBankServer;
import io.nemcon.harness.group.InProcessNode;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.innodb.lockwait.InnoDbLockWaits;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;

/**
 * Transactions of several clients wait for each other in real databases. The servers' own lock timeouts are longer than a
 * detection takes, and end a wait with another SQLSTATE.
 */
class DeadlocksIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int ACCOUNTS = 100;
    private static final int READERS = 16;
    private static final AtomicInteger UNUSED_ACCOUNTS = new AtomicInteger();

    @AutoClose
    private static final Teardown TEARDOWN = new Teardown();

    private static final Map<String, BankServer> SERVERS = new HashMap<>();

    private static TmServer node;
    private static String address;
    private static Path folder;

    @AutoClose
    private final Teardown ofTest = new Teardown();

    private final int account = UNUSED_ACCOUNTS.incrementAndGet();
    private Application shop;
    private Application billing;

    @BeforeAll
    static void startGroup() throws Exception {
        folder = TEARDOWN.add(RunFolder.create("deadlocks", kept -> {})).path();
        address = "127.0.0.1:" + FreePorts.find(1).get(0);
        node = TEARDOWN.add(InProcessNode.start(Host.real(), address, folder.resolve("node")));
    }

    @BeforeEach
    void connect() {
        shop = new Application("shop");
        billing = new Application("billing");
    }

    /** Returns the login for a server, which is started when a test first needs it. */
    private static BankLogin login(String name) throws Exception {
        return server(name).login("deadlocks");
    }

    private static BankServer server(String name) throws Exception {
        if (!SERVERS.containsKey(name)) {
            DatabaseKind kind = DatabaseKind.valueOf(name.toUpperCase(Locale.ROOT));
            BankServer server = TEARDOWN.add(kind.start(name, folder, 20));
            server.bank().create(ACCOUNTS, 0);
            SERVERS.put(name, server);
        }
        return SERVERS.get(name);
    }

    /** A client with one thread, which keeps its transaction from step to step. */
    private final class Application {

        final Nemcon nemcon;
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final Map<BankLogin, DataSource> sources = new HashMap<>();
        private @Nullable JoinedScope scope;

        Application(String name) {
            nemcon = ofTest.add(Nemcon.open(NemconConfig.group(address)
                    .name(name)
                    .acceptedRisks("unnumbered-call") // It joins by the bare context.
                    .closeTimeout(Duration.ofSeconds(1))));
            ofTest.add(thread::shutdownNow);
        }

        void open(BankLogin... logins) throws SQLException {
            for (BankLogin login : logins) {
                sources.put(
                        login,
                        ofTest.add(login.dataSource(nemcon)
                                .maximumPoolSize(1)
                                .examine(false)
                                .build()));
            }
        }

        Future<?> start(Step step) {
            return thread.submit(() -> {
                step.run();
                return null;
            });
        }

        void run(Step step) throws Exception {
            start(step).get();
        }

        Step update(BankLogin login) {
            return execute(login, "UPDATE account SET balance = balance + 1 WHERE id = " + account);
        }

        Step execute(BankLogin login, String sql) {
            return () -> PlainSql.execute(sources.get(login), sql);
        }

        /** Begins a transaction with this step. Returns the transaction's id. */
        String begin(Step first) throws Exception {
            run(nemcon.userTransaction()::begin);
            run(first);
            return thread.submit(() ->
                            String.valueOf(nemcon.synchronizationRegistry().getTransactionKey()))
                    .get();
        }

        void join(Application caller) throws Exception {
            TransactionContext context =
                    caller.thread.submit(caller.nemcon.propagation()::require).get();
            run(() -> scope = nemcon.propagation().join(context));
        }

        void leave() throws Exception {
            run(requireNonNull(scope)::close);
        }

        Future<?> commit() {
            return start(nemcon.userTransaction()::commit);
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private static Throwable failureOf(Future<?> step) {
        Throwable thrown = catchThrowable(step::get);
        assertThat(thrown).isInstanceOf(ExecutionException.class);
        return requireNonNull(thrown.getCause());
    }

    private static void assertVictim(Future<?> statement, String... told) {
        assertThat(failureOf(statement))
                .isInstanceOfSatisfying(
                        SQLTransactionRollbackException.class,
                        e -> assertThat(e.getSQLState()).isEqualTo("40001"))
                .hasMessageContainingAll(told);
        assertThat(new SQLExceptionSubclassTranslator()
                        .translate("transfer", null, (SQLException) failureOf(statement)))
                .isInstanceOf(PessimisticLockingFailureException.class);
    }

    private static void assertRolledBackAsVictim(Application victim) {
        assertThat(failureOf(victim.commit()))
                .isInstanceOfSatisfying(
                        RolledBackException.class, e -> assertThat(e.reason()).isEqualTo(Reason.DEADLOCK))
                .hasCauseInstanceOf(SQLTransactionRollbackException.class);
    }

    private int balanceIn(String server) throws Exception {
        return PlainSql.number(server(server).bank().plain(), "SELECT balance FROM account WHERE id = " + account);
    }

    /** The older transaction closes the cycle, so the victim is not simply the one that came last. */
    private void transferInOppositeDirections(BankLogin first, BankLogin second) throws Exception {
        shop.open(first, second);
        long deadlocks = node.ledgerNode().deadlocks();
        String older = shop.begin(shop.update(first));
        billing.open(first, second); // in between, so that the ages differ by more than a report takes
        billing.begin(billing.update(second));

        Future<?> younger = billing.start(billing.update(first));
        shop.run(shop.update(second));
        shop.commit().get();

        assertVictim(
                younger,
                "it waits in database " + first.database() + " for tx " + older + " of 'shop'",
                "which waits in database " + second.database() + " for it");
        assertRolledBackAsVictim(billing);
        assertThat(node.ledgerNode().deadlocks()).isEqualTo(deadlocks + 1);
        assertThat(List.of(balanceIn(first.database()), balanceIn(second.database())))
                .containsOnly(1);
    }

    @ParameterizedTest
    @CsvSource({"postgresql, mariadb", "mysql, postgresql", "mariadb, mysql"})
    void theYoungerOfTwoOppositeTransfersIsRolledBackInAnotherProcess(String first, String second) throws Exception {
        shop.open(login(first), login(second));
        String older = shop.begin(shop.update(login(first)));
        ChildProcess younger = ofTest.add(ChildProcess.start(
                "billing-" + first,
                folder,
                JvmLaunch.SMALL,
                DeadlockedProcess.class,
                new DeadlockedProcess.Config(address, login(second), login(first), account)));
        younger.awaitLine(DeadlockedProcess.HOLDS_FIRST).expectEnd();

        shop.run(shop.update(login(second)));
        shop.commit().get();

        assertThat(younger.awaitRestOfLine(DeadlockedProcess.FAILED))
                .startsWith("40001")
                .contains(
                        "it waits in database " + first + " for tx " + older + " of 'shop'",
                        "which waits in database " + second + " for it");
        assertThat(younger.awaitRestOfLine(DeadlockedProcess.ROLLED_BACK)).isEqualTo(Reason.DEADLOCK.toString());
        assertThat(List.of(balanceIn(first), balanceIn(second))).containsOnly(1);
    }

    @Test
    void aDeadlockIsFoundBehindATransactionPooler() throws Exception {
        PostgresBankServer postgres = PostgresBankServer.of(server("postgresql"));
        PgBouncer pooler = ofTest.add(postgres.startPooler(PgBouncer.PoolMode.TRANSACTION));

        transferInOppositeDirections(postgres.loginThrough(pooler, "deadlocks", pooler.port()), login("mariadb"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb", "mysql"})
    @Tag("release")
    void statusGivesTheStatementThatEndsTheSilentHolderOfARow(String server) throws Exception {
        BankLogin database = login(server);
        shop.open(database);
        billing.open(database);
        shop.begin(shop.update(database));
        billing.begin(billing.execute(
                database,
                server.equals("postgresql") ? "SET LOCAL lock_timeout = 0" : "SET innodb_lock_wait_timeout = 120"));
        Future<?> waiting = billing.start(billing.update(database));

        Pattern advice = Pattern.compile("run (KILL \\d+|SELECT pg_terminate_backend\\(\\d+\\)) in the database");
        String status = await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(DeadlocksIT::status, advice.asPredicate());
        PlainSql.execute(
                server(server).bank().plain(),
                advice.matcher(status).results().findFirst().orElseThrow().group(1));

        waiting.get();
        billing.commit().get();
        assertThat(failureOf(shop.commit())).isInstanceOfAny(RolledBackException.class, OutcomeUnknownException.class);
        assertThat(balanceIn(server)).isEqualTo(1);
    }

    private static String status() {
        NemconShell shell = new NemconShell("--nodes", address);
        shell.run("status");
        return shell.said().replaceAll("\\s+", " ");
    }

    @Test
    void aLongWaitWithoutACycleIsShownAndNotBroken() throws Exception {
        BankLogin database = login("postgresql");
        shop.open(database);
        billing.open(database);
        shop.begin(shop.update(database));
        billing.begin(() -> {});

        Future<?> waiting = billing.start(billing.update(database));
        await().atMost(TIMEOUT)
                .until(() -> node.ledgerNode().rowWaits().join().stream()
                        .anyMatch(wait -> wait.application().equals("billing") && wait.waitedMs() > 2_500));
        shop.commit().get();
        waiting.get();
        billing.commit().get();

        assertThat(balanceIn("postgresql")).isEqualTo(2);
    }

    @Test
    void aServiceThatWaitsForItsCallersRowIsToldSoAndSoIsTheCaller() throws Exception {
        BankLogin database = login("mariadb");
        shop.open(database);
        billing.open(database);
        shop.begin(shop.update(database));
        billing.join(shop);

        assertVictim(billing.start(billing.update(database)), "another branch of itself, in 'shop'");

        billing.leave();
        assertRolledBackAsVictim(shop);
        assertThat(balanceIn("mariadb")).isZero();
    }

    /** The caller's branch is prepared while the service still works, so that no session of the server holds its row. */
    @Test
    void aCycleThroughAPreparedBranchCostsTheOtherTransaction() throws Exception {
        closeACycleAfterAVote(
                login("postgresql"),
                login("mariadb"),
                () -> !server("postgresql").prepared().isEmpty());
    }

    /** In undo mode the vote is a local commit, so the row is not locked at all, and its writer waits in a trigger. */
    @ParameterizedTest
    @CsvSource({"postgresql, mariadb", "mariadb, postgresql", "mysql, postgresql"})
    void aCycleThroughAGuardedRowCostsTheOtherTransaction(String guarded, String other) throws Exception {
        Undo undo = Undo.in(server(guarded).bank().plain());
        BankLogin login = guarded.equals("postgresql") ? login(guarded) : loginThatOwnsNoTriggers(guarded);
        (guarded.equals("postgresql") ? undo : undo.grantTo(login.user())).install("account");
        ofTest.add(() -> await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(undo::uninstall));

        closeACycleAfterAVote(login.inUndoMode(), login(other), () -> balanceIn(guarded) == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void theDoctorSaysIfAnUndoLogDoesNotShowWaitsForGuardedRows(String name) throws Exception {
        DataSource owner = server(name).bank().plain();
        Undo undo = Undo.in(owner);
        undo.install("account");
        ofTest.add(() -> await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(undo::uninstall));
        BankLogin login = login(name);
        AdapterSettings settings = new AdapterSettings(
                new ResourceName(name),
                login.url(),
                login.user(),
                login.password(),
                Map.of(Mode.PROPERTY, Mode.UNDO.label()),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        Callable<List<String>> remedies = () -> Doctor.examine(settings).findings().stream()
                .filter(finding -> finding.check().equals("lock waits"))
                .map(Finding::mend)
                .toList();
        if (name.equals("postgresql")) {
            PlainSql.execute(
                    owner, "DROP FUNCTION nemcon.guard_waits", "COMMENT ON SCHEMA nemcon IS 'earlier release'");
        } else {
            PlainSql.execute(
                    owner,
                    "CREATE OR REPLACE VIEW nemcon_branches AS"
                            + " SELECT gtrid, bqual, state, place, application, since, shipped FROM nemcon_branch",
                    "ALTER PROCEDURE nemcon_damage COMMENT 'earlier release'");
        }

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(remedies.call()).singleElement().asString().contains("nemcon undo install"));
        undo.install("account");
        assertThat(remedies.call()).isEmpty();
    }

    /** While such a user's statement is in a trigger, the server does not let the user kill it. */
    private static BankLogin loginThatOwnsNoTriggers(String name) throws Exception {
        DataSource admin = server(name).admin();
        PlainSql.execute(
                admin,
                "CREATE USER writer",
                "GRANT SELECT, UPDATE ON account TO writer",
                "GRANT PROCESS ON *.* TO writer");
        if (name.equals("mysql")) {
            PlainSql.execute(admin, "GRANT SELECT ON performance_schema.data_lock_waits TO writer");
        }
        return new BankLogin(name, login(name).url(), "writer", "");
    }

    private void closeACycleAfterAVote(BankLogin first, BankLogin second, Callable<Boolean> hasVoted) throws Exception {
        Application service = new Application("service");
        shop.open(first);
        service.open(second);
        billing.open(first, second);
        billing.begin(billing.update(second));
        String prepared = shop.begin(shop.update(first));
        service.join(shop);
        Future<?> inService = service.start(service.update(second));
        Future<?> commit = shop.commit();
        await().atMost(TIMEOUT).until(hasVoted);

        assertVictim(billing.start(billing.update(first)), "for tx " + prepared);

        inService.get();
        service.leave();
        commit.get();
        assertRolledBackAsVictim(billing);
        assertThat(List.of(balanceIn(first.database()), balanceIn(second.database())))
                .containsOnly(1);
    }

    @Test
    void aVictimThatWaitsForALockOfTheGroupGetsALockException() throws Exception {
        BankLogin database = login("postgresql");
        shop.open(database);
        shop.begin(() -> shop.nemcon.userTransaction().lock("order"));
        billing.open(database);
        billing.begin(billing.update(database));

        Future<?> forLock = billing.start(() -> billing.nemcon.userTransaction().lock("order"));
        shop.run(shop.update(database));
        shop.commit().get();

        assertThat(failureOf(forLock))
                .isInstanceOfSatisfying(
                        LockException.class, e -> assertThat(e.kind()).isEqualTo(LockException.Kind.DEADLOCK))
                .hasMessageContaining("it waits at lock order for tx");
        assertRolledBackAsVictim(billing);
    }

    @Test
    void theLocksOfThreadsArePartOfTheGraph() throws Exception {
        BankLogin database = login("postgresql");
        shop.open(database);
        DistributedLock ofBilling = billing.nemcon.locks().lock("report");
        shop.begin(shop.update(database));
        billing.open(database);
        billing.run(ofBilling::lock);
        billing.begin(() -> {});

        Future<?> forLock = shop.start(shop.nemcon.locks().lock("report")::lock);

        assertVictim(billing.start(billing.update(database)), "which waits at lock report for it");
        assertRolledBackAsVictim(billing);
        billing.run(ofBilling::unlock);
        forLock.get();
        shop.commit().get();
        assertThat(balanceIn("postgresql")).isOne();
    }

    /** InnoDB shows its waits from a cache, which it fills only if nobody has read it for a moment. */
    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void manyProcessesThatAskAllTheTimeEachSeeANewWait(String name) throws Exception {
        BankLogin database = login(name);
        shop.open(database);
        billing.open(database);
        ExecutorService readers = Executors.newCachedThreadPool();
        ofTest.add(readers::shutdownNow);
        CountDownLatch asking = new CountDownLatch(READERS);
        Callable<Boolean> reader = () -> {
            try (Connection connection =
                    DriverManager.getConnection(database.url(), database.user(), database.password())) {
                InnoDbLockWaits waits = new InnoDbLockWaits(name.equals("mysql"));
                waits.read(connection, List.of());
                asking.countDown();
                while (waits.read(connection, List.of()).blockers().isEmpty()) {
                    assertThat(Thread.interrupted()).isFalse();
                }
                return true;
            }
        };
        List<Future<Boolean>> seen =
                Stream.generate(() -> readers.submit(reader)).limit(READERS).toList();
        assertThat(asking.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        shop.begin(shop.update(database));
        billing.begin(() -> {});
        Future<?> waiting = billing.start(billing.update(database));

        assertThat(seen).allSatisfy(one -> assertThat(one).succeedsWithin(TIMEOUT));
        shop.commit().get();
        waiting.get();
        billing.commit().get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mariadb", "mysql"})
    void theDoctorNamesTheGrantsThatLetAUserSeeLockWaits(String name) throws Exception {
        BankLogin root = login(name);
        DataSource admin = server(name).admin();
        PlainSql.execute(
                admin,
                "CREATE USER limited",
                "GRANT ALL ON " + PlainSql.text(admin, "SELECT DATABASE()") + ".* TO limited");
        if (name.equals("mysql")) {
            PlainSql.execute(admin, "GRANT XA_RECOVER_ADMIN ON *.* TO limited");
        }
        AdapterSettings limited = new AdapterSettings(
                new ResourceName(name),
                root.url(),
                "limited",
                "",
                Map.of(),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        Callable<List<String>> grants = () -> Doctor.examine(limited).findings().stream()
                .filter(finding -> finding.check().equals("lock waits"))
                .flatMap(finding -> Stream.of(finding.mend().split("; ")))
                .toList();

        List<String> needed = await().atMost(TIMEOUT).until(grants, found -> !found.isEmpty());
        PlainSql.execute(admin, needed.toArray(String[]::new));

        assertThat(needed).contains("GRANT PROCESS ON *.* TO limited");
        assertThat(grants.call()).isEmpty();
    }
}
