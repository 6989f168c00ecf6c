package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Query;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.UndoRecovery;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests transactions over two undo-mode databases with a real client and an embedded ledger. */
class UndoWithClientIT {

    private static final String ORDERS_URL = "jdbc:h2:mem:undo_orders;DB_CLOSE_DELAY=-1";
    private static final String STOCK_URL = "jdbc:h2:mem:undo_stock;DB_CLOSE_DELAY=-1";

    @TempDir
    private Path folder;

    private Nemcon nemcon;
    private NemconDataSource orders;
    private NemconDataSource stock;

    @BeforeEach
    void createDatabasesAndClient() throws SQLException {
        for (String url : new String[] {ORDERS_URL, STOCK_URL}) {
            execute(url, "drop all objects");
            execute(url, "create table account (id int primary key, balance int)");
            execute(url, "insert into account values (1, 100)");
            Undo.in(url, "sa", "").install("account");
        }
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.GROUP)); // Both branches prepare.
        orders = openDataSource("orders", ORDERS_URL);
        stock = openDataSource("stock", STOCK_URL);
    }

    private NemconDataSource openDataSource(String name, String url) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .url(url)
                .user("sa")
                .password("")
                .mode(Mode.UNDO)
                .build();
    }

    @AfterEach
    void close() {
        orders.close();
        stock.close();
        nemcon.close();
    }

    private static void execute(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int balance(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url, "sa", "");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select balance from account where id = 1")) {
            row.next();
            return row.getInt(1);
        }
    }

    private static void addToBalance(NemconDataSource database, int amount) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("update account set balance = balance + " + amount + " where id = 1");
        }
    }

    /** Returns a mock resource whose prepare runs the action and then votes NO. */
    private static XAResource resourceThatVotesNo(Runnable onPrepare) throws XAException {
        XAResource resource = mock(XAResource.class);
        when(resource.prepare(any())).thenAnswer(call -> {
            onPrepare.run();
            throw new XAException(XAException.XA_RBROLLBACK);
        });
        return resource;
    }

    @Test
    void commitAppliesChangesInBothDatabasesAndReleasesRows() throws Exception {
        nemcon.userTransaction().begin();
        addToBalance(orders, -10);
        addToBalance(stock, 10);
        nemcon.userTransaction().commit();

        assertThat(balance(ORDERS_URL)).isEqualTo(90);
        assertThat(balance(STOCK_URL)).isEqualTo(110);
        execute(ORDERS_URL, "update account set balance = 0"); // Would fail if the row were still blocked.
    }

    @Test
    void preparedBranchesAreUndoneWhenAnotherResourceVotesNo() throws Exception {
        nemcon.userTransaction().begin();
        addToBalance(orders, -10);
        addToBalance(stock, 10);
        nemcon.transactionManager().getTransaction().enlistResource(resourceThatVotesNo(() -> {}));
        assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(balance(ORDERS_URL)).isEqualTo(100);
            assertThat(balance(STOCK_URL)).isEqualTo(100);
        });
    }

    /** In undo mode other readers see prepared changes, but the next holder of the lock must not. */
    @Test
    void nextHolderGetsLockOnlyAfterRolledBackChangesAreUndone() throws Exception {
        CompletableFuture<Integer> seenEarly = new CompletableFuture<>();
        CompletableFuture<Integer> seenByNextHolder = new CompletableFuture<>();
        nemcon.userTransaction().begin();
        nemcon.userTransaction().lock("account");
        addToBalance(orders, -10);
        nemcon.transactionManager().getTransaction().enlistResource(resourceThatVotesNo(() -> {
            Awaitility.await().until(() -> balance(ORDERS_URL) == 90);
            seenEarly.complete(90);
        }));
        new Thread(() -> {
                    DistributedLock lock = nemcon.locks().lock("account");
                    lock.lock();
                    try {
                        seenByNextHolder.complete(balance(ORDERS_URL));
                    } catch (SQLException failed) {
                        seenByNextHolder.completeExceptionally(failed);
                    } finally {
                        lock.unlock();
                    }
                })
                .start();
        assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

        assertThat(seenEarly).isCompletedWithValue(90);
        assertThat(seenByNextHolder.get(30, TimeUnit.SECONDS)).isEqualTo(100);
    }

    @Test
    void schemaChangeBlocksNewTransactionsAndErrorNamesRepairCommand() throws Exception {
        execute(ORDERS_URL, "alter table account add column currency varchar(3)");

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            nemcon.userTransaction().begin();
            try {
                assertThatThrownBy(() -> addToBalance(orders, -10))
                        .hasMessageContaining("resource orders")
                        .hasMessageContaining("nemcon undo install --url 'jdbc:h2:mem:undo_orders;DB_CLOSE_DELAY=-1'");
            } finally {
                nemcon.userTransaction().rollback();
            }
        });
        assertThatThrownBy(() -> openDataSource("again", ORDERS_URL)).hasMessageContaining("nemcon undo install");
    }

    @Test
    void updatingUndoLogAfterSchemaChangeAllowsTransactionsAgain() throws Exception {
        execute(ORDERS_URL, "alter table account add column currency varchar(3)");
        assertThatThrownBy(() -> openDataSource("again", ORDERS_URL)).hasMessageContaining("nemcon undo install");

        Undo.in(ORDERS_URL, "sa", "").update();

        Awaitility.await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
            nemcon.userTransaction().begin();
            try {
                addToBalance(orders, -10);
                return true;
            } finally {
                nemcon.userTransaction().rollback();
            }
        });
    }

    @Test
    void writeBypassingTriggersBlocksUndoAndOpensIncidentUntilOperatorResolvesIt() throws Exception {
        nemcon.userTransaction().begin();
        addToBalance(orders, -10);
        addToBalance(stock, 10);
        nemcon.transactionManager().getTransaction().enlistResource(resourceThatVotesNo(() -> {
            Awaitility.await().until(() -> balance(ORDERS_URL) == 90); // The branches prepare concurrently.
            updateBypassingUndoTrigger(ORDERS_URL);
        }));
        assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(balance(STOCK_URL)).as("nothing else waits for it").isEqualTo(100);
            assertThat(openIncidents())
                    .singleElement()
                    .satisfies(incident -> assertThat(incident.evidence())
                            .containsIgnoringCase("row id=1 of table account")
                            .contains("7"));
        });
        assertThat(balance(ORDERS_URL)).as("the other's work").isEqualTo(7);

        try (UndoRecovery branches = Undo.branches(settings(ORDERS_URL))) {
            BranchId branch = branches.prepared().get(0).branch();
            assertThat(branches.settle(branch)).singleElement().asString().containsIgnoringCase("id=1");
        }
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(openIncidents()).isEmpty());
        assertThat(balance(ORDERS_URL)).isEqualTo(7);
    }

    /** Drops the undo trigger, updates the row and recreates the trigger, as the database's owner could. */
    private static void updateBypassingUndoTrigger(String url) {
        try {
            execute(url, "drop trigger nemcon_undo_1");
            execute(url, "update account set balance = 7");
            execute(
                    url,
                    "create trigger nemcon_undo_1 after insert, update, delete on account for each row call"
                            + " \"io.nemcon.xa.h2.undo.GuardTrigger\"");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static AdapterSettings settings(String url) {
        Duration timeout = Duration.ofSeconds(5);
        return new AdapterSettings(
                new ResourceName("orders"),
                url,
                "sa",
                "",
                Map.of(Mode.PROPERTY, Mode.UNDO.label()),
                timeout,
                timeout,
                false);
    }

    private List<IncidentInfo> openIncidents() throws Exception {
        return nemcon.agentPort()
                .query(new Query.Incidents(0, 10, false))
                .thenApply(answer -> ((Answer.Incidents) answer).incidents())
                .get(10, TimeUnit.SECONDS);
    }
}
