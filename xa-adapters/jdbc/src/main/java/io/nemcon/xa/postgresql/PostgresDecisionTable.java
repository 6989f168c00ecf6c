package io.nemcon.xa.postgresql;

import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.ServerState;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.sql.Queries;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The table of decisions in PostgreSQL. It has a schema of its own, so that no search path leads to another table, and
 * nobody who migrates or cleans a schema comes across it. Immutable.
 */
public final class PostgresDecisionTable extends DecisionTable {

    private static final String SCHEMA = "nemcon_tx";
    private static final String TABLE = SCHEMA + ".nemcon_decision";

    /**
     * Query for the role that a connection works in, if that lacks a right to the table; empty if it has all. Fails
     * neither without the schema nor without rights, since the transaction in which it is asked has to go on. It reads
     * a catalog table only because that makes an open transaction see a schema that was just created.
     */
    static final String ROLE_WITHOUT_RIGHTS =
            "select case when case when pg_catalog.has_schema_privilege(pg_catalog.to_regnamespace('" + SCHEMA
                    + "')::pg_catalog.oid, 'usage') then pg_catalog.has_table_privilege('" + TABLE
                    + "', 'select') and pg_catalog.has_table_privilege('" + TABLE
                    + "', 'insert') else false end then '' else pg_catalog.quote_ident(current_user) end"
                    + " from pg_catalog.pg_namespace limit 1";

    /**
     * Removes rows by their keys, with settings that end with its transaction. The index has to be used: after a vacuum
     * the server takes the table for empty, and would compare each of its rows with each of the keys.
     */
    private static final String REMOVE = "select pg_catalog.set_config('synchronous_commit', 'off', true),"
            + " pg_catalog.set_config('enable_seqscan', 'off', true);delete from " + TABLE + " where gtrid = any (?)";

    /** Query for the table's id, which has no row if there is no table. It needs no right, and never fails. */
    static final String OID = "select c.oid from pg_catalog.pg_class c join pg_catalog.pg_namespace n on n.oid ="
            + " c.relnamespace where n.nspname = '" + SCHEMA + "' and c.relname = '" + NAME + "'";

    private final boolean byAdapter;

    /** Whether the group takes transaction ids of this database. */
    private final BooleanSupplier reportsIds;

    /** Whether the URL lists several servers. */
    private final boolean listsServers;

    /** Creates one for a database that the PostgreSQL adapter is connected to. */
    public PostgresDecisionTable() {
        this(true, () -> true, false);
    }

    PostgresDecisionTable(UnknownIdentity unknown, AdapterSettings settings) {
        this(
                true,
                () -> !unknown.isFound(),
                PostgresServerList.split(settings.url()).size() > 1);
    }

    private PostgresDecisionTable(boolean byAdapter, BooleanSupplier reportsIds, boolean listsServers) {
        super(TABLE);
        this.listsServers = listsServers;
        this.reportsIds = reportsIds;
        this.byAdapter = byAdapter;
    }

    /** Returns one for a database that is reached with plain JDBC, over any driver. */
    public static PostgresDecisionTable overPlainJdbc() {
        return new PostgresDecisionTable(false, () -> false, false);
    }

    /**
     * Also forces the commit, and fails with a null in a NOT NULL column if the table was dropped and created again:
     * the new one lacks the rows that keep commits out.
     */
    @Override
    protected String insertCommittedSql(boolean detailed, ServerState state) {
        String condition = state.decisionTableId().isEmpty()
                ? "coalesce(pg_catalog.set_config('synchronous_commit', 'on', true), '') is not null"
                : SynchronousCommit.FORCED + " is not null and '" + TABLE
                        + "'::pg_catalog.regclass::pg_catalog.oid = ?::int8";
        return "INSERT INTO " + TABLE + " (gtrid, decided_at, " + (detailed ? DETAILS_COLUMN + ", " : "")
                + "outcome) VALUES (?, ?, " + (detailed ? "?, " : "") + "case when " + condition + " then 'C' end)";
    }

