package io.nemcon.xa.innodb.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.mysql.cj.conf.PropertySet;
import com.mysql.cj.jdbc.JdbcConnection;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.innodb.MySqlAdapter;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** {@link MySqlUndoIT} over Connector/J. */
class MySqlConnectorJUndoIT extends MySqlUndoIT {

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return super.builder(name).property(MySqlAdapter.USE_CONNECTOR_J, "true");
    }

    @Test
    void neverReconnectsEvenIfAPropertyAsksForIt() throws SQLException {
        Undo.in(TestMySql.withMySqlScheme(address(DATABASE)), new Properties()).installAll();
        try (NemconDataSource orders = builder("reconnecting")
                        .property("autoReconnect", "true")
                        .build();
                Connection connection = orders.getConnection()) {
            PropertySet options = connection.unwrap(JdbcConnection.class).getPropertySet();

            assertThat(options.getBooleanProperty("autoReconnect").getValue()).isFalse();
        }
    }

    @Test
    void aBorrowedConnectionGoesBackWithoutAutoCommit() throws SQLException {
        install();
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(TestMySql.withMySqlScheme(url) + "&useLocalSessionState=true");
            pool.setAutoCommit(false);
            pool.setMaximumPoolSize(1);
            try (NemconDataSource orders = builder("orders").borrowFrom(pool).build()) {
                commit(voted(orders, WITHDRAW_TEN));

                try (Connection returned = pool.getConnection()) {
                    assertThat(ask(returned, "select @@autocommit")).isEqualTo("0");
                }
            }
        }
    }
}
