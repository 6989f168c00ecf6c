package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.redo.Redo.Presence;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One pass through the redo files, which replays each missing branch as it is read. Many branches share a local
 * transaction, each with its own savepoint. A dry run is a single transaction that is rolled back at the end, so each
 * branch sees the changes of the earlier ones. Not thread-safe.
 */
final class RedoReplay {

    /** The maximum number of differences reported for one branch. */
    private static final int DIFFERENCES_MAX = 100;

    /** Number of branches, or of rows, after which the local transaction is committed. */
    private static final int BRANCHES_PER_COMMIT = 200;

    private static final long ROWS_PER_COMMIT = 20_000;

    private final Connection connection;
    private final RedoDialect dialect;
    private final RowWriter writer;
    private final Map<BranchId, Presence> missingBranches;
    private final boolean dryRun;
    private final Redo.Listener listener;

    /** Inserts the row of a branch; closed with the connection. */
    private @Nullable PreparedStatement insertBranchStatement;

    /** The highest prepare order among the branches replayed so far. */
    private long highestPrepareOrder;

    private boolean transactionOpen;

    /** Results of the open transaction. The listener gets them when it is committed. */
    private final List<Redo.Result> uncommittedResults = new ArrayList<>();

    private long uncommittedRowCount;

    // ---- The branch that is being replayed

    /** The latest part of the branch that is being replayed; null between two branches. */
    private @Nullable ChangedBranch currentPart;

    private @Nullable Savepoint branchSavepoint;
    private final List<Difference> differences = new ArrayList<>();
    private long branchRowCount;

    /** Whether the database has rejected one of the current branch's changes. */
    private boolean changeRejected;

    RedoReplay(
            Connection connection,
            RedoDialect dialect,
            RowWriter writer,
            Map<BranchId, Presence> missingBranches,
            boolean dryRun,
            Redo.Listener listener) {
        this.connection = connection;
        this.dialect = dialect;
        this.writer = writer;
        this.missingBranches = missingBranches;
        this.dryRun = dryRun;
        this.listener = listener;
    }

    void replayPart(ChangedBranch part) throws SQLException {
        ChangedBranch last = currentPart;
        if (last != null && !part.isNextPartOf(last)) {
            rollBackCurrentBranch(); // The agent died while writing this branch, and wrote it again later.
            last = null;
        }
        if (last == null && (part.partIndex() != 0 || !missingBranches.containsKey(part.id()))) {
            return;
        }
        Presence presence = missingBranches.getOrDefault(part.id(), Presence.MISSING);
        if (last == null) {
            beginBranch(presence);
        }
        currentPart = part;
        if (presence == Presence.MISSING) {
            branchRowCount += part.rows().size();
            for (ChangedRow row : part.rows()) {
                replayRow(row);
            }
        }
        if (part.isLastPart()) {
            missingBranches.remove(part.id());
            finishBranch(part, presence);
        }
    }

    /**
     * Starts to replay a branch. A branch that is still prepared in the database gets its own local transaction,
     * because in some databases committing the branch ends the transaction.
     */
    private void beginBranch(Presence presence) throws SQLException {
        differences.clear();
        branchRowCount = 0;
        changeRejected = false;
        if (presence == Presence.UNDECIDED) {
            commitAndReportResults();
        }
        if (!transactionOpen) {
            setUpTransaction();
            transactionOpen = true;
        }
        branchSavepoint = connection.setSavepoint();
    }

    private void setUpTransaction() throws SQLException {
        try {
            Queries.executeEach(connection, dialect.replayTransactionSetUpSql());
        } catch (SQLException e) {
            throw dialect.explainSetUpFailure(e);
        }
    }

    private void replayRow(ChangedRow row) throws SQLException {
        if (changeRejected || differences.size() >= DIFFERENCES_MAX) {
            return;
        }
        try {
            Difference difference = writer.replayChange(row);
            if (difference != null) {
                differences.add(difference);
            }
        } catch (SQLException e) {
            recordRejection(row.table().toString(), e);
        }
    }

