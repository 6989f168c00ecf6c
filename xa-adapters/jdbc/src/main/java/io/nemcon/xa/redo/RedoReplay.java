package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.redo.Redo.Presence;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One pass through the redo files, which puts back each missing branch as it comes. Many branches share a local
 * transaction, each after a savepoint of its own. A rehearsal is a single transaction that is rolled back at the end,
 * so that each branch finds the changes of those before it. Not thread-safe.
 */
final class RedoReplay {

    /** Most differences reported for one branch. */
    private static final int DIFFERENCES_MAX = 100;

    /** Number of branches, or of rows, after which the local transaction is committed. */
    private static final int BRANCHES_AT_ONCE = 200;

    private static final long ROWS_AT_ONCE = 20_000;

    private final Connection connection;
    private final RedoDialect dialect;
    private final RowWriter writer;
    private final Map<BranchId, Presence> missing;
    private final boolean rehearse;
    private final Redo.Listener listener;

    /** Inserts the row of a branch; closed with the connection. */
    private @Nullable PreparedStatement inserting;

    /** The highest place of all branches that were put back. */
    private long place;

    /** Whether a local transaction is open. */
    private boolean open;

    /** Results of the open transaction. The listener gets them when it is committed. */
    private final List<Redo.Result> done = new ArrayList<>();

    private long doneRows;

    // ---- the branch that is being put back

    /** Its last part so far; null between two branches. */
    private @Nullable ChangedBranch current;

    private @Nullable Savepoint before;
    private final List<Difference> differences = new ArrayList<>();
    private long rows;

    /** Whether the database has refused a change of it. */
    private boolean refused;

    RedoReplay(
            Connection connection,
            RedoDialect dialect,
            RowWriter writer,
            Map<BranchId, Presence> missing,
            boolean rehearse,
            Redo.Listener listener) {
        this.connection = connection;
        this.dialect = dialect;
        this.writer = writer;
        this.missing = missing;
        this.rehearse = rehearse;
        this.listener = listener;
    }

    void next(ChangedBranch part) throws SQLException {
        ChangedBranch last = current;
        if (last != null && !part.continues(last)) {
            takeBack(); // its writer died in the middle, and wrote it again later
            last = null;
        }
        if (last == null && (part.part() != 0 || !missing.containsKey(part.id()))) {
            return;
        }
        Presence presence = missing.getOrDefault(part.id(), Presence.MISSING);
        if (last == null) {
            begin(presence);
        }
        current = part;
        if (presence == Presence.MISSING) {
            rows += part.rows().size();
            for (ChangedRow row : part.rows()) {
                write(row);
            }
        }
        if (part.last()) {
            missing.remove(part.id());
            finish(part, presence);
        }
    }

    /**
     * Starts a branch. One that has voted gets a local transaction of its own, because in some databases its commit
     * ends the transaction.
     */
    private void begin(Presence presence) throws SQLException {
        differences.clear();
        rows = 0;
        refused = false;
        if (presence == Presence.UNDECIDED) {
            keep();
        }
        if (!open) {
            for (String statement : dialect.begin()) {
                execute(statement);
            }
            open = true;
        }
        before = connection.setSavepoint();
    }

    private void write(ChangedRow row) throws SQLException {
        if (refused || differences.size() >= DIFFERENCES_MAX) {
            return;
        }
        try {
            Difference difference = writer.write(row);
            if (difference != null) {
                differences.add(difference);
            }
        } catch (SQLException e) {
            refuse(row.table().toString(), e);
        }
    }

    /** Turns an error into a difference, unless the connection is lost. */
    private void refuse(String table, SQLException e) throws SQLException {
        if (connection.isClosed() || !connection.isValid(5)) {
            throw e;
        }
        refused = true;
        differences.add(new Difference(
                table,
                "",
                "the database rejected the replayed change: "
                        + String.valueOf(e.getMessage()).replaceAll("\\s+", " "),
                List.of()));
    }

    private void finish(ChangedBranch branch, Presence presence) throws SQLException {
        if (presence == Presence.ROLLED_BACK) {
            differences.add(new Difference(
                    "",
                    "",
                    "the database records this branch as rolled back, but the redo log records it as" + " committed",
                    List.of()));
        }
        if (differences.isEmpty()) {
            try {
                differences.addAll(writer.broken(DIFFERENCES_MAX));
                note(branch, presence);
            } catch (SQLException e) {
                refuse("", e);
            }
        }
        Redo.Result result = new Redo.Result(branch, rows, differences);
        if (result.isBack()) {
            place = Math.max(place, branch.place());
        } else {
            takeBack();
        }
        current = null;
        done.add(result);
        doneRows += rows;
        if (presence == Presence.UNDECIDED || done.size() >= BRANCHES_AT_ONCE || doneRows >= ROWS_AT_ONCE) {
            keep();
        }
    }

    /**
     * Records the branch in the database. A rehearsal does not: it is one transaction, and has one number for all
     * branches.
     */
    private void note(ChangedBranch branch, Presence presence) throws SQLException {
        if (rehearse) {
            return;
        }
        byte[] gtrid = branch.id().gtrid().toBytes();
        byte[] bqual = branch.id().bqual();
        if (presence == Presence.UNDECIDED) {
            execute(dialect.commitBranch(gtrid, bqual));
            return;
        }
        PreparedStatement statement = inserting;
        if (statement == null) {
            statement = connection.prepareStatement(dialect.insertBranch());
            inserting = statement;
        }
        statement.setBytes(1, gtrid);
        statement.setBytes(2, bqual);
        statement.setLong(3, branch.place());
        statement.setString(4, branch.application());
        statement.executeUpdate();
    }

    /** Commits, and passes the results on. A rehearsal only passes them on. */
    private void keep() throws SQLException {
        if (!rehearse) {
            connection.commit();
            open = false;
        }
        done.forEach(listener::done);
        done.clear();
        doneRows = 0;
    }

    private void takeBack() throws SQLException {
        writer.forgetChecks();
        current = null;
        if (before != null) {
            connection.rollback(before);
        }
    }

    /** Ends the run, after all files were read. */
    void end() throws SQLException {
        if (current != null) {
            takeBack();
        }
        keep();
        if (rehearse) {
            return;
        }
        for (String statement : dialect.end(connection, writer.touched(), place)) {
            execute(statement);
        }
        connection.commit();
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
