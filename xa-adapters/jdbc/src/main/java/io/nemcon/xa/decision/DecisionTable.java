package io.nemcon.xa.decision;

import io.nemcon.client.internal.OwnTransaction;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The table in which a database records the transactions that it decided by last resource commit, in SQL that every
 * database understands. Subclasses add optimizations for one kind of database. Connections that are passed in are in
 * auto-commit mode and in no transaction, unless a method says otherwise. Immutable.
 *
 * <p>The column {@code outcome} gives the kind of a row:
 *
 * <ul>
 *   <li>C: A committed transaction. The row is inserted and committed together with its work, and its details list the
 *       other branches. It is removed when the coordinator has acknowledged the commit, never for its age alone.
 *   <li>A: A transaction that was looked up before it had committed. The unique key prevents a later commit.
 *   <li>S: A session that uses this last resource, inserted before its first decision. Without this row, a missing
 *       decision row proves nothing.
 *   <li>L: A session that has used this last resource within the last minute, and so may have unreported commits.
 * </ul>
 */
public class DecisionTable {

    protected static final String NAME = "nemcon_decision";

    /** The column that tables of earlier releases lack. */
    protected static final String DETAILS_COLUMN = "details";

    /** The sequence number in the key of a session's row. No transaction reaches it. */
    public static final long SESSION_ROW_SEQUENCE = Long.MAX_VALUE;

    static final String SQLSTATE_INSUFFICIENT_PRIVILEGE = "42501";

    /** The length of the details column in portable SQL, which has no unlimited text type. */
    private static final int DETAILS_LENGTH_MAX = 2_000;

    /** Each of the statements that create the table can fail once, because another process runs it at the same time. */
    private static final int CREATE_ATTEMPTS_MAX = 5;

    /** Timeout of a connection test, and of adding the column, which waits for every user of the table. */
    private static final int TIMEOUT_SECONDS = 1;

    private final String name;

    public DecisionTable() {
        this(NAME);
    }

    protected DecisionTable(String name) {
        this.name = name;
    }

    /** The table's name, with its schema where sessions may have different ones. */
    public final String name() {
        return name;
    }

    // ---- Used by the last resource's branch

    /**
     * Returns the SQL that inserts the commit decision in the branch's own transaction. Its parameters are the
     * transaction id, the time, the details if requested, and then those of {@link #bindTableIdentity}.
     */
    protected String insertCommittedSql(boolean withDetails, ServerState state) {
        return insertSql(DecisionRows.COMMITTED, withDetails);
    }

    /**
     * Sets the additional parameters of {@link #insertCommittedSql} that make the insert fail if the table has been
     * replaced since {@code state} was read. Returns the index of the next parameter.
     */
    protected int bindTableIdentity(PreparedStatement insert, int index, ServerState state) throws SQLException {
        return index;
    }

    /** Returns the SQL that reads the outcome from a transaction's row. */
    public final String selectOutcomeSql(Gtrid gtrid) {
        return "SELECT outcome FROM " + name + " WHERE gtrid = '" + gtrid + "'";
    }

    /** Returns whether the result of {@link #selectOutcomeSql} says that the transaction is committed. */
    public static boolean isCommitted(@Nullable String outcome) {
        return DecisionRows.COMMITTED.equals(outcome);
    }

    protected int detailsLengthMax() {
        return DETAILS_LENGTH_MAX;
    }

    final String insertSql(String outcome, boolean withDetails) {
        return "INSERT INTO " + name + " (gtrid, outcome, decided_at" + (withDetails ? ", " + DETAILS_COLUMN : "")
                + ") VALUES (?, '" + outcome + "', ?" + (withDetails ? ", ?)" : ")");
    }

    // ---- Evidence of lost commits

    /** Whether the transaction has a committed row. The connection may be in a transaction. */
    public final boolean hasRow(Connection connection, Gtrid gtrid) throws SQLException {
        String query = "SELECT outcome FROM " + name + " WHERE gtrid = ?";
        return Queries.matches(connection, query, row -> isCommitted(row.getString(1)), gtrid.toString());
    }

    public final boolean isPresent(Connection connection) throws SQLException {
        return exists(connection);
    }

    /** Whether any session has its row, which shows that the table was not emptied. */
    public final boolean hasSessions(Connection connection) throws SQLException {
        return Queries.text(
                        connection, "SELECT gtrid FROM " + name + " WHERE outcome = '" + DecisionRows.SESSION_ROW + "'")
                != null;
    }

    /** Whether the commit of this transaction has come back from a crash as a prepared one. */
    public boolean isRowPrepared(Connection connection, Gtrid gtrid) throws SQLException {
        return false;
    }

    // ---- Server state

    /** Queries the properties of the server that matter for last resource commit. */
    protected ServerState queryServerState(Connection connection) throws SQLException {
        return ServerState.unknown(
                "A crash can lose the last decisions if the database does not force each commit to disk.");
    }

    /** Has the server write each commit at once, where it does not by default and this user may change that. */
    protected void forceCommits(Connection connection) throws SQLException {}

    /** Throws if the server is a replica, even one that would let this user write. */
    protected void requirePrimary(Connection connection) throws SQLException {}

    /** Returns an id that changes with each start of the server. See {@link ServerState#incarnation}. */
    public final String queryServerIncarnation(Connection connection) throws SQLException {
        return queryServerState(connection).incarnation();
    }