    /** Records an SQL error as a reason to skip the branch, or rethrows it if the connection is lost. */
    private void recordRejection(String table, SQLException e) throws SQLException {
        if (connection.isClosed() || !connection.isValid(5)) {
            throw e;
        }
        changeRejected = true;
        differences.add(new Difference(
                table,
                "",
                "the database rejected the replayed change: "
                        + String.valueOf(e.getMessage()).replaceAll("\\s+", " "),
                List.of()));
    }

    private void finishBranch(ChangedBranch branch, Presence presence) throws SQLException {
        if (presence == Presence.ROLLED_BACK) {
            differences.add(new Difference(
                    "",
                    "",
                    "the database records this branch as rolled back, but the redo log records it as" + " committed",
                    List.of()));
        }
        if (differences.isEmpty()) {
            try {
                differences.addAll(writer.verifyBranch(DIFFERENCES_MAX));
                recordBranchCommitted(branch, presence);
            } catch (SQLException e) {
                recordRejection("", e);
            }
        }
        Redo.Result result = new Redo.Result(branch, branchRowCount, differences);
        if (result.isReplayed()) {
            highestPrepareOrder = Math.max(highestPrepareOrder, branch.prepareOrder());
        } else {
            rollBackCurrentBranch();
        }
        currentPart = null;
        uncommittedResults.add(result);
        uncommittedRowCount += branchRowCount;
        if (presence == Presence.UNDECIDED
                || uncommittedResults.size() >= BRANCHES_PER_COMMIT
                || uncommittedRowCount >= ROWS_PER_COMMIT) {
            commitAndReportResults();
        }
    }

    /**
     * Records the branch as committed in the database. A dry run skips this, because all its branches would share the
     * number of its single transaction.
     */
    private void recordBranchCommitted(ChangedBranch branch, Presence presence) throws SQLException {
        if (dryRun) {
            return;
        }
        byte[] gtrid = branch.id().gtrid().toBytes();
        byte[] bqual = branch.id().bqual();
        if (presence == Presence.UNDECIDED) {
            Queries.execute(connection, dialect.commitBranchSql(gtrid, bqual));
            return;
        }
        PreparedStatement statement = insertBranchStatement;
        if (statement == null) {
            statement = connection.prepareStatement(dialect.insertBranchSql());
            insertBranchStatement = statement;
        }
        statement.setBytes(1, gtrid);
        statement.setBytes(2, bqual);
        statement.setLong(3, branch.prepareOrder());
        statement.setString(4, branch.application());
        statement.executeUpdate();
    }

    /** Commits the local transaction, unless this is a dry run, and passes its results to the listener. */
    private void commitAndReportResults() throws SQLException {
        if (!dryRun) {
            new LostBranchTable(connection, dialect)
                    .markReplayed(uncommittedResults.stream()
                            .filter(Redo.Result::isReplayed)
                            .map(result -> result.branch().id())
                            .toList());
            connection.commit();
            transactionOpen = false;
        }
        uncommittedResults.forEach(listener::onBranchResult);
        uncommittedResults.clear();
        uncommittedRowCount = 0;
    }

    private void rollBackCurrentBranch() throws SQLException {
        writer.clearPendingChecks();
        currentPart = null;
        if (branchSavepoint != null) {
            connection.rollback(branchSavepoint);
        }
    }

    /** Completes the replay after all files have been read, and advances the database's sequences. */
    void finishReplay() throws SQLException {
        if (currentPart != null) {
            rollBackCurrentBranch();
        }
        commitAndReportResults();
        if (dryRun) {
            return;
        }
        Queries.executeEach(
                connection, dialect.advanceSequencesSql(connection, writer.touchedTables(), highestPrepareOrder));
        connection.commit();
    }
}
