package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.commit.Ended;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.timeouts.ServerTimeouts;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that speak PostgreSQL's protocol, but lack some of its functions or refuse to run them. */
class LookAlikeIT extends PostgresTest {

    private static final String TRANSACTION_IDS =
            "pg_current_xact_id pg_current_xact_id_if_assigned pg_xact_status txid_current";
    private static final String NEW_TRANSACTION_ID = "pg_current_xact_id";
    private static final String START_TIME = "pg_postmaster_start_time";
    private static final String LOG_POSITIONS = "pg_current_wal_insert_lsn pg_last_wal_replay_lsn";
    private static final String LOG = LOG_POSITIONS + " pg_walfile_name pg_control_system";
    private static final AtomicInteger DATABASES = new AtomicInteger();

    static Stream<Arguments> servers() {
        return Stream.of(false, true)
                .flatMap(listed -> Stream.of(
                        Arguments.of(TRANSACTION_IDS, listed, Mode.LOCAL),
                        Arguments.of(NEW_TRANSACTION_ID, listed, Mode.LOCAL),
                        Arguments.of(START_TIME, listed, Mode.LOCAL),
                        Arguments.of(TRANSACTION_IDS + " " + START_TIME + " " + LOG, listed, Mode.LOCAL),
                        Arguments.of(LOG, listed, Mode.LOCAL),
                        Arguments.of(LOG, listed, Mode.TWO_PHASE),
                        Arguments.of(LOG_POSITIONS, listed, Mode.TWO_PHASE)));
    }

