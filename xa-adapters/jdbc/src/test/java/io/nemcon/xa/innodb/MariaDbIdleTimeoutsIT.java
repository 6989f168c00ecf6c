package io.nemcon.xa.innodb;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestMariaDb;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MariaDB has two timeouts that override {@code idle_transaction_timeout} unless they are 0. */
class MariaDbIdleTimeoutsIT extends TestBank {

    private static final String DATABASE = "idle_timeouts";
    private static final String BOTH =
            "select concat(@@idle_write_transaction_timeout, ' ', @@idle_readonly_transaction_timeout)";

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(TestMariaDb.url(DATABASE, TestMariaDb.port()))
                .examine(false)
                .maximumPoolSize(1);
    }

    @AfterEach
    void close() {
        closeSources();
    }

    @ParameterizedTest
    @CsvSource({"9000, 8000, 70 70", "30, 0, 30 0"})
    void onlyLooserOnesAreLoweredAndLaterRestored(int writing, int reading, String inTransaction) throws SQLException {
        TestMariaDb.resetDatabase(DATABASE);
        NemconDataSource orders = open("orders");
        execute(
                orders,
                "set idle_write_transaction_timeout = " + writing + ", idle_readonly_transaction_timeout = " + reading);

        transactions.begin();
        assertThat(query(orders, BOTH)).isEqualTo(inTransaction);
        transactions.rollback();

        orders.unwrap(HikariDataSource.class).getConnection().close();
        assertThat(query(orders, BOTH)).isEqualTo(writing + " " + reading);
    }
}
