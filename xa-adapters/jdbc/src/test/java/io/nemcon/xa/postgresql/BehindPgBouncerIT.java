package io.nemcon.xa.postgresql;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.Shipping;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.internal.WaitingBranch;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.recovery.Listed;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PgBouncer.PoolMode;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPgBouncer;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** PgBouncer in transaction mode, where other clients get the backends that Nemcon has just used. */
class BehindPgBouncerIT extends PostgresTest {

    private static final String SESSION_STATE_QUERY = "select concat_ws(' | ', pg_backend_pid(), current_user,"
            + " nullif(current_setting('nemcon.capture', true), ''),"
            + " (select string_agg(name || '=' || setting, ',' order by name) from pg_settings where source = 'session'"
            // These settings end with their transaction, but their source remains 'session'.
            + " and name not like 'transaction%'"
            + " and name not in ('application_name', 'DateStyle', 'TimeZone', 'client_encoding')),"
            + " (select string_agg(statement, ',') from pg_prepared_statements),"
            + " (select string_agg(objid::text, ',') from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()))";

    private PgBouncer pooler;

    private void startPooler(String... settings) throws Exception {
        pooler = TestPgBouncer.start(TestPostgres.server(), PoolMode.TRANSACTION, settings);
    }

    @AfterEach
    void stopPooler() throws SQLException {
        closeSources();
        if (pooler != null) {
            pooler.close();
        }
        TestPostgres.executeAsSuperuser(url, "drop schema if exists nemcon, nemcon_tx cascade");
    }

    private String poolerUrl() {
        return TestPostgres.ownerUrl(DATABASE, pooler.port());
    }

    private NemconDataSourceBuilder builderBehindPooler(Mode mode) throws SQLException {
        if (mode == Mode.UNDO) {
            Undo.in(poolerUrl(), new Properties()).install("account");
        }
        return builder("orders").url(poolerUrl()).mode(mode);
    }

