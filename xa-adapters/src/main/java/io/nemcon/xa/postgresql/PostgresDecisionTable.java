package io.nemcon.xa.postgresql;

import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.Door;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The table of decisions in PostgreSQL. It has a schema of its own, so that no search path leads to another table, and
 * nobody who migrates or cleans a schema comes across it. Immutable.
 */
public final class PostgresDecisionTable extends DecisionTable {

    private static final String SCHEMA = "nemcon_tx";
    private static final String TABLE = SCHEMA + ".nemcon_decision";

    /**
     * Query for the role that a connection works in, if that lacks a right to the table; empty if it has all. Fails
     * neither without the schema nor without rights, since the transaction in which it is asked has to go on.
     */
    static final String ROLE_WITHOUT_RIGHTS =
            "select case when case when pg_catalog.has_schema_privilege(pg_catalog.to_regnamespace('" + SCHEMA
                    + "')::pg_catalog.oid, 'usage') then pg_catalog.has_table_privilege('" + TABLE
                    + "', 'select') and pg_catalog.has_table_privilege('" + TABLE
                    + "', 'insert') else false end then '' else pg_catalog.quote_ident(current_user) end";

    /**
     * Removes rows by their keys, with settings that end with its transaction. The index has to be used: after a vacuum
     * the server takes the table for empty, and would compare each of its rows with each of the keys.
     */
    private static final String REMOVE = "select pg_catalog.set_config('synchronous_commit', 'off', true),"
            + " pg_catalog.set_config('enable_seqscan', 'off', true);delete from " + TABLE + " where gtrid = any (?)";

    private static final long PATIENCE_MS = 5_000;
    private static final long LOOK_EVERY_MS = 50;

    public PostgresDecisionTable() {
        super(TABLE);
    }

    /** Reads the catalog, because the server would log the error of a query on a missing table. */
    @Override
    protected boolean isThere(Connection connection) throws SQLException {
        return text(
                        connection,
                        "select 1 from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace"
                                + " where n.nspname = '" + SCHEMA + "' and c.relname = 'nemcon_decision'")
                != null;
    }

    @Override
    protected boolean mayWrite(Connection connection) throws SQLException {
        return "t"
                .equals(text(
                        connection,
                        "select has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select')"
                                + " and has_table_privilege(c.oid, 'insert') and has_table_privilege(c.oid, 'delete')"
                                + " from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid = c.relnamespace"
                                + " where n.nspname = '" + SCHEMA + "' and c.relname = 'nemcon_decision'"));
    }

    /**
     * Whether this user may create the schema, and nobody replicates every table of this database. Subscribers stop at
     * a change of a table that they lack, and the server then keeps its log for them until the disk is full.
     */
    @Override
    protected String hindranceToMake(Connection connection) throws SQLException {
        String hindrance = text(
                connection,
                "select case when not has_database_privilege(current_database(), 'create') then 'this user may not"
                        + " create it' else (select 'publication ' || quote_ident(pubname) || ' would send it to"
                        + " subscribers, which stop at a table that they lack: create it there first' from"
                        + " pg_catalog.pg_publication where puballtables limit 1) end");
        return hindrance == null ? "" : hindrance;
    }

    @Override
    protected List<String> create() {
        return List.of(
                "CREATE SCHEMA IF NOT EXISTS " + SCHEMA,
                "CREATE TABLE IF NOT EXISTS " + name()
                        + " (gtrid text COLLATE \"C\" PRIMARY KEY, outcome char(1) NOT NULL,"
                        + " decided_at bigint NOT NULL)");
    }

    /** Also {@code pg_dump} by a user who may only read the application's own schema. */
    @Override
    protected List<String> letOthersRead() {
        return List.of("GRANT USAGE ON SCHEMA " + SCHEMA + " TO PUBLIC", "GRANT SELECT ON " + TABLE + " TO PUBLIC");
    }

    @Override
    protected String grant(String user) {
        return super.grant(user) + "; GRANT USAGE ON SCHEMA " + SCHEMA + " TO " + user;
    }

    /** Removes the rows in one round trip, whose commit does not wait for the disk. */
    @Override
    protected void remove(Connection connection, List<Gtrid> gtrids) throws SQLException {
        Array keys = connection.createArrayOf(
                "text", gtrids.stream().map(Gtrid::toString).toArray());
        try (PreparedStatement delete = connection.prepareStatement(REMOVE)) {
            delete.setArray(1, keys);
            delete.execute();
        }
    }

    /**
     * Ends the sessions that an insert of the same row waits for. The server names them only while somebody waits, so
     * another connection does that.
     */
    @Override
    protected void endHolder(Connection connection, Gtrid gtrid, Door others) throws SQLException {
        try (Connection waiting = others.open(PATIENCE_MS)) {
            String pid = text(waiting, "select pg_catalog.pg_backend_pid()");
            Thread insertion = new Thread(
                    () -> {
                        try {
                            insertAborted(waiting, gtrid);
                        } catch (SQLException later) {
                            // the caller looks again
                        }
                    },
                    "nemcon-asking");
            insertion.setDaemon(true);
            insertion.start();
            while (insertion.isAlive()) {
                text(
                        connection,
                        "select count(pg_catalog.pg_terminate_backend(holder)) from unnest(pg_catalog.pg_blocking_pids("
                                + pid + ")) holder");
                TimeUnit.MILLISECONDS.timedJoin(insertion, LOOK_EVERY_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while a decision was waited for", "57014", e);
        }
    }
}
