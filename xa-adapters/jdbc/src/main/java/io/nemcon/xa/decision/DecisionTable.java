package io.nemcon.xa.decision;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/*
 * The rows, by their column "outcome":
 *
 * C  A transaction that was decided here, inserted and committed together with its work. Its details are the other
 *    branches. It is removed when the group has acknowledged the commit, never for its age alone.
 * A  A transaction that somebody asked about before it was committed. The unique key keeps the commit out.
 * S  A session that decides here, inserted before its first decision. Without it a missing row proves nothing.
 * L  A session that has decided here within the last minute, and so may have commits that it has not reported.
 */
/**
 * The table in which a database records the transactions that it decided by last resource commit, in SQL that every
 * database understands. Subclasses add what one kind of database can do better. Connections that are passed in are in
 * auto-commit mode and in no transaction, unless a method says otherwise. Immutable.
 */
public class DecisionTable {

    protected static final String NAME = "nemcon_decision";

    /** The column that tables of earlier releases lack. */
    protected static final String DETAILS = "details";

    /** Sequence in the key of a session's row, which no transaction reaches. */
    public static final long OF_SESSION = Long.MAX_VALUE;

    /** SQLSTATE for what a user may not do. */
    static final String FORBIDDEN = "42501";

    /** Characters in the column for details where a database has no unlimited type that is the same everywhere. */
    private static final int DETAILS_LENGTH_MAX = 2_000;

    /** Attempts to create the table. Of its statements, each can fail once because somebody else runs the same one. */
    private static final int ATTEMPTS = 5;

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

    // ---- by the branch that decides

    /**
     * SQL that records, in the branch's own transaction, that it is committed. Its parameters are the transaction, the
     * time and, if it is detailed, the details; then those of {@link #bindTable}.
     */
    protected String insertCommitted(boolean detailed, ServerState state) {
        return insert(DecisionRows.COMMITTED, detailed);
    }

    /**
     * Sets further parameters of {@link #insertCommitted}, by which the insert fails if this is no longer the table of
     * that state. Returns the index of the next parameter.
     */
    protected int bindTable(PreparedStatement insert, int index, ServerState state) throws SQLException {
        return index;
    }

    /**
     * Whether the session's row is in the table, asked inside a branch's transaction and without harming that. A false
     * answer only leads to a closer look. Where reading a table keeps it from being dropped, the decision then goes
     * into the same table.
     */
    protected boolean isUnchanged(Connection inTransaction, Gtrid sessionKey, ServerState state) {
        try {
            return text(inTransaction, find(sessionKey)) != null;
        } catch (SQLException gone) {
            return false;
        }
    }

    /** SQL that reads the outcome in a transaction's row. */
    public final String find(Gtrid gtrid) {
        return "SELECT outcome FROM " + name + " WHERE gtrid = '" + gtrid + "'";
    }

    /** Whether the result of {@link #find} says that the transaction is committed. */
    public static boolean isCommitted(@Nullable String found) {
        return DecisionRows.COMMITTED.equals(found);
    }

    protected int detailsLengthMax() {
        return DETAILS_LENGTH_MAX;
    }

    final String insert(String outcome, boolean detailed) {
        return "INSERT INTO " + name + " (gtrid, outcome, decided_at" + (detailed ? ", " + DETAILS : "")
                + ") VALUES (?, '" + outcome + "', ?" + (detailed ? ", ?)" : ")");
    }

    // ---- the server

    /** Asks the server what matters for last resource commit. */
    protected ServerState state(Connection connection) throws SQLException {
        return ServerState.unknown(ServerState.RESTORE_UNNOTICED
                + " The same holds after a crash if the database does not force each commit to disk.");
    }

    /** Throws if the server is a replica that would let this user write all the same. */
    protected void requirePrimary(Connection connection) throws SQLException {}

    /** See {@link ServerState#run}. */
    public final String run(Connection connection) throws SQLException {
        return state(connection).run();
    }

    /** Keeps the connection from reading uncommitted rows, which an application's own pool may be set up for. */
    protected void readCommittedOnly(Connection connection) throws SQLException {
        if (connection.getTransactionIsolation() == Connection.TRANSACTION_READ_UNCOMMITTED) {
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        }
    }

    /**
     * Returns when everything that was visible before is as durable as the database makes its commits: it commits a
     * write of its own, which follows all of that in the database's log. The write leaves no row.
     *
     * @return the number of that transaction; NONE if the database has no such numbers
     * @throws SQLException if the write is not acknowledged, as while a synchronous standby is away
     */
    protected Witness awaitDurability(Connection connection) throws SQLException {
        String key = scratchKey();
        inTransaction(connection, () -> {
            execute(connection, insertScratch(key));
            execute(connection, deleteScratch(key));
        });
        return Witness.NONE;
    }

    /** Returns a key that no other row has, and that is not the id of a transaction. */
    protected static String scratchKey() {
        return "z" + UUID.randomUUID();
    }

    protected final String insertScratch(String key) {
        return "INSERT INTO " + name + " (gtrid, outcome, decided_at) VALUES ('" + key + "', '" + DecisionRows.ABORTED
                + "', 0)";
    }

