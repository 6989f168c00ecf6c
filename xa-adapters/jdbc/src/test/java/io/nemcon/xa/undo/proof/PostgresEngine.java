package io.nemcon.xa.undo.proof;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * One PostgreSQL server for all tests of this package in this JVM. It forces nothing to disk, for no test here crashes
 * it.
 */
final class PostgresEngine implements TestServer {

    private static final String SILENCING_OWNER = "silencing_owner";
    private static final PostgresServer SERVER = start();

    private final String owner;
    private final boolean superuserInstalls;

    /** The tables' owner installs the undo log, and has no other rights. */
    PostgresEngine() {
        this(TestPostgres.OWNER, false);
    }

    private PostgresEngine(String owner, boolean superuserInstalls) {
        this.owner = owner;
        this.superuserInstalls = superuserInstalls;
    }

    /** The owner may also set {@code session_replication_role}, as the installation advises. */
    static PostgresEngine withTheRightToSilenceTriggers() {
        return new PostgresEngine(SILENCING_OWNER, false);
    }

    /** The superuser installs the undo log, which then has event triggers. All else is still done by the owner. */
    static PostgresEngine installedBySuperuser() {
        return new PostgresEngine(TestPostgres.OWNER, true);
    }

    private static PostgresServer start() {
        try {
            PostgresServer server = PostgresServer.builder()
                    .setting("fsync", "off")
                    .setting("synchronous_commit", "off")
                    .setting("full_page_writes", "off")
                    .setting("max_prepared_transactions", "8")
                    .start();
            TestPostgres.administer(
                    TestPostgres.handToOwner(server),
                    "create role " + SILENCING_OWNER + " login",
                    "grant set on parameter session_replication_role to " + SILENCING_OWNER);
            return server;
        } catch (SQLException e) {
            throw new IllegalStateException("the owner's role was not created", e);
        }
    }

    @Override
    public ProofDialect dialect() {
        return new PostgresDialect();
    }

    @Override
    public void make(String database) throws SQLException {
        TestPostgres.administer(
                url("postgres"),
                "drop database if exists " + database + " with (force)",
                "create database " + database + " owner " + owner);
    }

    @Override
    public String url(String database) {
        return TestPostgres.as(owner, TestPostgres.ownerUrl(database, SERVER.port()));
    }

    @Override
    public Connection connect(String database, Properties more) throws SQLException {
        return DriverManager.getConnection(url(database), more);
    }

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String database) {
        return source.url(url(database));
    }

    /**
     * An agent's round with each vote. So triggers pass by as many rows as they may without a look into the undo log.
     * The number is computed here, since {@code settled_now()} takes a branch that is not committed yet for one of
     * another server.
     */
    @Override
    public void install(String database, String... tables) throws SQLException {
        String installer = superuserInstalls ? TestPostgres.asAdmin(url(database)) : url(database);
        try (Connection connection = DriverManager.getConnection(installer)) {
            install(connection, database, List.of(tables), superuserInstalls ? List.of(owner) : List.of());
        }
        TestPostgres.administer(
                url(database),
                "set event_triggers = off",
                "create schema if not exists agent",
                "create or replace function agent.round() returns trigger language plpgsql security definer as $$ begin"
                        + " perform setval('nemcon.settled_before', nemcon.this_run() + least(pg_snapshot_xmin(pg_current_snapshot())::text::bigint,"
                        + " (select min(b.tx::text::bigint) from nemcon.branch b where b.state in ('V', 'U'))));"
                        + " return null; end $$",
                "create or replace trigger round after insert on nemcon.branch"
                        + " for each statement execute function agent.round()");
    }

    @Override
    public String images() {
        return "nemcon.image_1";
    }

    @Override
    public List<String> withoutTriggers(String database, String table) {
        return List.of("alter table " + table + " disable trigger user");
    }

    @Override
    public Map<String, String> impatience() {
        return Map.of("options", "-c lock_timeout=20ms");
    }
}
