package io.nemcon.xa.h2.undo;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.h2.api.ErrorCode;
import org.h2.engine.SessionLocal;
import org.h2.message.DbException;
import org.h2.result.Row;
import org.jspecify.annotations.Nullable;

/**
 * The SQL functions of schema NEMCON. A branch id is passed as the gtrid followed by the bqual. Each function rolls
 * back explicitly if it fails, because H2 would commit even after the failure.
 */
public final class UndoFunctions {

    private UndoFunctions() {}

    /** Sets whether the session's changes are recorded in the undo log from now on. */
    public static boolean capture(Connection connection, boolean enabled) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        DatabaseUndoState.of(session).setUndoCapture(session, enabled);
        return enabled;
    }

    /**
     * Performs phase one: writes the branch's row to the undo log and commits the session's transaction.
     *
     * @param onePhase whether this is a one-phase commit, which is never undone
     * @return the commit's sequence number, which is higher than all earlier ones; 0 if the branch has no row images
     */
    public static long vote(Connection connection, byte[] id, boolean onePhase, String application)
            throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        DatabaseUndoState database = DatabaseUndoState.of(session);
        BranchKey key = new BranchKey(id);
        OpenBranch branch;
        long number;
        // A prepare or a last resource commit must survive a crash, because other databases commit on that basis.
        boolean mustBeDurable = !onePhase || DatabaseUndoState.isLastResource(session);
        try {
            branch = database.branchOf(session);
            if (branch == null) {
                throw UndoErrors.invalidTransactionState(
                        "the work of branch " + key + " was not captured in the undo log, so it can't be committed");
            }
            database.requireBelowUndecidedLimit();
            database.requireWrittenTablesGuarded(session);
            if (onePhase && !UndoPermissions.canFinishBranches(session, database)) {
                // Without these privileges the user cannot have written a guarded table. No branch row is inserted,
                // because the id might belong to another user's branch.
                session.commit(false);
                return 0;
            }
            UndoPermissions.requireCanFinishBranches(session, database);
            branch.setIdentity(key, application, branch.startTimeMs());
            int images = branch.countImages(session);
            number = images > 0 ? BranchTable.nextSequenceNumber(session) : 0;
            new BranchTable(session)
                    .insert(
                            branch.branchNumber,
                            key,
                            onePhase ? BranchTable.COMMITTED_ONE_PHASE : BranchTable.PREPARED,
                            application,
                            images > 0 ? number : branch.branchNumber,
                            images);
            if (!onePhase) {
                database.addUndecided(key, branch);
                // This must happen before other sessions can see the changes.
                branch.transitionTo(OpenBranch.State.PREPARED);
            }
        } catch (SQLException | RuntimeException e) {
            session.rollback();
            if (isDuplicateKey(e)) {
                throw UndoErrors.invalidTransactionState(
                        "branch " + key + " can't be prepared, because it was undone before it voted");
            }
            throw e;
        }
        session.commit(false);
        if (mustBeDurable) {
            flushCommits(session);
        }
        if (onePhase) {
            database.onBranchFinished(branch);
        }
        return number;
    }

    /** Writes commits to the file and forces them to disk, whatever H2's WRITE_DELAY is. */
    private static void flushCommits(SessionLocal session) {
        session.getDatabase().getStore().sync();
    }

    private static boolean isDuplicateKey(Exception error) {
        return error instanceof DbException known && known.getErrorCode() == ErrorCode.DUPLICATE_KEY_1;
    }

    /**
     * Performs phase two: marks those given branches that are prepared as committed, and returns how many there were.
     */
    public static int settle(Connection connection, byte[] ids) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        DatabaseUndoState database = DatabaseUndoState.of(session);
        UndoPermissions.requireCanFinishBranches(session, database);
        List<OpenBranch> committed = new ArrayList<>();
        try {
            BranchTable rows = new BranchTable(session);
            for (BranchKey key : BranchKey.splitIds(ids)) {
                OpenBranch branch = database.findUndecided(key);
                Row row = branch == null ? null : rows.lockRow(branch.branchNumber, BranchUndo.LOCK_TIMEOUT_MS);
                if (branch != null && row != null && BranchTable.stateOf(row) == BranchTable.PREPARED) {
                    rows.updateState(row, BranchTable.COMMITTED);
                    committed.add(branch);
                }
            }
            session.commit(false);
        } catch (RuntimeException e) {
            session.rollback();
            throw e;
        }
        committed.forEach(database::onBranchFinished);
        return committed.size();
    }

    /**
     * Undoes the branch's changes. If the branch is not prepared yet, a later prepare will fail.
     *
     * @return C if the branch was already committed; R if it was undone, followed by the skipped rows; or X if nothing
     *     was undone, followed by the conflicting rows. Each row takes three lines: table, key and difference
     */
    public static String undo(Connection connection, byte[] id, boolean skipConflicts) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        DatabaseUndoState database = DatabaseUndoState.of(session);
        UndoPermissions.requireCanFinishBranches(session, database);
        int timeout = session.getLockTimeout();
        session.setLockTimeout(Math.min(timeout, BranchUndo.LOCK_TIMEOUT_MS));
        try {
            return undo(session, database, new BranchKey(id), skipConflicts);
        } catch (DbException e) {
            session.rollback();
            if (e.getErrorCode() == ErrorCode.CONCURRENT_UPDATE_1 || e.getErrorCode() == ErrorCode.DUPLICATE_KEY_1) {
                throw UndoErrors.tryAgain(
                        "the undo conflicts with a concurrent write by another session: " + e.getMessage());
            }
            throw e;
        } catch (SQLException | RuntimeException e) {
            session.rollback();
            throw e;
        } finally {
            session.setLockTimeout(timeout);
        }
    }

    private static String undo(SessionLocal session, DatabaseUndoState database, BranchKey key, boolean skipConflicts)
            throws SQLException {
        BranchTable rows = new BranchTable(session);
        Row found = rows.find(key);
        if (found == null) {
            long tx = BranchTable.nextSequenceNumber(session);
            rows.insert(tx, key, BranchTable.UNDONE, "", tx, 0);
            session.commit(false);
            releaseUnpreparedBranch(database, key);
            return "R";
        }
        Row row = rows.lockRow(BranchTable.branchNumberOf(found), BranchUndo.LOCK_TIMEOUT_MS);
        char state = row == null ? BranchTable.UNDONE : BranchTable.stateOf(row);
        OpenBranch branch = database.findUndecided(key);
        if (row == null || branch == null || state != BranchTable.PREPARED && state != BranchTable.UNDOING) {
            session.rollback();
            return state == BranchTable.UNDONE ? "R" : "C";
        }
        if (state == BranchTable.PREPARED) {
            rows.updateState(row, BranchTable.UNDOING);
        }
        session.commit(false);
        // Sessions that wait for the branch now fail, because they may hold row locks that the undo needs.
        branch.transitionTo(OpenBranch.State.UNDOING);
        List<TableChange.RowConflict> conflicts =
                new BranchUndo(session, database, branch, BranchTable.imageCountOf(row)).run(skipConflicts);
        boolean done = conflicts.isEmpty() || skipConflicts;
        if (done) {
            database.onBranchFinished(branch);
            flushCommits(session);
        }
        return Stream.concat(
                        Stream.of(done ? "R" : "X"),
                        conflicts.stream().flatMap(one -> Stream.of(one.table(), one.key(), one.difference())))
                .map(line -> line.replace('\n', ' '))
                .collect(Collectors.joining("\n"));
    }

    /** Releases the guards of a branch whose phase one did not commit. */
    private static void releaseUnpreparedBranch(DatabaseUndoState database, BranchKey key) {
        OpenBranch lost = database.findUndecided(key);
        if (lost != null) {
            database.onBranchFinished(lost);
        }
    }

    /**
     * Waits until no other branch can undo the row with this primary key, for at most the lock timeout, and then
     * returns true. H2 locks rows without firing triggers, so a query that locks a row has to call this itself: {@code
     * SELECT ... WHERE ID = 5 AND NEMCON.DECIDED('ACCOUNTS', ID) FOR UPDATE}.
     */
    public static boolean decided(Connection connection, String table, String... key) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        DatabaseUndoState.of(session).awaitDecided(session, table, key);
        return true;
    }

    /** Returns the letter for the branch's state; null if it has no row. */
    public static @Nullable String state(Connection connection, byte[] id) throws SQLException {
        Row row = new BranchTable(DatabaseUndoState.session(connection)).find(new BranchKey(id));
        return row == null ? null : String.valueOf(BranchTable.stateOf(row));
    }

    /** Returns the undecided branches, each as its id, a blank, and its age in ms. */
    public static String[] undecided(Connection connection) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        DatabaseUndoState database = DatabaseUndoState.of(session);
        database.removeStaleEntries(new BranchTable(session));
        long now = System.currentTimeMillis();
        return database.undecidedBranches().stream()
                .map(one -> one.key() + " " + Math.max(0, now - one.startTimeMs()))
                .toArray(String[]::new);
    }

    /**
     * Describes any damage to the undo log that makes undos unreliable. Each line has a table name, a tab and a
     * description. Returns an empty string if the log is intact.
     */
    public static String damage(Connection connection) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        return DatabaseUndoState.of(session).describeDamage(session);
    }

    /** Returns the number of undecided branches, and the age of the oldest in ms. */
    public static Long[] backlog(Connection connection) throws SQLException {
        long now = System.currentTimeMillis();
        Collection<OpenBranch> undecided =
                DatabaseUndoState.of(DatabaseUndoState.session(connection)).undecidedBranches();
        return new Long[] {
            (long) undecided.size(),
            undecided.stream().mapToLong(one -> now - one.startTimeMs()).max().orElse(0)
        };
    }

    /**
     * Deletes expired branch rows and row images, in batches of {@code max} branches, and returns the number of
     * branches affected.
     */
    public static int clean(Connection connection, int max) throws SQLException {
        return withCleaner(connection, one -> one.purgeExpired(max));
    }

    /**
     * Returns a coordinator group's old committed branches whose prepare order is above {@code afterOrder}; see {@link
     * UndoLogCleaner#listOldCommitted}.
     */
    public static String[] ended(Connection connection, byte[] group, long afterOrder, int max) throws SQLException {
        return withCleaner(connection, one -> one.listOldCommitted(group, afterOrder, max));
    }

    public static int forget(Connection connection, byte[] ids) throws SQLException {
        return withCleaner(connection, one -> one.deleteFinishedBranches(BranchKey.splitIds(ids)));
    }

    private interface CleanerTask<T> {
        T run(UndoLogCleaner cleaner) throws SQLException;
    }

    private static <T> T withCleaner(Connection connection, CleanerTask<T> task) throws SQLException {
        SessionLocal session = DatabaseUndoState.session(connection);
        UndoPermissions.requireCanFinishBranches(session, DatabaseUndoState.of(session));
        try {
            return task.run(new UndoLogCleaner(session, DatabaseUndoState.of(session)));
        } catch (SQLException | RuntimeException e) {
            session.rollback();
            throw e;
        }
    }
}
