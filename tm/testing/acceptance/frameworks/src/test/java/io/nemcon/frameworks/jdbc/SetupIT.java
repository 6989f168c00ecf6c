package io.nemcon.frameworks.jdbc;

import static io.nemcon.frameworks.contract.Integration.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import io.nemcon.xa.setup.NemconSettings;
import io.nemcon.xa.setup.NemconSetup;
import jakarta.transaction.UserTransaction;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The code that the manual shows for frameworks without a module, such as Micronaut. */
@OnTwoDatabases
class SetupIT {

    private static void order(NemconSetup setup) throws Exception {
        UserTransaction tx = setup.client().userTransaction();
        tx.begin();
        try {
            execute(setup.dataSource("orders"), "INSERT INTO item_ordered(item) VALUES (42)");
            execute(setup.dataSource("stock"), "UPDATE item SET pieces = pieces - 1 WHERE id = 42");
        } catch (SQLException | RuntimeException failed) {
            tx.rollback();
            throw failed;
        }
        tx.commit();
    }

    @Test
    void bothDatabasesChangeOrNone(TwoDatabases databases) throws Exception {
        try (NemconSetup setup = NemconSetup.open(NemconSettings.of(Map.of(
                "nemcon.in-memory", "true",
                "nemcon.datasource.orders.url", databases.url("orders"),
                "nemcon.datasource.stock.url", databases.url("stock"))))) {
            databases.execute("stock", "UPDATE item SET pieces = 1");

            order(setup);
            assertThatThrownBy(() -> order(setup)).isInstanceOf(SQLException.class);
        }

        assertThat(databases.ordersCommitted()).isEqualTo(1);
        assertThat(databases.piecesCommitted()).isZero();
    }
}
