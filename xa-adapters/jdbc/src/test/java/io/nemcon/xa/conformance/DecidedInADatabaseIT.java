package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestPostgres;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two real databases, one of which decides by its own commit, under a real client. */
class DecidedInADatabaseIT {

    @TempDir
    Path folder;

    private String orders;
    private String stock;
    private Nemcon nemcon;

    @BeforeEach
    void start() throws Exception {
        TestPostgres.empty("decided");
        orders = TestPostgres.ownerUrl("decided", TestPostgres.port());
        TestPostgres.execute(orders, "create table item (id int primary key deferrable initially deferred)");
        TestMariaDb.empty("decided");
        stock = TestMariaDb.url("decided", TestMariaDb.port());
        TestMariaDb.execute(stock, "create table item (id int primary key)");
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.AUTO));
    }

    @AfterEach
    void stop() {
        nemcon.close();
    }

    private static void insert(NemconDataSource source, int id) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("insert into item values (" + id + ")");
        }
    }

    @Test
    void bothAreCommittedOrNone() throws Exception {
        try (NemconDataSource postgres =
                        NemconDataSource.builder(nemcon, "orders").url(orders).build();
                NemconDataSource mariaDb =
                        NemconDataSource.builder(nemcon, "stock").url(stock).build()) {
            for (int i = 0; i < 20; i++) {
                nemcon.userTransaction().begin();
                insert(postgres, i);
                insert(mariaDb, i);
                nemcon.userTransaction().commit();
            }
            nemcon.userTransaction().begin();
            insert(mariaDb, 100);
            insert(postgres, 1); // refused when it is to prepare or commit, and not before
            assertThatThrownBy(() -> nemcon.userTransaction().commit()).isInstanceOf(RollbackException.class);
        }
        assertThat(TestPostgres.ask(orders, "select count(*) from item")).isEqualTo("20");
        assertThat(TestPostgres.ask(orders, "select count(*) from pg_prepared_xacts where database = 'decided'"))
                .isEqualTo("0");
        assertThat(TestMariaDb.ask(stock, "select count(*) from item")).isEqualTo("20");
        assertThat(TestMariaDb.ask(stock, "show tables like 'nemcon_decision'"))
                .as("MariaDB decides nothing")
                .isNull();
    }
}
