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

/** The group notices when a database in undo mode was set back, and mistakes no other for one that was. */
abstract class SetBackConformance {

    private static final String FEE = "update account set balance = balance - 1 where id = 1";

    @TempDir
    Path folder;

    private DecidedBy decidedBy = DecidedBy.GROUP;

    /** Connects as the owner of the tables. */
    abstract String url(String database);

    /** Makes an empty database. */
    abstract void create(String database) throws Exception;

    /** Copies all of a database, as a backup does; the copy is there afterwards and nothing else of it was before. */
    abstract void copy(String from, String to) throws Exception;

    @BeforeEach
    void makeTheBank() throws Exception {
        make("orders");
        make("stock");
    }

    private void make(String database) throws Exception {
        create(database);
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

    /** Returns what is left of the 100 in the account that pays. */
    int balance(String database) throws SQLException {
        try (Connection owner = DriverManager.getConnection(url(database));
                Statement statement = owner.createStatement();
                ResultSet row = statement.executeQuery("select balance from account where id = 1")) {
            row.next();
            return row.getInt(1);
        }
    }

    NemconDataSource open(Nemcon nemcon, String name, String database) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .url(url(database))
                .mode(Mode.UNDO)
                .examine(false)
                .maximumPoolSize(2)
                .build();
    }

    static void pay(Nemcon nemcon, NemconDataSource... sources) throws Exception {
        nemcon.userTransaction().begin();
        try {
            for (NemconDataSource source : sources) {
                try (Connection connection = source.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.executeUpdate(FEE);
                }
            }
        } catch (SQLException e) {
            nemcon.userTransaction().rollback();
            throw e;
        }
        nemcon.userTransaction().commit();
    }

    /** An application that pays once from both databases, and ends. */
    void payOnce(String orders) throws Exception {
        try (Nemcon nemcon =
                        Nemcon.open(NemconConfig.embedded(folder).name("shop").decidedBy(decidedBy));
                NemconDataSource first = open(nemcon, "orders", orders);
                NemconDataSource second = open(nemcon, "stock", "stock")) {
            pay(nemcon, first, second);
        }
    }

    @Test
    void theLossOfOneTransactionIsNoticed() throws Exception {
        payOnce("orders");
        copy("orders", "backup");
        payOnce("orders");
        copy("backup", "orders");

        assertThatThrownBy(() -> payOnce("orders"))
                .isInstanceOfSatisfying(SQLException.class, refused -> assertThat(refused.getSQLState())
                        .isEqualTo("57000"))
                .hasMessageContaining("resource orders is suspended by incident ")
                .hasMessageContaining("its database was restored to an earlier state");
        assertThat(balance("orders")).isEqualTo(99);
    }

    /** One of the two has decided the transaction, and the group heard of it later. */
    @ParameterizedTest
    @ValueSource(strings = {"orders", "stock"})
    void theLossOfADecisionIsNoticedToo(String lost) throws Exception {
        decidedBy = DecidedBy.AUTO;
        payOnce("orders");
        copy(lost, "backup");
        payOnce("orders");
        copy("backup", lost);

        assertThatThrownBy(() -> payOnce("orders"))
                .hasMessageContaining("resource " + lost + " is suspended by incident ");
    }

    @Test
    void aRestoredDatabaseThatLostNothingGoesOn() throws Exception {
        payOnce("orders");
        copy("orders", "backup");
        copy("backup", "orders");

        payOnce("orders");

        assertThat(balance("orders")).isEqualTo(98);
    }

    /** An URL with a mistake in it must not stop the work in the right database. */
    @Test
    void anotherDatabaseOrACopyBesideItIsRefusedByNameAndTheRightOneGoesOn() throws Exception {
        copy("orders", "copied");
        payOnce("orders");

        for (String wrong : new String[] {"stock", "copied"}) {
            assertThatThrownBy(() -> payOnce(wrong))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("resource orders: this is ")
                    .hasMessageContaining("but the group knows another database by that name");
        }
        payOnce("orders");
        assertThat(balance("orders")).isEqualTo(98);
    }

    @Test
    void anUndoLogThatWasRemovedAndInstalledAgainIsTheSameDatabasesOwn() throws Exception {
        payOnce("orders");
        Undo owner = Undo.in(url("orders"), null, null);
        owner.uninstall();
        owner.install("account");

        payOnce("orders");

        assertThat(balance("orders")).isEqualTo(98);
    }
}
