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
import org.h2.mvstore.db.Store;
import org.h2.result.Row;
import org.jspecify.annotations.Nullable;

/**
 * The functions of schema NEMCON, which SQL calls. A branch's id is its gtrid followed by its bqual. Each function
 * rolls back by itself if it fails, because H2 commits even after that.
 */
public final class UndoFunctions {

    private UndoFunctions() {}

    /** Sets whether the session's work is captured from now on. */
    public static boolean capture(Connection connection, boolean wanted) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        OpenDatabase.of(session).capture(session, wanted);
        return wanted;
    }

    /**
     * Writes the branch's row and commits the session's transaction.
     *
     * @param decided whether this is a one-phase commit
     * @return the vote's number, which is higher than those before; 0 if it left nothing that is kept
     */
    public static long vote(Connection connection, byte[] id, boolean decided, String application) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        OpenDatabase database = OpenDatabase.of(session);
        BranchKey key = new BranchKey(id);
        OpenBranch branch;
        long number;
        boolean others = !decided || OpenDatabase.decides(session); // rely on it
        try {
            branch = database.branchOf(session);
            if (branch == null) {
                throw UndoErrors.vote(
                        "the work of branch " + key + " was not captured in the undo log, so it can't be committed");
            }
            database.requireRoom();
            database.requireAllGuarded(session);
            if (decided && !LetIn.is(session, database)) {
                // without these rights it can't have written a guarded table; and it must not leave a row under an id
                // that may be another branch's
                session.commit(false);
                return 0;
            }
            LetIn.require(session, database);
            branch.named(key, application, branch.sinceMs());
            int images = branch.countImages(session);
            number = images > 0 ? BranchTable.nextNumber(session) : 0;
            new BranchTable(session)
                    .insert(
                            branch.tx,
                            key,
                            decided ? BranchTable.COMMITTED_ALONE : BranchTable.VOTED,
                            application,
                            images > 0 ? number : branch.tx,
                            images);
            if (!decided) {
                database.undecided(key, branch);
                branch.become(OpenBranch.State.VOTED); // before anybody can see its changes
            }
        } catch (SQLException | RuntimeException e) {
            session.rollback();
            if (isTaken(e)) {
                throw UndoErrors.vote("branch " + key + " can't be prepared, because it was undone before it voted");
            }
            throw e;
        }
        session.commit(false);
        if (others) {
            survive(session);
        }
        if (decided) {
            database.settled(branch);
        }
        return number;
    }

    /**
     * Makes commits survive the end of this process. They also survive a power failure if the database is set to write
     * at once.
     */
    private static void survive(SessionLocal session) {
        Store store = session.getDatabase().getStore();
        if (store.getMvStore().getAutoCommitDelay() == 0) {
            store.sync();
        } else {
            store.flush();
        }
    }

    private static boolean isTaken(Exception error) {
        return error instanceof DbException known && known.getErrorCode() == ErrorCode.DUPLICATE_KEY_1;
    }

    /** Commits those of these branches that have voted, and returns their number. */
    public static int settle(Connection connection, byte[] ids) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        OpenDatabase database = OpenDatabase.of(session);
        LetIn.require(session, database);
        List<OpenBranch> settled = new ArrayList<>();
        try {
            BranchTable rows = new BranchTable(session);
            for (BranchKey key : BranchKey.all(ids)) {
                OpenBranch branch = database.undecided(key);
                Row row = branch == null ? null : rows.lock(branch.tx, BranchUndo.TIMEOUT_MS);
                if (branch != null && row != null && BranchTable.stateOf(row) == BranchTable.VOTED) {
                    rows.mark(row, BranchTable.COMMITTED);
                    settled.add(branch);
                }
            }
            session.commit(false);
        } catch (RuntimeException e) {
            session.rollback();
            throw e;
        }
        settled.forEach(database::settled);
        return settled.size();
    }

    /**
     * Undoes the branch's changes. If it has not voted, it can't any more.
     *
     * @return C if it was committed before; R if it was undone, followed by the rows that were left alone; or X if
     *     nothing was undone, followed by the rows that are the reason. Each row is three lines: table, key, difference
     */
    public static String undo(Connection connection, byte[] id, boolean leaveChanged) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        OpenDatabase database = OpenDatabase.of(session);
        LetIn.require(session, database);
        int timeout = session.getLockTimeout();
        session.setLockTimeout(Math.min(timeout, BranchUndo.TIMEOUT_MS));
        try {
            return undo(session, database, new BranchKey(id), leaveChanged);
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

    private static String undo(SessionLocal session, OpenDatabase database, BranchKey key, boolean leaveChanged)
            throws SQLException {
        BranchTable rows = new BranchTable(session);
        Row found = rows.find(key);
        if (found == null) {
            long tx = BranchTable.nextNumber(session);
            rows.insert(tx, key, BranchTable.UNDONE, "", tx, 0);
            session.commit(false);
            forget(database, key);
            return "R";
        }
        Row row = rows.lock(BranchTable.txOf(found), BranchUndo.TIMEOUT_MS);
        char state = row == null ? BranchTable.UNDONE : BranchTable.stateOf(row);
        OpenBranch branch = database.undecided(key);
        if (row == null || branch == null || state != BranchTable.VOTED && state != BranchTable.UNDOING) {
            session.rollback();
            return state == BranchTable.UNDONE ? "R" : "C";
        }
        if (state == BranchTable.VOTED) {
            rows.mark(row, BranchTable.UNDOING);
        }
        session.commit(false);
        branch.become(OpenBranch.State.UNDOING); // sessions that wait for it give up: they may hold what the undo needs
        List<TableChange.Changed> changed =
                new BranchUndo(session, database, branch, BranchTable.imagesOf(row)).run(leaveChanged);
        boolean done = changed.isEmpty() || leaveChanged;
        if (done) {
            database.settled(branch);
            survive(session);
        }
        return Stream.concat(
                        Stream.of(done ? "R" : "X"),
                        changed.stream().flatMap(one -> Stream.of(one.table(), one.key(), one.difference())))
                .map(line -> line.replace('\n', ' '))
                .collect(Collectors.joining("\n"));
    }

    /** Releases a branch whose vote was not committed. */
    private static void forget(OpenDatabase database, BranchKey key) {
        OpenBranch lost = database.undecided(key);
        if (lost != null) {
            database.settled(lost);
        }
    }

    /**
     * Waits until no other branch can undo the row with this primary key, at most as long as for a lock; then returns
     * true. H2 locks rows without firing triggers, so a query that locks a row has to call this itself:
     * {@code SELECT ... WHERE ID = 5 AND NEMCON.DECIDED('ACCOUNTS', ID) FOR UPDATE}.
     */
    public static boolean decided(Connection connection, String table, String... key) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        OpenDatabase.of(session).awaitDecided(session, table, key);
        return true;
    }

    /** Returns the letter for the branch's state; null if it has no row. */
    public static @Nullable String state(Connection connection, byte[] id) throws SQLException {
        Row row = new BranchTable(OpenDatabase.session(connection)).find(new BranchKey(id));
        return row == null ? null : String.valueOf(BranchTable.stateOf(row));
    }

    /** Returns the undecided branches, each as its id, a blank, and its age in ms. */
    public static String[] undecided(Connection connection) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        OpenDatabase database = OpenDatabase.of(session);
        database.sweep(new BranchTable(session));
        long now = System.currentTimeMillis();
        return database.undecided().stream()
                .map(one -> one.key() + " " + Math.max(0, now - one.sinceMs()))
                .toArray(String[]::new);
    }

    /** Says why undos are not reliable, one reason a line: table, tab, words. Empty if all is well. */
    public static String damage(Connection connection) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        return OpenDatabase.of(session).damage(session);
    }

    /** Returns the number of undecided branches, and the age of the oldest in ms. */
    public static Long[] backlog(Connection connection) throws SQLException {
        long now = System.currentTimeMillis();
        Collection<OpenBranch> undecided =
                OpenDatabase.of(OpenDatabase.session(connection)).undecided();
        return new Long[] {
            (long) undecided.size(),
            undecided.stream().mapToLong(one -> now - one.sinceMs()).max().orElse(0)
        };
    }

    /** Removes what nobody needs any more, for at most {@code max} branches, and returns their number. */
    public static int clean(Connection connection, int max) throws SQLException {
        return housekeeping(connection, one -> one.clean(max));
    }

    /**
     * Returns branches of a group that were committed long ago, after the place {@code behind}; see
     * {@link Housekeeping#ended}.
     */
    public static String[] ended(Connection connection, byte[] group, long behind, int max) throws SQLException {
        return housekeeping(connection, one -> one.ended(group, behind, max));
    }

    public static int forget(Connection connection, byte[] ids) throws SQLException {
        return housekeeping(connection, one -> one.forget(BranchKey.all(ids)));
    }

    private interface Work<T> {
        T by(Housekeeping housekeeping) throws SQLException;
    }

    private static <T> T housekeeping(Connection connection, Work<T> work) throws SQLException {
        SessionLocal session = OpenDatabase.session(connection);
        LetIn.require(session, OpenDatabase.of(session));
        try {
            return work.by(new Housekeeping(session, OpenDatabase.of(session)));
        } catch (SQLException | RuntimeException e) {
            session.rollback();
            throw e;
        }
    }
}
