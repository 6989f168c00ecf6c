package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.druid.pool.DruidDataSource;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Vote;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PgBouncer.PoolMode;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPgBouncer;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The query that accompanies PREPARE TRANSACTION is a server-side prepared statement on each connection. No transaction
 * may fail because the server has dropped that statement.
 */
class VoteQueryCacheIT extends PostgresTest {
    private static final String CACHED_EXECUTIONS_QUERY = "select coalesce(sum(generic_plans + custom_plans), 0)"
            + " from pg_prepared_statements where name like 'nemcon_vote%'";

    private final VoteQueryCache cache = new VoteQueryCache();

    @ParameterizedTest
    @CsvSource({
        "prepareThreshold, 5, 3",
        "prepareThreshold, -1, 3",
        "prepareThreshold, 0, 0",
        "preferQueryMode, simple, 0",
        "preferQueryMode, extendedCacheEverything, 3",
        "autosave, always, 3"
    })
    void phaseOneQueryIsCachedUnlessDriverDisablesServerSideStatements(String key, String value, String runs)
            throws SQLException {
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1).property(key, value));

        commitWithdrawals(orders, 3);

        assertThat(balance(1)).isEqualTo("70");
        assertThat(query(orders, CACHED_EXECUTIONS_QUERY)).isEqualTo(runs);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deallocate all",
                "do $$ begin execute 'deallocate all'; end $$",
                "savepoint nemcon_vote; deallocate all",
                "discard plans",
                "set search_path = public, pg_catalog",
                "set local role pg_database_owner"
            })
    void transactionThatDeallocatesStatementsOrChangesSessionCommitsAllWork(String change) throws SQLException {
        TestPostgres.execute(url, "grant usage on schema public to public", "grant all on account to public");
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1));
        commitWithdrawals(orders, 1);

        withdrawTen(orders);
        execute(orders, change);
        update(orders, WITHDRAW_TEN);
        transactions.commit();
        commitWithdrawals(orders, 1);

        assertThat(balance(1)).isEqualTo("60");
        assertThat(preparedCount()).isEqualTo("0");
    }

    @Test
    void commitsSucceedAfterDiscardAllOnBorrowedPool() throws SQLException {
        try (DruidDataSource pool = new DruidDataSource()) {
            pool.setUrl(url);
            pool.setMaxActive(1);
            try (NemconDataSource orders = builder("orders").borrowFrom(pool).build()) {
                commitWithdrawals(orders, 2);
                assertThat(query(orders, CACHED_EXECUTIONS_QUERY)).isEqualTo("2");

                try (Connection connection = pool.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("discard all");
                }
                commitWithdrawals(orders, 2);

                assertThat(balance(1)).isEqualTo("60");
                assertThat(query(orders, CACHED_EXECUTIONS_QUERY)).isEqualTo("0");
            }
        }
    }

    /** The driver sends a message again after this error: see {@link DriverRetry}. */
    @ParameterizedTest
    @CsvSource({"5, false", "0, false", "5, true"})
    void aDeferredTriggerThatFailsLikeAMissingStatementRollsBack(String threshold, boolean deallocates)
            throws SQLException {
        TestPostgres.execute(
                url,
                "create function fail() returns trigger language plpgsql as $$ begin raise sqlstate '26000'; end $$",
                "create constraint trigger fail after delete on account initially deferred"
                        + " for each row execute function fail()");
        NemconDataSource orders = open(builder("orders").maximumPoolSize(1).property("prepareThreshold", threshold));
        commitWithdrawals(orders, 1);
        var transaction = transactions.begin();
        execute(orders, "delete from account" + (deallocates ? "; deallocate all" : ""));
        Branch branch = endWorkAndGetBranch(transaction);

        PrepareAnswer answer = branch.prepare();
        branch.release();

        assertThat(answer.vote()).isEqualTo(Vote.NO);
        assertThat(preparedCount()).isEqualTo("0");

        transactions.begin();
        update(orders, "delete from account");
        assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
        commitWithdrawals(orders, 1);
        assertThat(balance(1)).isEqualTo("80");
    }

    /**
     * Without the reset query, a client finds the other client's prepared statement on the backend. With it, each
     * client loses its own.
     */
    @ParameterizedTest
    @ValueSource(strings = {"server_reset_query_always = 0", "server_reset_query_always = 1"})
    void prepareSucceedsBehindUndetectedPooler(String reset) throws SQLException {
        try (PgBouncer pooler = TestPgBouncer.start(
                        TestPostgres.server(), PoolMode.TRANSACTION, "default_pool_size = 1", reset);
                Connection one = DriverManager.getConnection(TestPostgres.ownerUrl(DATABASE, pooler.port()));
                Connection other = DriverManager.getConnection(TestPostgres.ownerUrl(DATABASE, pooler.port()))) {
            for (Connection client : List.of(one, other, one, other, one)) {
                withdrawAssumingNoPooler(client);
            }
        }

        assertThat(balance(1)).isEqualTo("50");
    }

    private void withdrawAssumingNoPooler(Connection client) throws SQLException {
        client.setAutoCommit(false);
        PostgresSession session = new PostgresSession(client, Duration.ofMinutes(1), null, cache, true);
        try (Statement statement = client.createStatement()) {
            statement.execute(WITHDRAW_TEN);
        }
        String xid = session.prepare("pooled", PostgresSession.XID, VoteQuery.of(true, true), new DeciderTag(7))
                .xid();
        assertThat(queryValue("select tag from (" + PostgresDeciderTags.OF_PREPARED + ") t (id, tag) where id = '" + xid
                        + "'"))
                .isEqualTo("7");
        session.commitPrepared("pooled");
        session.reset();
    }

    private void commitWithdrawals(NemconDataSource source, int count) throws SQLException {
        for (int i = 0; i < count; i++) {
            withdrawTen(source);
            transactions.commit();
        }
    }
}
