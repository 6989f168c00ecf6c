package io.nemcon.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.risk.Risks;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The database refuses a write that the text of a query does not show, and the pool gets its connection back as it was. */
class WriteGuardIT {

    @Test
    void onPostgresql() throws SQLException {
        try (PostgresServer server = PostgresServer.builder().start()) {
            check(
                    server.url(PostgresServer.SUPERUSER, "postgres"),
                    "create function sell() returns int language sql as 'insert into item values (1) returning id'");
        }
    }

    @Test
    void onMySql() throws SQLException {
        try (InnoDbServer server = InnoDbServer.startMySql()) {
            new JdbcTemplate(new DriverManagerDataSource(server.url(""))).execute("create database shop");
            check(
                    server.url("shop"),
                    "create function sell() returns int deterministic begin insert into item values (1); return 1; end");
        }
    }

    private static void check(String url, String createFunction) throws SQLException {
        JdbcTemplate direct = new JdbcTemplate(new DriverManagerDataSource(url));
        direct.execute("create table item (id int)");
        direct.execute(createFunction);
        for (boolean autoCommit : List.of(true, false)) {
            try (HikariDataSource pool = new HikariDataSource()) {
                pool.setJdbcUrl(url);
                pool.setMaximumPoolSize(1);
                pool.setAutoCommit(autoCommit);

                assertThatThrownBy(() -> queryGuarded(pool, "select sell()")).hasMessage("takes no part");
                queryGuarded(pool, "select id from item");
                queryGuarded(pool, "select 1");

                try (Connection next = pool.getConnection();
                        Statement statement = next.createStatement()) {
                    assertThat(statement.executeUpdate("update item set id = 2"))
                            .isZero();
                }
            }
        }
        assertThat(direct.queryForList("select id from item")).isEmpty();
    }

    private static void queryGuarded(HikariDataSource pool, String sql) throws SQLException {
        try (Connection guarded = new WriteGuard("unit", Risks.NONE).around(pool.getConnection(), "takes no part");
                Statement statement = guarded.createStatement()) {
            statement.executeQuery(sql).close();
        }
    }
}
