package io.nemcon.xa.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.RequestCounter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestMySql;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** On MySQL a connection of Nemcon's pool stays read-only between read-only transactions, and for nothing else. */
class KeptReadOnlyModeIT {

    private static final String DATABASE = "kept_read_only";
    private static final String QUERY = "select n from counted";
    private static final String UPDATE = "update counted set n = n + 1";

    private final FakeTransactions transactions = new FakeTransactions();

    @Test
    void onlyTheNextReadOnlyTransactionFindsTheMode() throws Exception {
        TestMySql.resetDatabase(DATABASE);
        try (FaultProxy proxy = FaultProxy.start(TestMySql.port())) {
            RequestCounter requests = RequestCounter.startingWith(QUERY, proxy);
            try (NemconDataSource source = NemconDataSource.builder(transactions, new FakeRegistrar(), "shop")
                    .url(TestMySql.url(DATABASE, proxy.port()))
                    .user(TestMySql.USER)
                    .password(TestMySql.PASSWORD)
                    .maximumPoolSize(1)
                    .build()) {
                PlainSql.execute(source, "create table counted (n int)");
                PlainSql.execute(source, "insert into counted values (0)");
                int fewest = Integer.MAX_VALUE;
                runReadOnly(source, QUERY);
                for (int round = 0; round < 4; round++) {
                    int before = requests.count();
                    runReadOnly(source, QUERY);
                    fewest = Math.min(fewest, requests.count() - before);
                }
                assertThat(fewest).as("the query and three XA commands").isEqualTo(4);

                PlainSql.execute(source.unwrap(HikariDataSource.class), UPDATE);
                runReadOnly(source, QUERY);
                PlainSql.execute(source, UPDATE);

                runReadOnly(source, "set session transaction_read_only = 0");
                assertThatThrownBy(() -> runReadOnly(source, UPDATE)).isInstanceOf(SQLException.class);
                transactions.rollback();
                assertThat(PlainSql.number(source, QUERY)).isEqualTo(2);
            }
        }
    }

    private void runReadOnly(NemconDataSource source, String sql) throws SQLException {
        transactions.begin().settings = new BranchSettings(BranchSettings.DEFAULT_ISOLATION, true);
        PlainSql.execute(source, sql);
        transactions.commitOnePhase();
    }
}
