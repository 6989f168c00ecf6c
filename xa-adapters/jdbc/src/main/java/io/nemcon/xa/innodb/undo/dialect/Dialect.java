package io.nemcon.xa.innodb.undo.dialect;

import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.sql.BranchNumbers;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.List;
import java.util.Optional;

/**
 * The parts of the undo log's SQL in which MariaDB and MySQL differ. Most methods return text for procedures and
 * triggers; statements end with a semicolon, expressions don't.
 */
public interface Dialect {

    // ---- numbers of branches

    /** Creates the source of numbers. */
    Step numbers();

    /** The numbers of branches whose changes are captured for the redo log alone. */
    BranchNumbers redoNumbers();

    /** Statement that draws a number, which {@link #next} then returns; empty where that draws it itself. */
    String draw();

    /** Expression for a new number. */
    String next();

    /** Expression for the number that this session drew last. No session can get another one's number. */
    String mine();

    // ---- the number of the newest committed row of nemcon_news, current at every isolation level, and read without
    // locks

    /** Creates the place where it is kept. */
    Step told();

    /** Adds a row behind that number, so that it is never ahead of the rows, even after a dump was restored. */
    List<Step> startTelling();

    /** Raises it to {@code @nemcon_inserted}. Runs after the commit. */
    String tell();

    /** Reads it into {@code @nemcon_told}. */
    String readTold();

    /** Statement that has to run before {@link #nextTold}; may be empty. */
    String drawTold();

    /** Expression for the number plus one. */
    String nextTold();

    /** Returns an expression for the time that a waiting writer sleeps before it reads the number again. */
    String pauseSeconds();

    /**
     * Expression for the error message of a refused write. The transaction in its way is in {@code @nemcon_whose}, or
     * null there if it is not known.
     *
     * @param what expression that names the row or key
     */
    String refusal(String what);

    // ---- a row of images, held in variables

    String declareImage(WatchedTable table);

    /** SELECT of an image into the variables, up to its FROM. The table's alias is {@code i}. */
    String selectImage(WatchedTable table);

    /** The variable for a column of the image table. */
    String image(String column);

    // ---- statements

    /** Begins a loop over the rows of a query. All its columns are numbers. */
    String each(String row, List<String> columns, String query);

    /** A column of the loop's current row. */
    String of(String row, String column);

    String endEach(String row);

    /**
     * Marks the branch {@code of_gtrid, of_bqual} as committed if it has voted, and then appends the entry to
     * {@code @nemcon_ended}. ROW_COUNT() is 1 afterwards if it had voted.
     */
    String commitVoted(String entry);

    /** The statement with the shortest possible wait for locks. */
    String impatient(String statement);

    /** Statements at the end of the cleaning, for rows that only this dialect has; may be empty. */
    String cleanOwn();

    // ---- definitions

    /**
     * Whether a column ON UPDATE CURRENT_TIMESTAMP may get its new value only after the triggers that run before the
     * change.
     */
    boolean stampsLate();

    /** Whether a server may be set up to refuse tables without a primary key. */
    boolean mayDemandKeys();

    /** Adds the invisible column if the table has none. */
    List<Step> mark(WatchedTable table);

    List<Step> unmark(String table);

    /** Steps that replace the triggers of a table. */
    List<Step> triggers(WatchedTable table, List<Step> triggers);

    /** Rewrites steps with CREATE OR REPLACE for a server that has it for views only. */
    List<Step> replacing(List<Step> steps);

    /** A query for the users who lose their rights on routines by that; empty if nobody does. */
    Optional<String> deprivedUsersQuery();

    /** Whether {@link #replacing} takes rights from users whom {@link #deprivedUsersQuery} may not know. */
    default boolean losesGrants() {
        return false;
    }

    // ---- the catalog

    /** Expression for a hash of 32 letters. */
    String hash(String text);

    /** Expression over the catalog: ALWAYS for a generated column, else NEVER. */
    String generated();

    /**
     * A column's default value as a definition takes it.
     *
     * @param value as the catalog has it
     * @param extra what else the catalog says of the column
     */
    String defaultValue(Column column, String value, String extra);

    /** ORDER BY for the columns of foreign keys; empty where the catalog sorts them. */
    String orderOfKeys();
}
