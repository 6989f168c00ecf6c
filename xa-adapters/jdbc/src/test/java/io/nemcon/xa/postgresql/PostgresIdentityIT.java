package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which database an URL leads to, and what becomes of one that the group does not know by that name. */
class PostgresIdentityIT extends PostgresTest {

    @TempDir
    private Path folder;

    /** A test's throw-away server, or an URL with a mistake in it. */
    @Test
    void anotherServerIsRefusedByNameAndTheRightOneGoesOn() throws Exception {
        transferOnce(url);
        try (PostgresServer other = PostgresServer.builder()
                .setting("max_prepared_transactions", "8")
                .start()) {
            assertThatThrownBy(() -> transferOnce(TestPostgres.handToOwner(other)))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("resource orders: this is PostgreSQL ")
                    .hasMessageContaining("but the group knows another database by that name")
                    .hasMessageContaining("delete the folder of its ledger, " + folder.toAbsolutePath());
        }
        transferOnce(url);
        assertThat(balance(1)).isEqualTo("98");
    }

    private void transferOnce(String where) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder).name("shop"));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(where)
                        .examine(false)
                        .build();
                NemconDataSource stock = NemconDataSource.builder(nemcon, "stock")
                        .url(url)
                        .examine(false)
                        .build()) {
            nemcon.userTransaction().begin();
            try {
                update(orders, "update account set balance = balance - 1 where id = 1");
                update(stock, "update account set balance = balance + 1 where id = 2");
                nemcon.userTransaction().commit();
            } catch (SQLException refused) {
                nemcon.userTransaction().rollback();
                throw refused;
            }
        }
    }

    @Test
    void aDatabaseThatWasMadeAnewInItsOwnServerTakesItsPlaceAndOneBesideItDoesNot() throws Exception {
        TestPostgres.empty("first");
        String first = message("first");
        assertThat(first).matches("PostgreSQL \\d+, cluster \\d+, database \\d+ 'first'");
        TestPostgres.empty("second");
        assertThat(succeeds("second", first)).as("while the first is there").isFalse();
        String server = TestPostgres.adminUrl("postgres", TestPostgres.port());

        TestPostgres.execute(server, "alter database first rename to renamed");
        assertThat(succeeds("renamed", first)).isTrue();
        TestPostgres.execute(server, "drop database renamed");
        assertThat(succeeds("second", first)).as("when it is gone").isTrue();
        TestPostgres.execute(server, "drop database second");
    }

    @Test
    void anUpgradeMakesAnotherClusterOfALaterVersion() throws Exception {
        assertThat(succeeds(DATABASE, "PostgreSQL 9, cluster 12, database 5 'bank'"))
                .isTrue();
        assertThat(succeeds(DATABASE, "PostgreSQL 99, cluster 12, database 5 'bank'"))
                .isFalse();
        assertThat(succeeds(DATABASE, "MariaDB")).isFalse();
    }

    private static String message(String database) throws SQLException {
        try (Connection connection = connect(database)) {
            return PostgresIdentity.wordsOf(question -> ask(connection, question));
        }
    }

    private static boolean succeeds(String database, String before) throws SQLException {
        try (Connection connection = connect(database)) {
            return PostgresIdentity.succeeds(question -> ask(connection, question), before);
        }
    }

    private static Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(TestPostgres.ownerUrl(database, TestPostgres.port()));
    }

    private static String ask(Connection connection, String question) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(question)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }
}
