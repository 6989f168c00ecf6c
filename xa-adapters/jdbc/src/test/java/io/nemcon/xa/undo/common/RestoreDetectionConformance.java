package io.nemcon.xa.undo.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the coordinator detects when a database in undo mode was restored to an earlier state, and raises no
 * false alarms.
 */
abstract class RestoreDetectionConformance {

    private static final String DEBIT_ONE_SQL = "update account set balance = balance - 1 where id = 1";

    @TempDir
    Path ledgerFolder;

    private DecidedBy decidedBy = DecidedBy.GROUP;

    /** Returns a JDBC URL that connects as the owner of the tables. */
    abstract String url(String database);

    /** Creates an empty database. */
    abstract void createDatabase(String database) throws Exception;

    /** Copies a whole database, as a backup or restore does, replacing any previous contents of the target. */
    abstract void copyDatabase(String from, String to) throws Exception;

    @BeforeEach
    void createBothDatabases() throws Exception {
        createDatabaseWithUndoLog("orders");
        createDatabaseWithUndoLog("stock");
    }

    private void createDatabaseWithUndoLog(String database) throws Exception {
        createDatabase(database);
        execute(
                database,
                "create table account (id int primary key, balance int not null)",
                "insert into account values (1, 100)");
        Undo.in(url(database), null, null).install("account");
    }

    void execute(String database, String... statements) throws SQLException {
        try (Connection owner = DriverManager.getConnection(url(database));
                Statement statement = owner.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Returns the balance of the debited account, which starts at 100. */
    int balance(String database) throws SQLException {
        try (Connection owner = DriverManager.getConnection(url(database));
                Statement statement = owner.createStatement();
                ResultSet row = statement.executeQuery("select balance from account where id = 1")) {
            row.next();
            return row.getInt(1);
        }
    }

    NemconDataSource openDataSource(Nemcon nemcon, String name, String database) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .url(url(database))
                .mode(Mode.UNDO)
                .examine(false)
                .maximumPoolSize(2)
                .build();
    }

    static void debitInOneTransaction(Nemcon nemcon, NemconDataSource... sources) throws Exception {
        nemcon.userTransaction().begin();
        try {
            for (NemconDataSource source : sources) {
                try (Connection connection = source.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.executeUpdate(DEBIT_ONE_SQL);
                }
            }
        } catch (SQLException e) {
            nemcon.userTransaction().rollback();
            throw e;
        }
        nemcon.userTransaction().commit();
    }

    /** Starts an application, debits both databases in one transaction, and closes the application. */
    void startAppAndDebitOnce(String orders) throws Exception {
        try (Nemcon nemcon = Nemcon.open(
                        NemconConfig.embedded(ledgerFolder).name("shop").decidedBy(decidedBy));
                NemconDataSource first = openDataSource(nemcon, "orders", orders);
                NemconDataSource second = openDataSource(nemcon, "stock", "stock")) {
            debitInOneTransaction(nemcon, first, second);
        }
    }

    @Test
    void restoreThatLosesOneTransactionSuspendsResource() throws Exception {
        startAppAndDebitOnce("orders");
        copyDatabase("orders", "backup");
        startAppAndDebitOnce("orders");
        copyDatabase("backup", "orders");

        assertThatThrownBy(() -> startAppAndDebitOnce("orders"))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        refused -> assertThat(refused.getSQLState()).isEqualTo("57000"))
                .hasMessageContaining("resource orders is suspended by incident ")
                .hasMessageContaining("its database was restored to an earlier state");
        assertThat(balance("orders")).isEqualTo(99);
    }

    /** If one of the databases is the last resource, the coordinator learns of the commit only afterwards. */
    @ParameterizedTest
    @ValueSource(strings = {"orders", "stock"})
    void restoreOfEitherDatabaseSuspendsItWhenLastResourceCommitIsAllowed(String lost) throws Exception {
        decidedBy = DecidedBy.AUTO;
        startAppAndDebitOnce("orders");
        copyDatabase(lost, "backup");
        startAppAndDebitOnce("orders");
        copyDatabase("backup", lost);

        assertThatThrownBy(() -> startAppAndDebitOnce("orders"))
                .hasMessageContaining("resource " + lost + " is suspended by incident ");
    }

    @Test
    void restoreThatLosesNothingLeavesResourceUsable() throws Exception {
        startAppAndDebitOnce("orders");
        copyDatabase("orders", "backup");
        copyDatabase("backup", "orders");

        startAppAndDebitOnce("orders");

        assertThat(balance("orders")).isEqualTo(98);
    }

    /** A mistyped URL must not suspend work in the correct database. */
    @Test
    void wrongDatabaseOrCopyUnderSameResourceNameIsRefusedAndOriginalStaysUsable() throws Exception {
        copyDatabase("orders", "copied");
        startAppAndDebitOnce("orders");

        for (String wrong : new String[] {"stock", "copied"}) {
            assertThatThrownBy(() -> startAppAndDebitOnce(wrong))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("resource orders: this is ")
                    .hasMessageContaining("but the group knows another database by that name");
        }
        startAppAndDebitOnce("orders");
        assertThat(balance("orders")).isEqualTo(98);
    }

    @Test
    void databaseIsStillAcceptedAfterUndoLogIsReinstalled() throws Exception {
        startAppAndDebitOnce("orders");
        Undo owner = Undo.in(url("orders"), null, null);
        owner.uninstall();
        owner.install("account");

        startAppAndDebitOnce("orders");

        assertThat(balance("orders")).isEqualTo(98);
    }
}
