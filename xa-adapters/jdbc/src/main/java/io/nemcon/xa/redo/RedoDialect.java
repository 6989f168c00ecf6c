package io.nemcon.xa.redo;

import io.nemcon.xa.redo.TargetTable.UnfitTableException;
import io.nemcon.xa.redo.file.ChangedTable;
import io.nemcon.xa.spi.Adapters;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The SQL of a redo log for one kind of database. A value is kept as text from which the same database makes exactly
 * that value again. Thread-safe.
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

    /** Returns the dialect that puts changes back over this connection, where one URL may lead to different servers. */
    default RedoDialect forServer(Connection connection) throws SQLException {
        return this;
    }

    /** Statements to run once over each connection. After them the text of a value depends on nothing but the value. */
    List<String> setUp();

    /**
     * Returns what takes the place of {@link #setUp} in each transaction, if the connection ends at a pooler: there a
     * session's settings would reach other clients. Null for a direct connection.
     */
    default @Nullable String setUpBehindPooler(Connection connection) throws SQLException {
        return null;
    }

    /** Query that describes the database in one text; empty if there is none. */
    String database();

    /** Returns the name of one of the undo log's own tables, such as {@code branch}. */
    String own(String table);

    /** Expression for the database's time, in milliseconds since 1970. */
    String nowMs();

    /** Expression for a column with a time, in milliseconds since 1970. */
    String ms(String column);

    /** Condition that a row's {@code tx} is one of these. */
    String isOneOf(List<String> numbers);

    /** The same condition for rows of an image table. */
    default String changedByOneOf(List<String> numbers) {
        return isOneOf(numbers);
    }

    /** Literal for these bytes. */
    String bytes(byte[] value);

    /**
     * INSERT that records a branch that is put back, as committed and copied now. It runs in the local transaction that
     * restores the branch's changes. So the row is kept as long as if it had images, and a second run within that time
     * finds it. Its parameters are gtrid, bqual, place and the application's name.
     */
    String insertBranch();

    /** Query that returns a row once this branch's changes were copied. Roles of applications may run it. */
    default String copied(String gtrid, String bqual) {
        return "select 1 from " + own("branch") + " where gtrid = " + gtrid + " and bqual = " + bqual
                + " and shipped > 0";
    }

    /** Statement that commits a branch that has voted, as phase two does. */
    String commitBranch(byte[] gtrid, byte[] bqual);

    /**
     * Condition that an expression's text is identical to a parameter, which may be null. Being equal is not enough.
     */
    String isSame(String text);

    /** Clause behind an INSERT's columns that lets it set all of them; may be empty. */
    String overriding();

    /**
     * Statements to run at the start of each local transaction that puts changes back. Where possible they turn
     * triggers off: what those did is among the changes.
     */
    List<String> begin();

    /** Statements to run before the first of these transactions, for settings that belong to no transaction. */
    default List<String> beginRun() {
        return List.of();
    }

    /** Statements that reset these settings; run after a failure too. */
    default List<String> endRun() {
        return List.of();
    }

    /** Returns the table that had these columns, as it is now. */
    TargetTable target(Connection connection, ChangedTable table) throws SQLException, UnfitTableException;

    /** Constraints other than foreign keys that the database does not check while changes are put back. */
    default List<RowRule> rules(Connection connection, TargetTable table) throws SQLException {
        return List.of();
    }

    /** Quotes a name. */
    String quoted(String name);

    /**
     * Statements to run after changes were put back, so that numbers in use are not given out again.
     *
     * @param place the highest place of all branches that were put back
     */
    List<String> end(Connection connection, Set<TargetTable> touched, long place) throws SQLException;

    /** Returns all tables whose changes are captured. */
    List<ImageTable> imageTables(Connection connection) throws SQLException;

    /**
     * A captured table and its images.
     *
     * @param image quoted name of the image table
     * @param before expressions for the text of each old value, in the order of the table's columns
     * @param after the same for each new value
     */
    record ImageTable(ChangedTable table, String image, List<String> before, List<String> after) {
        public ImageTable {
            before = List.copyOf(before);
            after = List.copyOf(after);
        }
    }
}