    @ParameterizedTest
    @CsvSource({
        "TWO_PHASE, extra_float_digits",
        "LOCAL, extra_float_digits",
        "UNDO, extra_float_digits",
        "UNDO, 'extra_float_digits,options'"
    })
    void sharedBackendStaysAliveAndKeepsNoSessionStateOfNemcon(
            Mode mode, String ignoredParameters, @TempDir Path folder) throws Exception {
        startPooler("default_pool_size = 1", "ignore_startup_parameters = " + ignoredParameters);
        String before = TestPostgres.selectValue(poolerUrl(), SESSION_STATE_QUERY);
        NemconDataSourceBuilder builder =
                builderBehindPooler(mode).pool(pool -> pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ"));
        NemconDataSource orders =
                open(mode == Mode.UNDO ? builder.property("nemcon.redo.folder", folder.toString()) : builder);

        // The driver switches to a named server-side statement at the fifth execution.
        for (int i = 0; i < 7; i++) {
            withdrawTen(orders);
            assertThat(query(orders, "show transaction_isolation")).isEqualTo("repeatable read");
            try (Connection connection = orders.getConnection();
                    PreparedStatement statement = connection.prepareStatement("select id from account")) {
                statement.setFetchSize(1);
                assertThat(statement.executeQuery().next()).isTrue();
            }
            if (mode == Mode.LOCAL) {
                assertThat(transactions.commitOnePhase()).isEqualTo(OnePhaseEnd.COMMITTED);
            } else {
                transactions.commit();
            }
            assertThat(registrar.resource("orders").prepared()).isEmpty();
            registrar.resource("orders").tidy();
        }
        if (mode == Mode.UNDO) {
            try (Shipping shipping = registrar.resource("orders").shipping()) {
                assertThat(shipping.copy().finished()).hasSize(7);
            }
        }

        assertThat(balance(1)).isEqualTo("30");
        assertThat(TestPostgres.selectValue(poolerUrl(), SESSION_STATE_QUERY)).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource(
            value = Mode.class,
            names = {"TWO_PHASE", "UNDO"})
    void aBackendThatServesAnotherClientByNowIsNotTerminated(Mode mode) throws Exception {
        startPooler();
        try (FaultProxy proxy = FaultProxy.start(pooler.port());
                Connection other = DriverManager.getConnection(poolerUrl() + "&prepareThreshold=0");
                Statement statement = other.createStatement()) {
            NemconDataSource orders = open(builderBehindPooler(mode)
                    .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                    .maximumPoolSize(1)
                    .answerTimeout(Duration.ofSeconds(3)));
            var transaction = withdrawTen(orders);
            String backend = query(orders, "select pg_backend_pid()");
            Branch branch = endWorkAndGetBranch(transaction);
            proxy.strike(mode == Mode.UNDO ? "nemcon.vote" : "PREPARE TRANSACTION", Fault.SWALLOW_ANSWER);
            CompletableFuture<Vote> vote =
                    CompletableFuture.supplyAsync(() -> branch.prepare().vote());
            proxy.awaitAnswered();
            other.setAutoCommit(false);
            try (ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
                row.next();
                assertThat(row.getString(1))
                        .as("the backend that was free last")
                        .isEqualTo(backend);
            }
            statement.execute("update account set balance = 7 where id = 2");

            assertThat(vote.get()).isEqualTo(Vote.NO);

            branch.release();
            other.commit();
            assertThat(balance(1)).isEqualTo("100");
            assertThat(balance(2)).isEqualTo("7");
        }
    }

    @Test
    void anOnlyDatabaseLearnsItsBackendWhenATransactionNeedsTheCoordinator() throws Exception {
        startPooler();
        NemconDataSource orders = open(builderBehindPooler(Mode.TWO_PHASE).onlyResource(true));
        var transaction = withdrawTen(orders);
        Branch branch = transaction.branch("orders");

        branch.onCoordinated();

        assertThat(requireNonNull(((WaitingBranch) branch).serverConnection()).id())
                .hasToString(query(orders, "select pg_backend_pid()"));
        transactions.commit();
        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void anOnlyDatabaseEndsItsBackendBeforeItJudgesAnUnansweredPrepare() throws Exception {
        startPooler();
        try (FaultProxy proxy = FaultProxy.start(pooler.port())) {
            NemconDataSource orders = open(builderBehindPooler(Mode.TWO_PHASE)
                    .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                    .onlyResource(true)
                    .answerTimeout(Duration.ofSeconds(1)));
            Branch branch = endWorkAndGetBranch(withdrawTen(orders));
            proxy.strike("PREPARE TRANSACTION", Fault.HOLD);

            assertThat(branch.prepare().vote()).isEqualTo(Vote.NO);

            TestPostgres.execute(url, "select 1 from account where id = 1 for update nowait");
            branch.release();
            assertThat(balance(1)).isEqualTo("100");
        }
    }

    @Test
    void theApplicationStillChoosesTheIsolationLevelWithItsFirstStatement() throws Exception {
        startPooler();
        NemconDataSource orders = open(builderBehindPooler(Mode.TWO_PHASE));
        transactions.begin();

        execute(orders, "set transaction isolation level serializable");

        assertThat(query(orders, "show transaction_isolation")).isEqualTo("serializable");
        transactions.rollback();
    }

    private void createRoles() throws SQLException {
        if (queryValue("select 1 from pg_roles where rolname = 'app'") == null) {
            TestPostgres.executeAsSuperuser(url, "create role app login");
        }
        if (queryValue("select 1 from pg_roles where rolname = 'tenant_of_app'") == null) {
            TestPostgres.executeAsSuperuser(url, "create role tenant_of_app role app");
        }
        TestPostgres.execute(
                url, "grant usage on schema public to tenant_of_app", "grant all on account to tenant_of_app");
    }

    private String poolerUrlAsApp() {
        return poolerUrl().replace("user=" + TestPostgres.OWNER, "user=app");
    }

    @Test
    void branchThatRanSetLocalRoleCommits() throws Exception {
        createRoles();
        startPooler();
        NemconDataSource orders = open(builder("orders").url(poolerUrlAsApp()));
        transactions.begin();
        execute(orders, "set local role tenant_of_app");
        update(orders, WITHDRAW_TEN);

        transactions.commit();

        assertThat(balance(1)).isEqualTo("90");
    }

    @Test
    void agentDoesNotSwitchRoleBehindPoolerAndNamesRequiredLogin() throws Exception {
        createRoles();
        startPooler("default_pool_size = 1");
        open(builder("orders").url(poolerUrlAsApp()));
        String before = TestPostgres.selectValue(poolerUrlAsApp(), SESSION_STATE_QUERY);
        TestPostgres.executeAsSuperuser(
                url, "set role tenant_of_app", "begin", WITHDRAW_TEN, "prepare transaction 'theirs'");
        RecoverableResource agent = registrar.resource("orders");
        Listed theirs = agent.prepared().get(0);

        assertThat(agent.commit(theirs)).contains("behind a pooler", "log in as \"tenant_of_app\"");

        assertThat(agent.hindrance()).contains("behind a pooler");
        assertThat(TestPostgres.selectValue(poolerUrlAsApp(), SESSION_STATE_QUERY))
                .isEqualTo(before);
    }

    @Test
    void serverWithTrackActivitiesOffIsRejectedWithRemedy() throws Exception {
        TestPostgres.executeAsSuperuser(url, "alter database " + DATABASE + " set track_activities = off");
        try {
            startPooler();
            assertThatThrownBy(() -> open(builderBehindPooler(Mode.TWO_PHASE)))
                    .hasMessageContaining("track_activities = on");
        } finally {
            TestPostgres.executeAsSuperuser(url, "alter database " + DATABASE + " reset track_activities");
        }
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void timeoutsAreSetForEachTransactionAndAStricterOneIsKept(Mode mode) throws Exception {
        String timeouts = "select current_setting('idle_in_transaction_session_timeout') || ' '"
                + " || current_setting('statement_timeout') || ' ' || current_setting('tcp_user_timeout')";
        TestPostgres.executeAsSuperuser(url, "alter role " + TestPostgres.OWNER + " set statement_timeout = '50s'");
        try {
            startPooler();
            try (NemconDataSource orders = builderBehindPooler(mode).build()) {
                transactions.begin();
                assertThat(PlainSql.text(orders, timeouts)).isEqualTo("70s 50s 0");
                transactions.rollback();

                assertThat(PlainSql.text(orders, timeouts)).isEqualTo("0 50s 0");
            }
        } finally {
            TestPostgres.executeAsSuperuser(url, "alter role " + TestPostgres.OWNER + " reset statement_timeout");
        }
    }
}