    @Override
    protected int bindTableIdentity(PreparedStatement insert, int index, ServerState state) throws SQLException {
        if (state.decisionTableId().isEmpty()) {
            return index;
        }
        insert.setLong(index, Long.parseLong(state.decisionTableId()));
        return index + 1;
    }

    @Override
    protected int detailsLengthMax() {
        return Integer.MAX_VALUE;
    }

    @Override
    protected String detailsColumnDefinition() {
        return DETAILS_COLUMN + " text";
    }

    @Override
    protected ServerState queryServerState(Connection connection) throws SQLException {
        return PostgresServerState.of(connection, byAdapter, listsServers);
    }

    /** PostgreSQL never shows uncommitted rows, and a session's setting would reach other clients of a pooler. */
    @Override
    protected void preventDirtyReads(Connection connection) {}

    /** Any warning counts as a cancelled wait: these statements have no other cause for one, whatever the driver. */
    @Override
    protected Witness awaitDurability(Connection connection) throws SQLException {
        if (queryServerState(connection).incarnation().isEmpty()) {
            return super.awaitDurability(connection);
        }
        String key = newDummyRowKey();
        String[] number = {""};
        OwnTransaction.run(connection, () -> {
            try (Statement statement = connection.createStatement()) {
                try (ResultSet row = statement.executeQuery("select " + (byAdapter ? PostgresSession.XID : "null")
                        + "::text, " + SynchronousCommit.FORCED)) {
                    row.next();
                    number[0] = row.getString(1);
                }
                statement.setQueryTimeout(SynchronousCommit.WAIT_SECONDS);
                statement.execute(insertDummyRowSql(key) + ";" + deleteDummyRowSql(key) + ";COMMIT");
                if (statement.getWarnings() != null) {
                    throw new SQLException(
                            "the synchronous standby has not confirmed the server's latest commits",
                            SynchronousCommit.UNRESOLVED,
                            statement.getWarnings());
                }
            }
        });
        return reportsIds.getAsBoolean() ? new Witness(number[0]) : Witness.NONE;
    }

    /** Reads the catalog, because the server would log the error of a query on a missing table. */
    @Override
    protected boolean exists(Connection connection) throws SQLException {
        return Queries.text(connection, OID) != null;
    }

    @Override
    protected boolean hasWritePrivileges(Connection connection) throws SQLException {
        return "t"
                .equals(Queries.text(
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
    protected Optional<String> describeCreateObstacle(Connection connection) throws SQLException {
        String hindrance = Queries.text(
                connection,
                "select case when not has_database_privilege(current_database(), 'create') then 'this user may not"
                        + " create it' else (select 'publication ' || quote_ident(pubname) || ' would replicate it,"
                        + " and subscribers that lack the table would stop: create it on them first' from"
                        + " pg_catalog.pg_publication where puballtables limit 1) end");
        return Optional.ofNullable(hindrance);
    }

    @Override
    protected List<String> createTableSql() {
        return List.of(
                "CREATE SCHEMA IF NOT EXISTS " + SCHEMA,
                "CREATE TABLE IF NOT EXISTS " + name()
                        + " (gtrid text COLLATE \"C\" PRIMARY KEY, outcome char(1) NOT NULL,"
                        + " decided_at bigint NOT NULL, " + detailsColumnDefinition() + ")");
    }

    /** Also {@code pg_dump} by a user who may only read the application's own schema. */
    @Override
    protected List<String> grantPublicReadSql() {
        return List.of("GRANT USAGE ON SCHEMA " + SCHEMA + " TO PUBLIC", "GRANT SELECT ON " + TABLE + " TO PUBLIC");
    }

    @Override
    protected String grantSql(String user) {
        return super.grantSql(user) + "; GRANT USAGE ON SCHEMA " + SCHEMA + " TO " + user;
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

    @Override
    protected void terminateInsertingSession(Connection connection, Gtrid gtrid) throws SQLException {
        new DecisionBlocker(connection, TABLE, gtrid).terminate();
    }
}
