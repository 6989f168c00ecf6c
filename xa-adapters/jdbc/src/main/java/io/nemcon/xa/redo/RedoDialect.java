package io.nemcon.xa.redo;

import io.nemcon.xa.redo.TargetTable.IncompatibleTableException;
import io.nemcon.xa.redo.file.ChangedTable;
import io.nemcon.xa.spi.Adapters;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The redo log's SQL for one kind of database. Column values are stored as text that the same database parses back to
 * exactly the same value. Thread-safe.
 */
public interface RedoDialect {

    /** Implemented by the {@link io.nemcon.xa.spi.DatabaseAdapter} of a database that can have a redo log. */
    interface Provider {
        RedoDialect redoDialect();
    }

    /** Returns the dialect for a URL; null if there is none. */
    static @Nullable RedoDialect of(String url) {
        return Adapters.forUrl(url) instanceof Provider adapter ? adapter.redoDialect() : null;
    }

    /**
     * Returns the dialect for replaying over this connection. This matters where one URL scheme serves different server
     * products.
     */
    default RedoDialect forServer(Connection connection) throws SQLException {
        return this;
    }

    /**
     * Returns the statements to run once on each connection, so that the text form of a value does not depend on
     * session settings.
     */
    List<String> sessionSetUpSql();

    /**
     * Returns the SQL to run in each transaction instead of {@link #sessionSetUpSql} if the connection goes through a
     * pooler, where session settings would leak to other clients. Returns null for a direct connection.
     */
    default @Nullable String poolerTransactionSetUpSql(Connection connection) throws SQLException {
        return null;
    }

    /** Returns a query whose single value describes the database, or an empty string if there is no such query. */
    String describeDatabaseSql();

    /** Returns the name of one of the undo log's own tables, such as {@code branch}. */
    default String undoLogTableName(String table) {
        return "nemcon." + table;
    }

    /** Returns the statements that give a new table of the undo log the owner and the options of the other ones. */
    default List<String> afterCreateTableSql(String tableName) {
        return List.of();
    }

    /** Returns an SQL expression for the database's current time, in milliseconds since 1970. */
    String nowMsSql();

    /** Returns an SQL expression that converts a timestamp column to milliseconds since 1970. */
    String epochMsSql(String column);

    /** Returns the SQL condition that a row's {@code tx} column is one of these branch numbers. */
    default String branchFilterSql(List<String> branchNumbers) {
        return "tx in (" + String.join(", ", branchNumbers) + ")";
    }

    /** Returns the SQL condition that a row of an image table belongs to one of these branches. */
    default String imageFilterSql(List<String> branchNumbers) {
        return branchFilterSql(branchNumbers);
    }

    default String binaryLiteral(byte[] value) {
        return "x'" + HexFormat.of().formatHex(value) + "'";
    }

    /**
     * Returns the INSERT that records a replayed branch as committed and shipped at the current time. It runs in the
     * local transaction that replays the branch's changes. The row is kept as long as if it had row images, so a second
     * run within that time finds it. The parameters are the gtrid, the bqual, the prepare order and the application's
     * name.
     */
    String insertBranchSql();

    /**
     * Returns a query that finds a row once this branch's changes have been copied to the redo log. Application roles
     * may run it.
     */
    default String selectShippedBranchSql(String gtrid, String bqual) {
        return "select 1 from " + undoLogTableName("branch") + " where gtrid = " + gtrid + " and bqual = " + bqual
                + " and shipped > 0";
    }

    /** Returns the statement that commits a prepared branch, as phase two does. */
    String commitBranchSql(byte[] gtrid, byte[] bqual);

    /**
     * Returns the SQL condition that a text expression is identical to a parameter, which may be null. Equality under a
     * collation is not enough.
     */
    default String identicalTextSql(String text) {
        return text + " is not distinct from ?";
    }

    /** Returns the clause after an INSERT's column list that allows it to set identity columns. May be empty. */
    default String overridingClause() {
        return " overriding system value";
    }

    /**
     * Returns the statements to run at the start of each local transaction of a replay. Where possible they disable
     * triggers, because the triggers' effects are among the recorded changes.
     */
    default List<String> replayTransactionSetUpSql() {
        return List.of();
    }

    /** Adds the remedy to an error of {@link #replayTransactionSetUpSql}, if one is known. */
    default SQLException explainSetUpFailure(SQLException error) {
        return error;
    }

    /** Returns the statements to run once before a replay, for settings that are not transactional. */
    default List<String> beforeReplaySql() {
        return List.of();
    }

    /**
     * Returns the statements that reset the settings of {@link #beforeReplaySql}. They are also run after a failure.
     */
    default List<String> afterReplaySql() {
        return List.of();
    }

    /** Reads the current definition of a table that the redo log refers to. */
    TargetTable readTargetTable(Connection connection, ChangedTable table)
            throws SQLException, IncompatibleTableException;

    /**
     * Returns checks for the constraints, other than foreign keys, that the database does not enforce during a replay.
     */
    default List<ConstraintCheck> extraConstraintChecks(Connection connection, TargetTable table) throws SQLException {
        return List.of();
    }

    /** Quotes a name as an SQL identifier. */
    default String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /**
     * Returns the statements that advance sequences and identity columns after a replay, so that values in use are not
     * generated again.
     *
     * @param highestPrepareOrder the highest prepare order among the replayed branches
     */
    List<String> advanceSequencesSql(Connection connection, Set<TargetTable> touched, long highestPrepareOrder)
            throws SQLException;

    /** Returns all tables whose changes are captured. */
    List<ImageTable> imageTables(Connection connection) throws SQLException;

    /**
     * A table whose changes are captured, and the table that stores its row images.
     *
     * @param imageTableName the quoted name of the image table
     * @param oldValuesSql an expression for the text of each old value, in the order of the table's columns
     * @param newValuesSql an expression for the text of each new value, in the same order
     */
    record ImageTable(ChangedTable table, String imageTableName, List<String> oldValuesSql, List<String> newValuesSql) {
        public ImageTable {
            oldValuesSql = List.copyOf(oldValuesSql);
            newValuesSql = List.copyOf(newValuesSql);
        }
    }
}