    protected final String deleteScratch(String key) {
        return "DELETE FROM " + name + " WHERE gtrid = '" + key + "'";
    }

    /**
     * Ends the session that has inserted this transaction's row and neither commits nor rolls back, if the database can
     * tell which one that is.
     */
    protected void endHolder(Connection connection, Gtrid gtrid) throws SQLException {
        // that session's own timeouts will end it
    }

    // ---- creating the table

    /**
     * Creates the table if there is none. Returns whether it did.
     *
     * @throws SQLException with state {@link #FORBIDDEN} if this user can't write or create it
     */
    final boolean require(Connection connection) throws SQLException {
        boolean there = isThere(connection);
        String hindrance = there ? hindranceToWrite(connection) : hindranceToMake(connection);
        if (!hindrance.isEmpty()) {
            throw new SQLException(hindrance, FORBIDDEN);
        }
        if (!there) {
            make(connection);
        }
        return !there;
    }

    private String hindranceToWrite(Connection connection) throws SQLException {
        return mayWrite(connection) ? "" : "this user lacks SELECT, INSERT or DELETE on it";
    }

    /** Whether the table exists, as far as this user sees. */
    protected boolean isThere(Connection connection) throws SQLException {
        try {
            text(connection, "SELECT outcome FROM " + name + " WHERE gtrid = ''");
            return true;
        } catch (SQLException absent) {
            if (!connection.isValid(TIMEOUT_SECONDS)) {
                throw absent;
            }
            return false;
        }
    }

    /** Whether the table, which exists, has the column for details. */
    final boolean hasDetails(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery("SELECT * FROM " + name + " WHERE gtrid = ''")) {
            ResultSetMetaData columns = none.getMetaData();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                if (DETAILS.equalsIgnoreCase(columns.getColumnName(i))) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Adds the column for details to a table of an earlier release. Earlier releases go on using such a table. */
    final void addDetails(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            statement.execute(upgrade());
        }
    }

    /** The statement that adds the column for details. */
    protected String upgrade() {
        return "ALTER TABLE " + name + " ADD " + detailsColumn();
    }

    protected String detailsColumn() {
        return DETAILS + " VARCHAR(" + DETAILS_LENGTH_MAX + ")";
    }

    /** Whether this user has all rights on the table that are needed. Leaves nothing behind. */
    protected boolean mayWrite(Connection connection) throws SQLException {
        return true; // no query for that is the same in every database
    }

    /** Returns why the table is not created without an administrator; empty if it can be. Creates nothing. */
    protected String hindranceToMake(Connection connection) throws SQLException {
        return "";
    }

    /**
     * Creates the table. Somebody else may do so at the same time: then a statement can fail although it says IF NOT
     * EXISTS, and succeeds when it is repeated.
     */
    private void make(Connection connection) throws SQLException {
        for (int left = ATTEMPTS - 1; left >= 0; left--) {
            try {
                for (String statement : create()) {
                    execute(connection, statement);
                }
                for (String statement : letOthersRead()) {
                    execute(connection, statement);
                }
                return;
            } catch (SQLException e) {
                if (isThere(connection)) {
                    return;
                }
                if (left == 0 || FORBIDDEN.equals(e.getSQLState())) {
                    throw e;
                }
            }
        }
    }

    /** The statements that create the table. */
    protected List<String> create() {
        return List.of("CREATE TABLE " + name
                + " (gtrid VARCHAR(56) NOT NULL PRIMARY KEY, outcome CHAR(1) NOT NULL, decided_at NUMERIC(19)"
                + " NOT NULL, " + detailsColumn() + ")");
    }

    /**
     * Statements after which everybody may read the new table, where a backup fails at one that its user can't read.
     */
    protected List<String> letOthersRead() {
        return List.of();
    }

    /** The statements with which an administrator lets this user decide transactions. */
    public String mend(String user) {
        return String.join("; ", create()) + "; " + grant(user);
    }

    /** The statements that give this user all rights that are needed. */
    protected String grant(String user) {
        return "GRANT SELECT, INSERT, DELETE ON " + name + " TO " + user;
    }

    /** Removes rows that nobody will ask for. The removal need not be on disk when this returns. */
    protected void remove(Connection connection, List<Gtrid> gtrids) throws SQLException {
        inTransaction(connection, () -> {
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM " + name + " WHERE gtrid = ?")) {
                for (Gtrid gtrid : gtrids) {
                    delete.setString(1, gtrid.toString());
                    delete.addBatch();
                }
                delete.executeBatch();
            }
        });
    }

    // ---- SQL

    /** Statements that belong together. */
    protected interface Statements {
        void run() throws SQLException;
    }

    /** Commits the statements together, and leaves the connection in auto-commit mode. */
    protected static void inTransaction(Connection connection, Statements statements) throws SQLException {
        connection.setAutoCommit(false);
        try {
            statements.run();
            connection.commit();
        } catch (SQLException e) {
            try {
                connection.rollback();
                connection.setAutoCommit(true);
            } catch (SQLException broken) {
                e.addSuppressed(broken);
            }
            throw e;
        }
        connection.setAutoCommit(true);
    }

    protected static @Nullable String text(Connection connection, String question) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(question)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    protected static void execute(Connection connection, String command) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(command);
        }
    }
}
