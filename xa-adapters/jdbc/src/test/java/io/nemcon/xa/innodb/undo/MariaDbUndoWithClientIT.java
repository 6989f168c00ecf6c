package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.undo.Undo;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two databases in undo mode under a real client that would let a database decide. */
class MariaDbUndoWithClientIT {

    @TempDir
    private Path folder;

    private Nemcon nemcon;
    private NemconDataSource orders;
    private NemconDataSource stock;

    private static String url(String name) {
        return TestMariaDb.url("undo_client_" + name, TestMariaDb.port());
    }

    @BeforeEach
    void install() throws SQLException {
        for (String name : new String[] {"orders", "stock"}) {
            TestMariaDb.recreateDatabase("undo_client_" + name);
            TestMariaDb.execute(
                    url(name),
                    "create table account (id int primary key, balance int check (balance >= 0))",
                    "insert into account values (1, 100)");
            Undo.in(url(name), null, null).install("account");
        }
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.AUTO));
        orders = open("orders");
        stock = open("stock");
    }

    private NemconDataSource open(String name) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .url(url(name))
                .mode(Mode.UNDO)
                .property("nemcon.undo.firstDecides", "true")
                .build();
    }

    @AfterEach
    void close() {
        orders.close();
        stock.close();
        nemcon.close();
    }

    private static void add(NemconDataSource database, int amount) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("update account set balance = balance + " + amount + " where id = 1");
        }
    }

    private static String balances() throws SQLException {
        return ask("orders", "select balance from account") + " " + ask("stock", "select balance from account");
    }

    private static String ask(String name, String query) throws SQLException {
        return TestMariaDb.selectValue(url(name), query);
    }

    private static String kept(String name) throws SQLException {
        return ask(
                name,
                "select concat((select count(*) from nemcon_image_account), ' ', (select count(*) from nemcon_branch where shipped = 0))");
    }

    private void transfer(NemconDataSource from, NemconDataSource to) throws Exception {
        nemcon.userTransaction().begin();
        add(from, -10);
        add(to, 10);
        nemcon.userTransaction().commit();
    }

    @Test
    void undoModeDatabaseIsNotUsedAsLastResourceEvenIfRequested() throws Exception {
        transfer(orders, stock);

        assertThat(balances()).isEqualTo("90 110");
        assertThat(kept("orders")).isEqualTo("1 1");
        assertThat(kept("stock")).isEqualTo("1 1");
        assertThat(ask("orders", "show tables like 'nemcon_decision'")).isNull();
    }

    @Test
    void commitSucceedsAfterConnectionSwitchesDefaultDatabase() throws Exception {
        nemcon.userTransaction().begin();
        add(orders, -10);
        add(stock, 10);
        for (NemconDataSource moved : new NemconDataSource[] {orders, stock}) {
            try (Connection connection = moved.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("use mysql");
            }
        }
        nemcon.userTransaction().commit();

        assertThat(balances()).isEqualTo("90 110");
        await().until(() -> ask("stock", "select state from nemcon_branch where shipped = 0"), "C"::equals);
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, ''", "true, &transactionReplay=true"})
    void aDriverThatReconnectsCommitsNothingOfTheBranch(boolean afterAWrite, String options) throws Exception {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url("orders").replace("mariadb:", "mariadb:sequential:") + options);
            pool.setMaximumPoolSize(1);
            try (NemconDataSource borrowing = NemconDataSource.builder(nemcon, "borrowing")
                    .url(url("orders"))
                    .borrowFrom(pool)
                    .mode(Mode.UNDO)
                    .examine(false)
                    .build()) {
                long session;
                try (Connection connection = pool.getConnection()) {
                    session =
                            connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId();
                }
                nemcon.userTransaction().begin();
                borrowing.getConnection().close();
                if (afterAWrite) {
                    add(borrowing, -1);
                }
                TestMariaDb.execute(url("orders"), "kill " + session);
                for (int attempt = 0; attempt < 2; attempt++) {
                    try {
                        add(borrowing, -10);
                    } catch (SQLException lost) {
                        // The application tries again.
                    }
                }

                assertThatThrownBy(nemcon.userTransaction()::commit).isInstanceOf(RollbackException.class);

                assertThat(balances()).isEqualTo("100 100");
                transfer(borrowing, stock);
                assertThat(balances()).isEqualTo("90 110");
            }
        }
    }
}