    @ParameterizedTest
    @MethodSource("servers")
    void transactionsCommitAndRollBackWithAnotherDatabase(String functions, boolean listed, Mode mode)
            throws Exception {
        String lookAlike = databaseWithout(functions, listed);
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().decidedBy(DecidedBy.AUTO));
                NemconDataSource first = NemconDataSource.builder(nemcon, "first")
                        .url(lookAlike)
                        .mode(mode)
                        .maximumPoolSize(1)
                        .build();
                NemconDataSource second = NemconDataSource.builder(nemcon, "second")
                        .url(url)
                        .maximumPoolSize(1)
                        .build()) {
            UserTransaction transaction = nemcon.userTransaction();
            transaction.begin();
            update(first, WITHDRAW_TEN);
            update(second, WITHDRAW_TEN);
            transaction.commit();

            for (List<NemconDataSource> sources : List.of(List.of(first), List.of(first, second))) {
                transaction.begin();
                for (NemconDataSource source : sources) {
                    update(source, WITHDRAW_TEN);
                }
                assertThatThrownBy(() -> update(first, "insert into account values (1, 0)"))
                        .isInstanceOf(SQLException.class);
                assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
            }

            assertThat(query(first, "select balance from account where id = 1")).isEqualTo("90");
            assertThat(balance(1)).isEqualTo("90");
            try (RecoverableResource agent = DatabaseResourceAdapter.open(first)) {
                assertThat(agent.prepared()).isEmpty();
                assertThat(agent.hindrance()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TRANSACTION_IDS, NEW_TRANSACTION_ID, START_TIME})
    void twoPhaseModeIsRefusedWithTheRemedy(String functions) throws SQLException {
        NemconDataSourceBuilder builder =
                builder("orders").url(databaseWithout(functions, false)).examine(false);

        assertThatThrownBy(builder::build).hasMessageContainingAll("does not exist", "use local mode");
    }

    @ParameterizedTest
    @ValueSource(strings = {TRANSACTION_IDS, START_TIME, LOG})
    void agentTellsCommittedDecisionFromMissingOne(String functions) throws Exception {
        transactions.lastResourceCommitEnabled = true;
        NemconDataSource orders =
                open(builder("orders").url(databaseWithout(functions, false)).mode(Mode.LOCAL));
        FakeTransactions.Transaction committed = withdrawTen(orders);
        Branch branch = endWorkAndGetBranch(committed);
        assertThat(branch.decide()).isEqualTo(OnePhaseEnd.COMMITTED);
        branch.release();

        assertThat(registrar.resource("orders").decidedToCommit(committed.gtrid))
                .isTrue();
        assertThat(registrar.resource("orders").decidedToCommit(transactions.begin().gtrid))
                .isFalse();
    }

    @Test
    void commitThatTheDriverWouldRepeatIsReportedAsRolledBack() throws Exception {
        String quiet = databaseWithout(TRANSACTION_IDS, false) + "&options=-c%20client_min_messages=error";
        TestPostgres.execute(
                quiet,
                "create function fail() returns trigger language plpgsql as $$ begin raise sqlstate '26000'; end $$",
                "create constraint trigger fail after update on account initially deferred for each row execute function fail()");
        withdrawTen(open(builder("orders").url(quiet).mode(Mode.LOCAL)));

        assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
    }

    @Test
    void workThatAutosaveHasDiscardedIsNotReportedAsCommitted() throws Exception {
        NemconDataSource orders = open(builder("orders")
                .url(databaseWithout(TRANSACTION_IDS, false) + "&autosave=always")
                .mode(Mode.LOCAL));
        withdrawTen(orders);
        assertThatThrownBy(() -> execute(orders, "set transaction isolation level serializable"))
                .isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> execute(orders, WITHDRAW_TEN)).isInstanceOf(SQLException.class);

        assertThat(transactions.commitOnePhase().ended()).isEqualTo(Ended.ROLLED_BACK);
    }

    @Test
    void tryingTheFunctionsOfPostgresItselfUsesUpNoTransactionId() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            assertThat(PostgresFunctions.lacking(connection)).isEmpty();

            ResultSet assigned = statement.executeQuery("select 1 where pg_current_xact_id_if_assigned() is not null");
            assertThat(assigned.next()).isFalse();
        }
    }

    /** On Windows the server accepts the setting, and goes on showing 0. */
    @Test
    void doctorPromisesNoShortTimeIfTheServerIgnoresTcpUserTimeout() throws SQLException {
        String database = "look_alike_" + DATABASES.incrementAndGet();
        TestPostgres.resetDatabase(database);
        String url = TestPostgres.ownerUrl(database, TestPostgres.port());
        try (Connection connection = DriverManager.getConnection(url)) {
            assertThat(ServerTimeouts.check(connection, true).orElseThrow().words())
                    .contains("45 seconds");
            TestPostgres.executeAsSuperuser(url, """
                    alter function set_config rename to real_set_config;
                    create function pg_catalog.set_config(text, text, boolean) returns text language sql as
                      $$ select real_set_config($1, case $1 when 'tcp_user_timeout' then '0' else $2 end, $3) $$""");

            assertThat(ServerTimeouts.check(connection, true).orElseThrow().words())
                    .contains("after the transaction's timeout")
                    .doesNotContain("45 seconds");
        }
    }

    /** Creates a database without these functions. If they are listed, they stay in its catalog and only fail. */
    private static String databaseWithout(String functions, boolean listed) throws SQLException {
        String database = "look_alike_" + DATABASES.incrementAndGet();
        TestPostgres.resetDatabase(database);
        String url = TestPostgres.ownerUrl(database, TestPostgres.port());
        TestPostgres.execute(url, ACCOUNT_SETUP_STATEMENTS.toArray(String[]::new));
        TestPostgres.executeAsSuperuser(url, """
                do $$ declare f record; begin
                  for f in select oid, proname, pg_get_function_arguments(oid) arguments, pg_get_function_result(oid) result
                           from pg_proc where proname = any (string_to_array('%s', ' ')) loop
                    execute format('alter function %%s rename to gone_%%s', f.oid::regprocedure, f.proname);
                    continue when not %s;
                    execute format('create function pg_catalog.%%s(%%s) returns %%s language plpgsql as %%L',
                        f.proname, f.arguments, f.result, 'begin raise feature_not_supported; end');
                  end loop;
                end $$""".formatted(functions, listed));
        return url;
    }
}
