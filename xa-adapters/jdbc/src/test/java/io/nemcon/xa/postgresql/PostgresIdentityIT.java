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

/**
 * Tests how Nemcon identifies the database behind a URL, and that it rejects a different database under a known
 * resource name.
 */
class PostgresIdentityIT extends PostgresTest {

    @TempDir
    private Path folder;

    /** The other server stands for a throwaway test server, or for a mistake in the URL. */
    @Test
    void otherServerUnderKnownResourceNameIsRejectedAndOriginalStillWorks() throws Exception {
        transferOnce(url);
        try (PostgresServer other = PostgresServer.builder()
                .setting("max_prepared_transactions", "8")
                .start()) {
            assertThatThrownBy(() -> transferOnce(TestPostgres.createOwnerRole(other)))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("resource orders: this is PostgreSQL ")
                    .hasMessageContaining("but the group knows another database by that name")
                    .hasMessageContaining("remove --all --settled --ledger " + folder.toAbsolutePath());
        }
        transferOnce(url);
        assertThat(balance(1)).isEqualTo("98");
    }

    private void transferOnce(String ordersUrl) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder).name("shop"));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(ordersUrl)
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
    void otherDatabaseOnSameServerIsAcceptedOnlyAfterOriginalWasDropped() throws Exception {
        TestPostgres.resetDatabase("first");
        String first = identityOf("first");
        assertThat(first).matches("PostgreSQL \\d+, cluster \\d+, database \\d+ 'first'");
        TestPostgres.resetDatabase("second");
        assertThat(isAcceptedAsSuccessor("second", first))
                .as("while the first is there")
                .isFalse();
        String server = TestPostgres.adminUrl("postgres", TestPostgres.port());

        TestPostgres.execute(server, "alter database first rename to renamed");
        assertThat(isAcceptedAsSuccessor("renamed", first)).isTrue();
        TestPostgres.execute(server, "drop database renamed");
        assertThat(isAcceptedAsSuccessor("second", first)).as("when it is gone").isTrue();
        TestPostgres.execute(server, "drop database second");
    }

    @Test
    void otherClusterIsAcceptedAsUpgradeOnlyIfItsVersionIsNewer() throws Exception {
        assertThat(isAcceptedAsSuccessor(DATABASE, "PostgreSQL 9, cluster 12, database 5 'bank'"))
                .isTrue();
        assertThat(isAcceptedAsSuccessor(DATABASE, "PostgreSQL 99, cluster 12, database 5 'bank'"))
                .isFalse();
        assertThat(isAcceptedAsSuccessor(DATABASE, "MariaDB")).isFalse();
    }

    private static String identityOf(String database) throws SQLException {
        try (Connection connection = connect(database)) {
            return PostgresIdentity.wordsOf(sql -> queryValue(connection, sql));
        }
    }

    private static boolean isAcceptedAsSuccessor(String database, String previousIdentity) throws SQLException {
        try (Connection connection = connect(database)) {
            return PostgresIdentity.succeeds(sql -> queryValue(connection, sql), previousIdentity);
        }
    }

    private static Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(TestPostgres.ownerUrl(database, TestPostgres.port()));
    }

    private static String queryValue(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }
}
