package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.RedoFiles;
import io.nemcon.xa.sql.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Replays committed work into a database that lost it, namely the branches that are in the redo files but not in the
 * database. Each branch is replayed together with its row in the branch table, so a second run changes nothing. Not
 * thread-safe.
 */
public final class Redo implements AutoCloseable {

    /** The maximum number of missing branches that one run finds, since their ids are kept in memory. */
    static final int MISSING_MAX = 5_000_000;

    private final Connection connection;
    private final RedoDialect dialect;

    /** The state, in the database, of a branch that the redo log records as committed. */
    public enum Presence {
        /** The database has lost the branch, or never had it. */
        MISSING,
        /**
         * The branch's work is in the database and awaits the decision, which according to the redo log was to commit.
         */
        UNDECIDED,
        THERE,
        /** The database records the branch as rolled back, although the redo log records it as committed. */
        ROLLED_BACK
    }

    /**
     * A filter for the branches in a redo log.
     *
     * @param sinceMs the earliest prepare time to include
     * @param gtrid the transaction to include; null for all
     */
    public record Choice(long sinceMs, @Nullable Gtrid gtrid) {
        public boolean matches(ChangedBranch branch) {
            return branch.preparedAtMs() >= sinceMs
                    && (gtrid == null || gtrid.equals(branch.id().gtrid()));
        }
    }

    /**
     * The result of replaying one branch.
     *
     * @param rowCount the number of rows that the branch changed
     * @param differences the reasons why the whole branch was skipped; empty if it was replayed
     */
    public record Result(ChangedBranch branch, long rowCount, List<Difference> differences) {
        public Result {
            differences = List.copyOf(differences);
        }

        public boolean isReplayed() {
            return differences.isEmpty();
        }
    }

    /** Receives the replay result of each branch as soon as it is final. */
    public interface Listener {
        void onBranchResult(Result result);
    }

    /**
     * @param connection a connection to the database, which this object closes
     * @param url the connection's JDBC URL
     * @throws SQLException if redo logs are not supported for this kind of database, or the connection goes through a
     *     pooler
     */
    public Redo(Connection connection, String url) throws SQLException {
        RedoDialect urlDialect = RedoDialect.of(url);
        if (urlDialect == null) {
            throw new SQLException("redo logs are not supported for this database");
        }
        if (urlDialect.poolerTransactionSetUpSql(connection) != null) {
            throw new SQLException(
                    "a redo log cannot be compared or applied through a connection pooler, because that needs session"
                            + " settings; point the URL directly at the server",
                    "0A000");
        }
        this.dialect = urlDialect.forServer(connection);
        this.connection = connection;
        Queries.executeEach(connection, urlDialect.sessionSetUpSql());
    }

    /** Returns a description of the database for messages, which may be empty. */
    public String describeDatabase() throws SQLException {
        if (dialect.describeDatabaseSql().isEmpty()) {
            return "";
        }
        return Queries.first(connection, dialect.describeDatabaseSql(), row -> String.valueOf(row.getString(1)))
                .orElse("");
    }

    /** Returns the state of these branches in the database. */
    public Map<BranchId, Presence> lookUpPresence(List<ChangedBranch> branches) throws SQLException {
        Map<BranchId, Presence> found = new HashMap<>();
        new BranchLookup(connection, dialect)
                .lookUp(branches)
                .forEach((id, finding) -> found.put(id, finding.presence()));
        return found;
    }

    /**
     * The branches that are in the redo files, but not committed in the database.
     *
     * @param checkedCount the number of branches that were looked up
     * @param unverifiedCount the number of those about which the database can no longer tell
     * @param doubts the reasons why the database may lack further branches that match the filter, with their remedies
     * @param complete whether these are all lost branches: the oldest branch read is in the database, so nothing older
     *     was lost, and there are no doubts
     */
    public record Lost(
            Map<BranchId, Presence> branches,
            long checkedCount,
            long unverifiedCount,
            List<String> doubts,
            boolean complete) {
        public Lost {
            branches = Map.copyOf(branches);
            doubts = List.copyOf(doubts);
        }
    }

    /** Finds the branches that match the filter and that the database has lost. */
    public Lost findLostBranches(RedoFiles files, Choice filter) throws IOException, SQLException {
        LostBranchSearch search = new LostBranchSearch(new BranchLookup(connection, dialect), filter);
        files.read(filter.sinceMs(), search);
        return search.finish();
    }

    /**
     * Replays these branches in their original order, each completely or not at all.
     *
     * @param dryRun whether to roll everything back at the end
     */
    public void replay(RedoFiles files, Lost lost, long sinceMs, boolean dryRun, Listener listener)
            throws IOException, SQLException {
        if (lost.branches().isEmpty()) {
            return;
        }
        if (!dryRun) {
            recordLoss(lost);
        }
        Queries.executeEach(connection, dialect.beforeReplaySql());
        connection.setAutoCommit(false);
        try (RowWriter writer = new RowWriter(connection, dialect)) {
            RedoReplay run =
                    new RedoReplay(connection, dialect, writer, new HashMap<>(lost.branches()), dryRun, listener);
            files.read(sinceMs, run::replayPart);
            run.finishReplay();
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
            Queries.executeEach(connection, dialect.afterReplaySql());
        }
    }

    /** Records the lost branches before any is replayed, so that an interrupted replay forgets none of them. */
    private void recordLoss(Lost lost) throws SQLException {
        LostBranchTable table = new LostBranchTable(connection, dialect);
        boolean exists = table.exists();
        // A recovery agent may commit an undecided branch, and would not update the record.
        List<BranchId> branches = lost.branches().keySet().stream()
                .filter(branch -> lost.branches().get(branch) != Presence.UNDECIDED)
                .toList();
        connection.setAutoCommit(false);
        try {
            if (!exists) {
                table.create();
            }
            table.markMissing(branches, lost.complete());
            connection.commit();
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
