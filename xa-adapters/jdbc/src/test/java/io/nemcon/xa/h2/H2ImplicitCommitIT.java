package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.FakeTransactions.Transaction;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestH2Server;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a statement which makes H2 commit implicitly is either refused, or reported both immediately and when the
 * branch ends.
 */
class H2ImplicitCommitIT extends TestBank {

    private static final List<String> POSSIBLY_COMMITTING_STATEMENTS = List.of(
            "SET REFERENTIAL_INTEGRITY FALSE",
            "SET REFERENTIAL_INTEGRITY TRUE",
            "SET MODE REGULAR",
            "SET IGNORECASE FALSE",
            "SET DEFAULT_LOCK_TIMEOUT 1000",
            "SET LOCK_TIMEOUT 1000",
            "SET SCHEMA PUBLIC",
            "SET TIME ZONE 'UTC'",
            "SET @A = 1",
            "SET DB_CLOSE_DELAY -1",
            "SET AUTOCOMMIT TRUE",
            "SET QUERY_TIMEOUT 0",
            "SET MAX_MEMORY_ROWS 10000",
            "SET WRITE_DELAY 500",
            "SET THROTTLE 0",
            "SET CACHE_SIZE 16384",
            "REFRESH MATERIALIZED VIEW mv",
            "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED",
            "CHECKPOINT",
            "CHECKPOINT SYNC",
            "CALL 1",
            "EXPLAIN ANALYZE SELECT 1",
            "HELP",
            "ANALYZE",
            "BEGIN",
            "USE PUBLIC",
            "ALTER SEQUENCE s RESTART WITH 1",
            "SELECT NEXT VALUE FOR s",
            "EXECUTE IMMEDIATE 'SET MODE REGULAR'",
            "EXECUTE IMMEDIATE 'COMMIT'",
            LOOKS_LIKE_BLOCK + "COMMIT",
            LOOKS_LIKE_BLOCK + "SET MODE REGULAR",
            LOOKS_LIKE_BLOCK + "ROLLBACK",
            "// a comment\nCOMMIT",
            "--x\rCOMMIT",
            "/* /* */ */ COMMIT");

    private String url;

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name)
                .url(url)
                .user("sa")
                .password("")
                .examine(false)
                .maximumPoolSize(2);
    }

    @AfterEach
    void close() {
        closeSources();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void implicitlyCommittedWorkIsNeverReportedAsCleanlyRolledBack(boolean server) throws SQLException {
        url = server ? TestH2Server.url("hidden", TestH2Server.port()) : "jdbc:h2:mem:hidden";
        try (Connection keeper = DriverManager.getConnection(url, "sa", "");
                Statement admin = keeper.createStatement()) {
            admin.execute("drop all objects");
            for (String sql : ACCOUNT_SETUP_STATEMENTS) {
                admin.execute(sql);
            }
            admin.execute("create sequence s");
            admin.execute("create materialized view mv as select count(*) c from account");
            NemconDataSource orders = open("orders");
            for (String sql : POSSIBLY_COMMITTING_STATEMENTS) {
                admin.execute("update account set balance = 100");
                Transaction transaction = withdrawTen(orders);
                String refusal = "";
                try {
                    execute(orders, sql);
                } catch (SQLException e) {
                    refusal = e.getMessage();
                }
                TwoPhaseBranch branch = (TwoPhaseBranch) endWorkAndGetBranch(transaction);
                branch.rollback();
                branch.release();
                boolean committed = balance(admin) == 90;
                if (committed) {
                    assertThat(refusal).as(sql).contains("committed");
                    assertThat(transaction.rollbackOnly).as(sql).isTrue();
                }
                assertThat(branch.partCommitted())
                        .as(sql)
                        // H2 does not reveal whether the statement committed or rolled back.
                        .matches(committed ? ".+ committed.*" : "(.+ may be committed)?");
            }
        }
    }

    private static int balance(Statement admin) throws SQLException {
        try (ResultSet rows = admin.executeQuery("select balance from account where id = 1")) {
            rows.next();
            return rows.getInt(1);
        }
    }
}