    /** Keeps the connection from reading uncommitted rows, which an application's own pool may be set up for. */
    protected void preventDirtyReads(Connection connection) throws SQLException {
        if (connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    /**
     * Waits until all previously visible commits are as durable as the database makes any commit. It does so by
     * committing a dummy write, which follows those commits in the database's log and leaves no row.
     *
     * @return the number of the dummy transaction; NONE if the database has no such numbers
     * @throws SQLException if the write is not acknowledged, as when a synchronous standby is unavailable
     */
    protected Witness awaitDurability(Connection connection) throws SQLException {
        String key = newDummyRowKey();
        OwnTransaction.run(connection, () -> {
            Queries.execute(connection, insertDummyRowSql(key));
            Queries.execute(connection, deleteDummyRowSql(key));
        });
        return Witness.NONE;
    }

    /** Returns a key that no other row has, and that is not the id of a transaction. */
    protected static String newDummyRowKey() {
        return "z" + UUID.randomUUID();
    }

    protected final String insertDummyRowSql(String key) {
        return "INSERT INTO " + name + " (gtrid, outcome, decided_at) VALUES ('" + key + "', '" + DecisionRows.ABORTED
                + "', 0)";
    }

    protected final String deleteDummyRowSql(String key) {
        return "DELETE FROM " + name + " WHERE gtrid = '" + key + "'";
    }

    /**
     * Terminates the database session that has inserted this transaction's row but neither commits nor rolls back, if
     * that session can be identified.
     */
    protected void terminateInsertingSession(Connection connection, Gtrid gtrid) throws SQLException {
        // By default, the inserting session is left to its own timeouts.
    }

    // ---- Creating the table

    /**
     * Creates the table if it does not exist. Returns whether it was missing.
     *
     * @throws SQLException with {@link #SQLSTATE_INSUFFICIENT_PRIVILEGE} if this user cannot write or create the table
     */
    final boolean createIfMissing(Connection connection) throws SQLException {
        boolean exists = exists(connection);
        Optional<String> obstacle = exists ? describeWriteObstacle(connection) : describeCreateObstacle(connection);
        if (obstacle.isPresent()) {
            throw new SQLException(obstacle.get(), SQLSTATE_INSUFFICIENT_PRIVILEGE);
        }
        if (!exists) {
            createTable(connection);
        }
        return !exists;
    }

    private Optional<String> describeWriteObstacle(Connection connection) throws SQLException {
        return hasWritePrivileges(connection)
                ? Optional.empty()
                : Optional.of("this user lacks SELECT, INSERT or DELETE on it");
    }

    /** Whether the table exists, as far as this user sees. */
    protected boolean exists(Connection connection) throws SQLException {
        try {
            Queries.text(connection, "SELECT outcome FROM " + name + " WHERE gtrid = ''");
            return true;
        } catch (SQLException absent) {
            if (!connection.isValid(TIMEOUT_SECONDS)) {
                throw absent;
            }
            return false;
        }
    }

    /** Whether the table, which exists, has the column for details. */
    final boolean hasDetailsColumn(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + name + " WHERE gtrid = ''")) {
            ResultSetMetaData columns = none.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                if (DETAILS_COLUMN.equalsIgnoreCase(columns.getColumnName(i))) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Adds the details column to a table that an earlier release has created. Earlier releases can still use the
     * altered table.
     */
    final void addDetailsColumn(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            statement.execute(addDetailsColumnSql());
        }
    }

    protected String addDetailsColumnSql() {
        return "ALTER TABLE " + name + " ADD " + detailsColumnDefinition();
    }

    protected String detailsColumnDefinition() {
        return DETAILS_COLUMN + " VARCHAR(" + DETAILS_LENGTH_MAX + ")";
    }

    /** Returns whether this user has all the required privileges on the table. Changes nothing in the database. */
    protected boolean hasWritePrivileges(Connection connection) throws SQLException {
        return true; // There is no portable query for privileges.
    }

    /**
     * Returns the reason why an administrator is needed to create the table; empty if this user can create it. Creates
     * nothing.
     */
    protected Optional<String> describeCreateObstacle(Connection connection) throws SQLException {
        return Optional.empty();
    }

    /**
     * Creates the table. If another process does so at the same time, a statement can fail despite IF NOT EXISTS, and
     * succeeds when it is repeated.
     */
    private void createTable(Connection connection) throws SQLException {
        for (int attemptsLeft = CREATE_ATTEMPTS_MAX - 1; attemptsLeft >= 0; attemptsLeft--) {
            try {
                Queries.executeEach(connection, createTableSql());
                Queries.executeEach(connection, grantPublicReadSql());
                return;
            } catch (SQLException e) {
                if (exists(connection)) {
                    return;
                }
                if (attemptsLeft == 0 || SQLSTATE_INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }

    protected List<String> createTableSql() {
        return List.of("CREATE TABLE " + name
                + " (gtrid VARCHAR(56) NOT NULL PRIMARY KEY, outcome CHAR(1) NOT NULL, decided_at NUMERIC(18)"
                + " NOT NULL, " + detailsColumnDefinition() + ")");
    }

    /**
     * Returns the statements that let all users read the new table, for databases whose backup fails on a table that
     * its user cannot read.
     */
    protected List<String> grantPublicReadSql() {
        return List.of();
    }

    /** Returns the statements that an administrator has to run so that this user can use last resource commit. */
    public String createAndGrantSql(String user) {
        return String.join("; ", createTableSql()) + "; " + grantSql(user);
    }

    /** The statements that give this user all rights that are needed. */
    protected String grantSql(String user) {
        return "GRANT SELECT, INSERT, DELETE ON " + name + " TO " + user;
    }

    /** Removes rows that no lookup will need. The removal need not be on disk when this returns. */
    protected void remove(Connection connection, List<Gtrid> gtrids) throws SQLException {
        OwnTransaction.run(connection, () -> {
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM " + name + " WHERE gtrid = ?")) {
                for (Gtrid gtrid : gtrids) {
                    delete.setString(1, gtrid.toString());
                    delete.addBatch();
                }
                delete.executeBatch();
            }
        });
    }
}
