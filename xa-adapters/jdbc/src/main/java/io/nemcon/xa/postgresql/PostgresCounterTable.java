package io.nemcon.xa.postgresql;

import io.nemcon.agent.internal.CounterRows;
import io.nemcon.xa.failover.CounterTable;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** The table of commit counters in PostgreSQL, beside that of the decisions. Thread-safe. */
final class PostgresCounterTable extends CounterTable {

    private static final String SCHEMA = "nemcon_tx";

    private static final String CATALOG = " from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid ="
            + " c.relnamespace where n.nspname = '" + SCHEMA + "' and c.relname = '" + NAME + "'";

    /** Subscribers stop at a change of a table that they lack, and the server then keeps its log for them. */
    private static final String CREATE_OBSTACLE = "select case when not coalesce(has_schema_privilege(to_regnamespace('"
            + SCHEMA + "')::oid, 'create'), has_database_privilege(current_database(), 'create')) then 'this user may"
            + " not create it' else (select 'publication ' || quote_ident(pubname) || ' would replicate it, and"
            + " subscribers that lack the table would stop: create it on them first' from pg_catalog.pg_publication"
            + " where puballtables limit 1) end";

    private static final String MAY_WRITE = "select has_schema_privilege(n.oid, 'usage') and (select"
            + " bool_and(has_table_privilege(c.oid, one)) from unnest('{select,insert,update,delete}'::text[]) one)"
            + CATALOG;

    private static final String STORE_ENDED_BELOW =
            "SAVEPOINT nemcon_step;insert into " + SCHEMA + "." + NAME + " values ("
                    + CounterRows.ENDED_BELOW_KEY
                    + ", pg_catalog.pg_snapshot_xmin(pg_catalog.pg_current_snapshot())::text::bigint)"
                    + " on conflict (writer) do update set steps = excluded.steps;";

    /** Becomes false on a server that does not tell this user its snapshots. */
    private volatile boolean storesEndedBelow = true;

    PostgresCounterTable() {
        super(SCHEMA + "." + NAME);
    }

    @Override
    protected boolean mayLag(Connection connection) throws SQLException {
        return "t"
                .equals(PostgresFunctions.ifAvailable(
                        query -> Queries.text(connection, query), "select pg_catalog.pg_is_in_recovery()"));
    }

    /**
     * The cluster's id shows another server, and the transaction ids show a physical backup from before the table. What
     * they miss is a dump that is restored into a database which was created anew.
     */
    @Override
    protected String incarnation(Connection connection, String server) throws SQLException {
        return String.valueOf(
                Queries.text(connection, "select oid from pg_catalog.pg_database where datname = current_database()"));
    }

    /** Nothing else tells a cluster that {@code pg_upgrade} has made from any other of that version. */
    @Override
    public boolean needsStoredId(String previousIdentity, String identity) {
        PostgresIdentity before = PostgresIdentity.parse(previousIdentity);
        PostgresIdentity now = PostgresIdentity.parse(identity);
        return before != null && now != null && !before.cluster().equals(now.cluster());
    }

    @Override
    protected boolean isBelow(Connection connection, long number) throws SQLException {
        String query = "select pg_catalog.pg_snapshot_xmax(pg_catalog.pg_current_snapshot()) < '" + number + "'::xid8";
        return "t".equals(Queries.text(connection, query));
    }

    @Override
    protected boolean mayExist(Connection connection) throws SQLException {
        return Queries.text(connection, "select 1" + CATALOG) != null;
    }

    @Override
    protected boolean saysMissing(SQLException refusal) {
        return "42P01".equals(refusal.getSQLState());
    }

    @Override
    protected Optional<String> obstacle(Connection connection) throws SQLException {
        String mayWrite = Queries.text(connection, MAY_WRITE);
        if (mayWrite == null) {
            return Optional.ofNullable(Queries.text(connection, CREATE_OBSTACLE));
        }
        return mayWrite.equals("t") ? Optional.empty() : Optional.of("this user lacks privileges on it");
    }

    /** Everybody may read it: agents have to, and {@code pg_dump} fails on a table that its user can't read. */
    @Override
    protected List<String> createSql() {
        return List.of(
                "CREATE SCHEMA IF NOT EXISTS " + SCHEMA,
                "CREATE TABLE IF NOT EXISTS " + name() + " (writer bigint PRIMARY KEY, steps bigint NOT NULL)",
                "GRANT USAGE ON SCHEMA " + SCHEMA + " TO PUBLIC",
                "GRANT SELECT ON " + name() + " TO PUBLIC");
    }

    @Override
    protected String consequence() {
        return "only transaction ids show lost commits, which misses a restored dump and ids that were used again";
    }

    /** Stores {@link CounterRows#endedBelow}. */
    @Override
    protected void endStep(Connection connection) throws SQLException {
        boolean stores = storesEndedBelow;
        try {
            commitAfter(stores ? STORE_ENDED_BELOW : "", connection);
        } catch (SQLException e) {
            if (!stores || !PostgresErrors.isUnavailable(e)) {
                throw e;
            }
            storesEndedBelow = false;
            commitAfter("ROLLBACK TO SAVEPOINT nemcon_step;", connection);
        }
    }

    /** Has the commit wait for the disk and the synchronous standby. Any warning counts as a cancelled wait. */
    private static void commitAfter(String statements, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(SynchronousCommit.WAIT_SECONDS);
            statement.execute(statements + "select " + SynchronousCommit.FORCED + ";COMMIT");
            if (statement.getWarnings() != null) {
                throw new SQLException(
                        "the synchronous standby has not confirmed the step of the commit counter",
                        SynchronousCommit.UNRESOLVED,
                        statement.getWarnings());
            }
        }
    }

    @Override
    protected boolean force(Connection connection) {
        return true;
    }

    @Override
    protected boolean probesCreation(Connection connection) {
        return true;
    }
}
