package io.nemcon.xa.local;

import io.nemcon.xa.handle.ConnectionErrors;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What ends a local transaction in one database, and how its savepoints work. This class relies on JDBC and standard SQL
 * alone, and a {@link LocalDialect} overrides what it knows better. Immutable.
 */
public class CommitRules {

    /** How a savepoint can be shown to exist. */
    public enum Savepoints {
        NONE,
        /** Only a rollback to a savepoint shows whether it exists. */
        ROLLBACK,
        /** The release of a savepoint fails if it does not exist. */
        RELEASE,
        /** Like {@link #RELEASE}, but the statement SAVEPOINT fails while another savepoint exists. */
        RELEASE_UNNESTED
    }

    protected static final long NOT_COUNTED = -1;

    private static final int VALIDATION_SECONDS = 5;

    /** The SQLSTATE class with which a read-only transaction refuses a write. */
    private static final String INVALID_TRANSACTION_STATE = "25";

    private static final Set<String> ORDINARY = Set.of("""
            select with values table insert update delete merge upsert replace show explain savepoint release
            rollback""".split("\\s"));

    /** The SQLSTATEs of violated constraints and of rollbacks, except "statement completion unknown". */
    private static final Pattern REFUSALS = Pattern.compile("(?:23|40(?!003)).*");

    private final SqlDialect dialect;
    private final boolean definitionsCommit;
    private final Savepoints savepoints;
    private final boolean savepointsInSql;

    /** Creates the rules of a database that has the standard statements for savepoints. */
    protected CommitRules(SqlDialect dialect, boolean definitionsCommit, Savepoints savepoints) {
        this(dialect, definitionsCommit, savepoints, true);
    }

    private CommitRules(SqlDialect dialect, boolean definitionsCommit, Savepoints savepoints, boolean savepointsInSql) {
        this.dialect = dialect;
        this.definitionsCommit = definitionsCommit;
        this.savepoints = savepoints;
        this.savepointsInSql = savepointsInSql;
    }

    /** @param connection in auto-commit mode, and left so */
    static CommitRules ofUnknownDatabase(Connection connection) throws SQLException {
        return new CommitRules(
                SqlDialect.of(connection),
                connection.getMetaData().dataDefinitionCausesTransactionCommit(),
                SavepointProbe.run(connection),
                false);
    }

    final SqlDialect dialect() {
        return dialect;
    }

    final Savepoints savepoints() {
        return savepoints;
    }

    final boolean savepointsInSql() {
        return savepointsInSql;
    }

    /** Begins to follow the transaction on this connection. Sends nothing. */
    protected TransactionWatch watch(Connection connection) throws SQLException {
        return TransactionWatch.NONE;
    }

    /** Returns the command by which this statement is known to end the transaction; empty if there is none. */
    protected String endingCommand(SqlText statement) {
        return definitionsCommit && LocalWork.isDefinition(statement)
                ? statement.firstWord().toUpperCase(Locale.ROOT)
                : "";
    }

    /** Whether this statement changes the schema or a setting of the whole database, and commits the work before it. */
    protected boolean changesSchemaAndCommits(SqlText statement) {
        return LocalWork.isDefinition(statement) && !endingCommand(statement).isEmpty();
    }

    /** Whether statements of this kind can end a transaction, as the call of a procedure can. */
    protected boolean isSuspect(SqlText text) {
        return !isOrdinary(text);
    }

    private boolean isOrdinary(SqlText text) {
        String word = text.firstWord();
        return !text.isSeveral()
                && !text.mayEnd()
                && (ORDINARY.contains(word)
                        || !definitionsCommit && LocalWork.isDefinition(text)
                        || word.equals("set")
                                && !text.sql().toLowerCase(Locale.ROOT).contains("autocommit"));
    }

    /** Whether the error says that the whole transaction was rolled back. Other errors do not prove the opposite. */
    protected boolean rollsBack(SQLException error) {
        return LocalWork.rollsBack(error);
    }

    /** Whether this error of a rollback to a savepoint, or of its release, says that the savepoint does not exist. */
    protected boolean saysSavepointIsMissing(Connection connection, SQLException error) throws SQLException {
        // Not every driver reports a lost connection by the standard SQLState, or knows that it is closed.
        return !ConnectionErrors.isConnectionError(error) && connection.isValid(VALIDATION_SECONDS);
    }

    /** Returns how often the session has rolled back a statement or a transaction, or {@link #NOT_COUNTED}. */
    protected long countRollbacks(Connection connection) throws SQLException {
        return NOT_COUNTED;
    }

    /** Whether this error of a commit is the server's own answer that it has committed nothing. */
    protected boolean refusesCommit(SQLException error) {
        return REFUSALS.matcher(String.valueOf(error.getSQLState())).matches();
    }

    protected void rollback(Connection connection) throws SQLException {
        connection.rollback();
    }

    /** Commits, and throws unless the work is committed. The connection has no earlier warnings. */
    protected void commit(Connection connection) throws SQLException {
        connection.commit();
    }

    /**
     * Whether the database proves that the transaction has written nothing. The text of its statements does not, since a
     * view may call a function that writes. Many drivers take read-only mode for a mere hint, so a write is tried.
     */
    protected boolean provesNoWrites(Connection connection, String decisionTable) throws SQLException {
        if (!connection.isReadOnly()) {
            return false;
        }
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM " + decisionTable + " WHERE gtrid = ''");
            return false;
        } catch (SQLException refused) {
            if (!String.valueOf(refused.getSQLState()).startsWith(INVALID_TRANSACTION_STATE)) {
                throw refused;
            }
            return true;
        }
    }

    /** Runs a write of Nemcon in a transaction that seemed to only read, and for which that was not proven. */
    protected void writeAsReader(Connection connection, DriverCalls.Command write) throws SQLException {
        write.run();
    }
}
