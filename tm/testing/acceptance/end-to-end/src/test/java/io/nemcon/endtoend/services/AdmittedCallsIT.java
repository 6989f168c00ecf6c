package io.nemcon.endtoend.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.node.host.Host;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What calls of services cost, and what a change of leader does to them: three nodes, and a database for each service. */
class AdmittedCallsIT extends EndToEnd {

    private static final String WRITE = "INSERT INTO work VALUES (1)";
    private static final int THREADS = 4;

    private final AtomicInteger messages = new AtomicInteger();
    private PostgresServer server;
    private TmGroup group;
    private Service orders;
    private Service stock;
    private Service billing;
    private TransactionManager transactions;

    @BeforeEach
    void start() throws Exception {
        server = teardown.add(PostgresServer.builder()
                .setting("max_prepared_transactions", "50")
                .start(folder, "postgres"));
        for (String name : List.of("orders", "stock", "billing")) {
            execute(server.admin(), "CREATE DATABASE " + name);
            execute(server.dataSource(PostgresServer.SUPERUSER, name), "CREATE TABLE work (n INT)");
        }
        group = teardown.add(TmGroup.start(folder, 3)).awaitAllNodes();
        orders = new Service("orders");
        stock = new Service("stock");
        billing = new Service("billing");
        transactions = orders.nemcon.transactionManager();
    }

    /** A timer can add a message or an entry, so the test repeats until one transaction meets the budget. */
    @Test
    void twoCallsTakeOneEntryAndAtMost18MessagesAndEachFurtherOneTwoMessages() throws Exception {
        TmNodeProcess leader = group.awaitLeader();
        for (int further : new int[] {0, 1, 10}) {
            eventually().pollInSameThread().untilAsserted(() -> {
                long indexBefore = group.awaitStatus(leader).appliedIndex();
                messages.set(0);

                transact(further);

                assertThat(messages.get()).isBetween(4 + 2 * further, 18 + 2 * further);
                assertThat(group.awaitStatus(leader).appliedIndex() - indexBefore)
                        .isEqualTo(1);
            });
        }
    }

    @Test
    @Tag("release")
    void aRollingRestartOfTheNodesFailsNoTransaction() throws Exception {
        AtomicBoolean stopped = new AtomicBoolean();
        AtomicInteger committed = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        teardown.add(threads::shutdownNow);
        List<Future<?>> callers = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            callers.add(threads.submit(() -> {
                while (!stopped.get()) {
                    transact(1);
                    committed.incrementAndGet();
                }
                return null;
            }));
        }

        for (int restart = 0; restart < group.nodes().size(); restart++) {
            int before = committed.get();
            eventually()
                    .until(() ->
                            committed.get() > before + 20 || callers.stream().anyMatch(Future::isDone));
            TmNodeProcess leader = group.awaitLeader();
            leader.process().expectEnd();
            ProcessHandle.of(leader.process().pid()).orElseThrow().destroy();
            assertThat(leader.process().awaitEnd(TIMEOUT)).isTrue();
            leader.startAgain();
            group.awaitAllNodes();
        }
        stopped.set(true);
        for (Future<?> caller : callers) {
            caller.get();
        }

        assertThat(List.of(orders.rows(), stock.rows(), billing.rows()))
                .containsExactly(committed.get(), 2 * committed.get(), committed.get());
    }

    @Test
    void afterAKillOfTheLeaderRepeatsAndSecondInstancesAreRefusedAndOtherTransactionsCommit() throws Exception {
        Service otherStock = new Service("stock");
        TmNodeProcess leader = group.awaitLeader();
        transactions.begin();
        stock.serveCall();
        Transaction goesOn = transactions.suspend();
        transactions.begin();
        NumberedCall original = stock.serveCall();

        leader.process().kill();

        assertThatThrownBy(() -> otherStock.nemcon.propagation().joinOnce(original, "POST /"))
                .isInstanceOf(JoinRefusedException.class)
                .hasMessageContaining("sent twice");
        assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
        transactions.resume(goesOn);
        NumberedCall next = new NumberedCall(orders.nemcon.propagation().require(), 1);
        assertThatThrownBy(() -> otherStock.nemcon.propagation().joinOnce(next, "POST /"))
                .hasMessageContaining("second instance");
        billing.serveCall();
        transactions.commit();

        assertThat(List.of(stock.rows(), billing.rows())).containsExactly(1, 1);
    }

    /** The services' next heartbeats are due only after the transaction's timeout. */
    @Test
    void idleServicesReportAtOnceIfTheLeaderHandsOverAndStaysUp() throws Exception {
        transactions.setTransactionTimeout(30);
        transactions.begin();
        stock.serveCall();
        billing.serveCall();
        TmNodeProcess before = group.awaitLeader();

        NemconShell.json(group.endpoints()).expect(0, "transfer-leader", "--from", before.address());
        assertThat(group.awaitLeader()).isNotSameAs(before);
        transactions.commit();

        assertThat(List.of(stock.rows(), billing.rows())).containsExactly(1, 1);
    }

    private void transact(int furtherCalls) throws Exception {
        transactions.begin();
        execute(orders.source, WRITE);
        billing.serveCall();
        for (int call = 0; call <= furtherCalls; call++) {
            stock.serveCall();
        }
        transactions.commit();
    }

    private static void execute(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private final class Service {
        final String name;
        final Nemcon nemcon;
        final DataSource source;

        Service(String name) throws SQLException {
            this.name = name;
            NemconConfig config =
                    NemconConfig.group(group.endpoints()).name(name).sessionTtl(Duration.ofMinutes(5));
            nemcon = teardown.add(HostedClient.open(Host.real(), config, new CountingLines(messages)));
            source = teardown.add(NemconDataSource.builder(nemcon, name)
                    .url(server.url(PostgresServer.SUPERUSER, name))
                    .build());
        }

        /** Is called in the thread's transaction of the orders, and writes a row. */
        NumberedCall serveCall() throws Exception {
            ServiceCall call =
                    Objects.requireNonNull(orders.nemcon.propagation().beginCall());
            try (JoinedScope scope = nemcon.propagation().joinOnce(call.numbered(), "POST /")) {
                execute(source, WRITE);
                call.replied(
                        name,
                        true,
                        true,
                        Objects.requireNonNull(scope.receipt()).toHeader());
            }
            return call.numbered();
        }

        int rows() throws SQLException {
            try (Connection connection =
                            server.dataSource(PostgresServer.SUPERUSER, name).getConnection();
                    Statement statement = connection.createStatement();
                    ResultSet count = statement.executeQuery("SELECT count(*) FROM work")) {
                count.next();
                return count.getInt(1);
            }
        }
    }
}
