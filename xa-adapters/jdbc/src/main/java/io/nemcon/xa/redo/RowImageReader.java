package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.redo.RedoDialect.ImageTable;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.RedoFolder;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the row changes of committed branches from their database, for the redo log. Uses one connection, in
 * auto-commit mode. Not thread-safe.
 */
final class RowImageReader implements RedoFolder.Source<SQLException> {

    private final Connection connection;
    private final RedoDialect dialect;

    /** The settings to apply in each transaction behind a pooler; null for a direct connection. */
    private final @Nullable String transactionSetUpSql;

    RowImageReader(Connection connection, RedoDialect dialect) throws SQLException {
        this.connection = connection;
        this.dialect = dialect;
        this.transactionSetUpSql = dialect.poolerTransactionSetUpSql(connection);
        if (transactionSetUpSql == null) {
            Queries.executeEach(connection, dialect.sessionSetUpSql());
        }
    }

    /**
     * A committed branch whose changes have not been copied to the redo log yet.
     *
     * @param branchNumber the number under which the database stores the branch's changes
     */
    record CommittedBranch(
            String branchNumber, BranchId id, long prepareOrder, String application, long preparedAtMs) {}

    /** A change of a branch. Its sequence number orders it among all changes. */
    record Change(String branchNumber, long sequence, ChangedRow row) {}

    /**
     * Returns the oldest committed branches whose changes have not been copied yet, in the order in which they were
     * prepared.
     */
    List<CommittedBranch> readUnshippedBranches(int max) throws SQLException {
        String query = "select tx, gtrid, bqual, place, application, " + dialect.epochMsSql("since") + " from "
                + dialect.undoLogTableName("branch")
                + " where shipped = 0 and state in ('C', 'O') order by shipped, place limit " + max;
        return Queries.list(connection, query, row -> {
            BranchId id = BranchId.fromBytes(Gtrid.FORMAT_ID, row.getBytes(2), row.getBytes(3));
            if (id == null) {
                throw new SQLException("branch " + row.getString(1) + " in the table of captured branches has an"
                        + " id that is not a Nemcon branch id");
            }
            String application = Objects.requireNonNullElse(row.getString(5), "");
            return new CommittedBranch(row.getString(1), id, row.getLong(4), application, row.getLong(6));
        });
    }

    /**
     * Returns the changes of these branches whose sequence number is above {@code afterSequence}, in the order in which
     * they were made.
     */
    List<Change> readChanges(List<CommittedBranch> branches, long afterSequence, int max) throws SQLException {
        if (transactionSetUpSql == null) {
            return queryImageTables(branches, afterSequence, max);
        }
        connection.setAutoCommit(false);
        execute(transactionSetUpSql);
        // No cleanup is needed after an exception, because the caller then closes the connection.
        List<Change> changes = queryImageTables(branches, afterSequence, max);
        connection.setAutoCommit(true);
        return changes;
    }

    private List<Change> queryImageTables(List<CommittedBranch> branches, long afterSequence, int max)
            throws SQLException {
        List<Change> changes = new ArrayList<>();
        String branchCondition = dialect.imageFilterSql(
                branches.stream().map(CommittedBranch::branchNumber).toList());
        for (ImageTable table : dialect.imageTables(connection)) {
            String query = "select tx, seq, op, "
                    + String.join(", ", table.oldValuesSql())
                    + ", " + String.join(", ", table.newValuesSql()) + " from " + table.imageTableName()
                    + " where " + branchCondition
                    + " and seq > " + afterSequence + " and op in ('I', 'U', 'D') order by seq limit " + max;
            Queries.forEach(connection, query, row -> changes.add(toChange(table, row)));
        }
        changes.sort(Comparator.comparingLong(Change::sequence));
        return changes.size() > max ? changes.subList(0, max) : changes;
    }

    private static Change toChange(ImageTable table, ResultSet row) throws SQLException {
        String kind = row.getString(3);
        int columns = table.oldValuesSql().size();
        return new Change(
                row.getString(1),
                row.getLong(2),
                new ChangedRow(
                        table.table(),
                        kind.startsWith("I") ? ChangedRow.values() : readValues(row, 4, columns),
                        kind.startsWith("D") ? ChangedRow.values() : readValues(row, 4 + columns, columns)));
    }

    private static List<@Nullable String> readValues(ResultSet row, int from, int count) throws SQLException {
        @Nullable String[] values = new @Nullable String[count];
        for (int i = 0; i < count; i++) {
            values[i] = row.getString(from + i);
        }
        return ChangedRow.values(values);
    }

    /**
     * Tests the user's privileges by running each kind of statement that copying needs, with a condition that matches
     * no rows.
     */
    void checkPrivileges() throws SQLException {
        execute("update " + dialect.undoLogTableName("branch") + " set shipped = shipped where 1 = 0");
        execute("update " + dialect.undoLogTableName("redo") + " set keep_ms = keep_ms where 1 = 0");
        for (ImageTable table : dialect.imageTables(connection)) {
            execute("select tx from " + table.imageTableName() + " where 1 = 0");
        }
    }

    /** Marks branches as copied. Call this only after their changes have been forced to the redo files. */
    void markCopiedToRedoLog(List<CommittedBranch> branches) throws SQLException {
        execute("update " + dialect.undoLogTableName("branch") + " set shipped = 1 where shipped = 0 and "
                + dialect.branchFilterSql(
                        branches.stream().map(CommittedBranch::branchNumber).toList()));
    }

    /**
     * Records in the database that a recovery agent is copying changes to a redo log. Until this lease expires,
     * applications leave it to the agent to report committed branches as finished.
     *
     * @return the lease's expiry time, by the database's clock
     */
    long renewShippingLease(long durationMs) throws SQLException {
        execute("update " + dialect.undoLogTableName("redo") + " set shipping_until = " + dialect.nowMsSql() + " + "
                + durationMs);
        return Long.parseLong(queryString("select shipping_until from " + dialect.undoLogTableName("redo")));
    }

    /** Ends the shipping lease, unless another agent has renewed it since. */
    void releaseShippingLease(long expiryMs) throws SQLException {
        execute("update " + dialect.undoLogTableName("redo") + " set shipping_until = " + dialect.nowMsSql()
                + " where shipping_until = " + expiryMs);
    }

    /** Sets how long changes are kept in the database. */
    void setRetentionMs(long ms) throws SQLException {
        execute("update " + dialect.undoLogTableName("redo") + " set keep_ms = " + ms);
    }

    @Override
    public boolean hasLost(ChangedBranch branch) throws SQLException {
        String query = "select 1 from " + dialect.undoLogTableName("redo") + " where floor < " + branch.prepareOrder()
                + " and not exists (select 1 from " + dialect.undoLogTableName("branch")
                + " where gtrid = " + dialect.binaryLiteral(branch.id().gtrid().toBytes())
                + " and bqual = " + dialect.binaryLiteral(branch.id().bqual()) + ")";
        return !queryString(query).isEmpty();
    }

    @Override
    public long nowMs() throws SQLException {
        return Long.parseLong(queryString("select " + dialect.nowMsSql()));
    }

    @Override
    public String describeDatabase() throws SQLException {
        return dialect.describeDatabaseSql().isEmpty() ? "" : queryString(dialect.describeDatabaseSql());
    }

    private void execute(String sql) throws SQLException {
        Queries.execute(connection, sql);
    }

    private String queryString(String sql) throws SQLException {
        return Queries.first(connection, sql, row -> String.valueOf(row.getString(1)))
                .orElse("");
    }
}
