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

/** Two databases in undo mode in transactions of a real client, with a ledger inside the process. */
class UndoWithClientIT {

    private static final String ORDERS = "jdbc:h2:mem:undo_orders;DB_CLOSE_DELAY=-1";
    private static final String STOCK = "jdbc:h2:mem:undo_stock;DB_CLOSE_DELAY=-1";

    @TempDir
    private Path folder;

    private Nemcon nemcon;
    private NemconDataSource orders;
    private NemconDataSource stock;

    @BeforeEach
    void install() throws SQLException {
        for (String url : new String[] {ORDERS, STOCK}) {
            execute(url, "drop all objects");
            execute(url, "create table account (id int primary key, balance int)");
            execute(url, "insert into account values (1, 100)");
            Undo.in(url, "sa", "").install("account");
        }
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.GROUP)); // so both vote
        orders = open("orders", ORDERS);
        stock = open("stock", STOCK);
    }

    private NemconDataSource open(String name, String url) throws SQLException {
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

    private static void add(NemconDataSource database, int amount) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("update account set balance = balance + " + amount + " where id = 1");
        }
    }

    /** A resource that does this when it is to prepare, and then votes NO. */
    private static XAResource refusing(Runnable first) throws XAException {
        XAResource resource = mock(XAResource.class);
        when(resource.prepare(any())).thenAnswer(call -> {
            first.run();
            throw new XAException(XAException.XA_RBROLLBACK);
        });
        return resource;
    }

    @Test
    void bothCommit() throws Exception {
        nemcon.userTransaction().begin();
        add(orders, -10);
        add(stock, 10);
        nemcon.userTransaction().commit();

        assertThat(balance(ORDERS)).isEqualTo(90);
        assertThat(balance(STOCK)).isEqualTo(110);
        execute(ORDERS, "update account set balance = 0"); // nobody keeps the row any more
    }

    @Test
    void whatHasVotedIsTakenBackWhenAnotherRefuses() throws Exception {
        nemcon.userTransaction().begin();
        add(orders, -10);
        add(stock, 10);
        nemcon.transactionManager().getTransaction().enlistResource(refusing(() -> {}));
        assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(balance(ORDERS)).isEqualTo(100);
            assertThat(balance(STOCK)).isEqualTo(100);
        });
    }

    /** Others see what has voted, but whoever gets the lock next must not. */
    @Test
    void aLockPassesOnWhenTheWorkUnderItIsTakenBack() throws Exception {
        CompletableFuture<Integer> seenEarly = new CompletableFuture<>();
        CompletableFuture<Integer> next = new CompletableFuture<>();
        nemcon.userTransaction().begin();
        nemcon.userTransaction().lock("account");
        add(orders, -10);
        nemcon.transactionManager().getTransaction().enlistResource(refusing(() -> {
            Awaitility.await().until(() -> balance(ORDERS) == 90);
            seenEarly.complete(90);
        }));
        new Thread(() -> {
                    DistributedLock lock = nemcon.locks().lock("account");
                    lock.lock();
                    try {
                        next.complete(balance(ORDERS));
                    } catch (SQLException failed) {
                        next.completeExceptionally(failed);
                    } finally {
                        lock.unlock();
                    }
                })
                .start();
        assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

        assertThat(seenEarly).isCompletedWithValue(90);
        assertThat(next.get(30, TimeUnit.SECONDS)).isEqualTo(100);
    }

    @Test
    void nothingBeginsWhereTheUndoLogIsDamagedAndTheCommandThatMendsItIsNamed() throws Exception {
        execute(ORDERS, "alter table account add column currency varchar(3)");

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            nemcon.userTransaction().begin();
            try {
                assertThatThrownBy(() -> add(orders, -10))
                        .hasMessageContaining("resource orders")
                        .hasMessageContaining("nemcon undo install --url 'jdbc:h2:mem:undo_orders;DB_CLOSE_DELAY=-1'");
            } finally {
                nemcon.userTransaction().rollback();
            }
        });
        assertThatThrownBy(() -> open("again", ORDERS)).hasMessageContaining("nemcon undo install");
    }

    @Test
    void aMigrationIsTakenUpAndTransactionsBeginAgain() throws Exception {
        execute(ORDERS, "alter table account add column currency varchar(3)");
        assertThatThrownBy(() -> open("again", ORDERS)).hasMessageContaining("nemcon undo install");

        Undo.in(ORDERS, "sa", "").update();

        Awaitility.await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> {
            nemcon.userTransaction().begin();
            try {
                add(orders, -10);
                return true;
            } finally {
                nemcon.userTransaction().rollback();
            }
        });
    }

    @Test
    void aRowThatWasChangedPastItsGuardIsAnIncidentUntilAPersonHasSettledIt() throws Exception {
        nemcon.userTransaction().begin();
        add(orders, -10);
        add(stock, 10);
        nemcon.transactionManager().getTransaction().enlistResource(refusing(() -> {
            Awaitility.await().until(() -> balance(ORDERS) == 90); // branches vote at the same time
            changePastItsGuard(ORDERS);
        }));
        assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);

        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(balance(STOCK)).as("nothing else waits for it").isEqualTo(100);
            assertThat(incidents()).singleElement().satisfies(incident -> assertThat(incident.evidence())
                    .containsIgnoringCase("row id=1 of table account")
                    .contains("7"));
        });
        assertThat(balance(ORDERS)).as("the other's work").isEqualTo(7);

        try (UndoRecovery branches = Undo.branches(settings(ORDERS))) {
            BranchId branch = branches.prepared().get(0).branch();
            assertThat(branches.settle(branch)).singleElement().asString().containsIgnoringCase("id=1");
        }
        Awaitility.await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(incidents())
                .isEmpty());
        assertThat(balance(ORDERS)).isEqualTo(7);
    }

    /** As somebody may who owns the database. */
    private static void changePastItsGuard(String url) {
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

    private List<IncidentInfo> incidents() throws Exception {
        return nemcon.agentPort()
                .query(new Query.Incidents(0, 10, false))
                .thenApply(answer -> ((Answer.Incidents) answer).incidents())
                .get(10, TimeUnit.SECONDS);
    }
}
