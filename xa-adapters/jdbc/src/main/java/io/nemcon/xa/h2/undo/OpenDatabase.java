package io.nemcon.xa.h2.undo;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.tx.Transaction;
import org.h2.table.Table;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The state of undo mode in one open database: the sessions whose work is captured, and the undecided branches. It is
 * in memory, since an H2 database is open in one process at a time, and since sessions have to see it whatever snapshot
 * they read. Read from the tables when it is first needed. Thread-safe.
 */
final class OpenDatabase {

    /** Limit of undecided branches, whose guards are in memory. */
    private static final int UNDECIDED_MAX = 100_000;

    /** Table in which a branch that decides its transaction records that. */
    private static final String DECISIONS = "NEMCON_DECISION";

    private static final Map<Database, OpenDatabase> ALL = new ConcurrentHashMap<>();

    private final GuardedTables catalog;
    private final KeptTables kept;

    /** The table that the undecided branches were read from. */
    private volatile @Nullable Table log;

    private volatile long catalogSeen = -1;

    /** Whether undecided branches were read while a table was damaged. They are read again once that is fixed. */
    private volatile boolean isIncomplete;

    private final Map<Integer, Captured> sessions = new ConcurrentHashMap<>();
    private final Map<BranchKey, OpenBranch> undecided = new ConcurrentHashMap<>();

    /** A session whose work is captured, and its current branch. Used by that session alone. */
    private static final class Captured {
        final SessionLocal session;

        @Nullable
        OpenBranch branch;

        Captured(SessionLocal session) {
            this.session = session;
        }
    }

    private OpenDatabase(Database database) {
        this.catalog = new GuardedTables(database);
        this.kept = new KeptTables(database);
    }

    static SessionLocal session(Connection connection) {
        return (SessionLocal) ((JdbcConnection) connection).getSession();
    }

    static OpenDatabase of(SessionLocal session) throws SQLException {
        OpenDatabase known = ALL.get(session.getDatabase());
        return known == null || known.isOfAnotherLog(session) ? read(session) : known;
    }

    /**
     * Whether undecided branches have to be read again, for example because all objects were dropped and restored from
     * a dump. Checked only after a change of the schema.
     */
    private boolean isOfAnotherLog(SessionLocal session) {
        long now = session.getDatabase().getModificationMetaId();
        if (now != catalogSeen) {
            Table there = BranchTable.of(session);
            if (there != null && (isIncomplete || !there.equals(log))) {
                return true;
            }
            catalogSeen = now;
        }
        return false;
    }

    private static OpenDatabase read(SessionLocal session) throws SQLException {
        Database database = session.getDatabase();
        synchronized (ALL) {
            OpenDatabase known = ALL.get(database);
            if (known == null) {
                forgetClosed();
                known = new OpenDatabase(database);
            }
            if (known.log == null || known.isOfAnotherLog(session)) {
                Table there = BranchTable.of(session);
                List.copyOf(known.undecided.values()).forEach(known::settled);
                if (there != null) {
                    known.readUndecided(database.getSystemSession());
                }
                known.log = there;
                known.isIncomplete = !known.undecided.isEmpty()
                        && !known.damage(database.getSystemSession()).isEmpty();
                known.catalogSeen = database.getModificationMetaId();
                ALL.put(database, known);
            }
            return known;
        }
    }

    /** See {@link GuardedTables#forget}. */
    static void forgetCatalog(Database database) {
        OpenDatabase known = ALL.get(database);
        if (known != null) {
            known.catalog.forget();
        }
    }

    static void forgetClosed() {
        ALL.keySet()
                .removeIf(database ->
                        database.isClosing() || database.getStore().getMvStore().isClosed());
    }

    /** Restores the guards of branches that had voted when the database was closed or killed, before anybody writes. */
    private void readUndecided(SessionLocal system) throws SQLException {
        Connection connection = system.createConnection(false);
        List<OpenBranch> found = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(BranchTable.UNDECIDED);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                OpenBranch branch = new OpenBranch(
                        rows.getLong(1),
                        null,
                        BranchTable.stateOf(rows.getString(4).charAt(0)));
                BranchKey key = BranchKey.of(rows.getBytes(2), rows.getBytes(3));
                branch.named(key, String.valueOf(rows.getString(5)), rows.getLong(6));
                found.add(branch);
            }
        }
        for (GuardedTable table : found.isEmpty() ? List.<GuardedTable>of() : tables(system)) {
            if (table.trouble.isEmpty()) { // else no transaction begins or is undone here until that is fixed
                for (OpenBranch branch : found) {
                    holdAgain(connection, table, branch);
                }
            }
        }
        for (OpenBranch branch : found) {
            undecided(Objects.requireNonNull(branch.key()), branch);
        }
    }

    private static void holdAgain(Connection connection, GuardedTable table, OpenBranch branch) throws SQLException {
        Guarding guarding = Guarding.again(session(connection), table, branch);
        try (PreparedStatement select = connection.prepareStatement(table.selectImages())) {
            select.setLong(1, branch.tx * OpenBranch.IMAGES_MAX);
            select.setLong(2, (branch.tx + 1) * OpenBranch.IMAGES_MAX - 1);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    branch.wrote(table);
                    Value[] image = GuardTrigger.values(rows);
                    guarding.changed(table.oldOf(image), table.newOf(image));
                }
            }
        }
    }

    // ---- tables

    @Nullable
    GuardedTable table(SessionLocal session, String trigger) {
        return catalog.table(session, trigger);
    }

    Collection<GuardedTable> tables(SessionLocal session) {
        return catalog.tables(session);
    }

    String damage(SessionLocal session) {
        return catalog.damage(session);
    }

    /** Rows there are never undone. */
    private static boolean isDecisions(Table table) {
        return table.getName().equalsIgnoreCase(DECISIONS);
    }

    /** Whether the session's transaction decides for other databases. */
    static boolean decides(SessionLocal session) {
        return session.getLocks().stream().anyMatch(OpenDatabase::isDecisions);
    }

    /** Refuses a branch that has written a table without a guard trigger, since that could not be undone. */
    void requireAllGuarded(SessionLocal session) throws SQLException {
        for (Table written : session.getLocks()) {
            if (!isDecisions(written) && !written.isTemporary() && !catalog.isGuarded(session, written)) {
                throw UndoErrors.vote("table " + written.getName()
                        + " was changed, but is not guarded by an undo trigger, so the change can't be undone; run"
                        + " nemcon undo install --tables " + written.getName());
            }
        }
    }

    // ---- sessions

    void capture(SessionLocal session, boolean wanted) throws SQLException {
        Captured known = captured(session);
        if (wanted == (known != null)) {
            return;
        }
        if (session.hasPendingTransaction()) {
            throw UndoErrors.vote("undo logging can't be turned on or off in the middle of a transaction");
        }
        if (known != null) {
            letGo(known);
            sessions.remove(session.getId());
        } else {
            sessions.put(session.getId(), new Captured(session));
        }
    }

    private @Nullable Captured captured(SessionLocal session) {
        Captured known = sessions.get(session.getId());
        return known != null && known.session == session ? known : null; // H2 reuses ids
    }

    private static void letGo(Captured session) {
        OpenBranch branch = session.branch;
        session.branch = null;
        if (branch != null && branch.state() == OpenBranch.State.WORKING) {
            branch.become(OpenBranch.State.OVER);
            branch.release();
        }
    }

    /**
     * Returns the branch of the session's current transaction, and creates it if necessary; null if the session is not
     * captured.
     */
    @Nullable
    OpenBranch branchOf(SessionLocal session) {
        Captured known = captured(session);
        if (known == null) {
            return null;
        }
        Transaction transaction = session.getTransaction();
        OpenBranch branch = known.branch;
        if (branch == null || !branch.worksIn(transaction)) {
            letGo(known);
            branch = new OpenBranch(BranchTable.nextNumber(session), transaction, OpenBranch.State.WORKING);
            known.branch = branch;
        }
        return branch;
    }

    /**
     * Refuses the change if it belongs to a branch, since there is no table for its image. Other sessions may go on:
     * without images nothing is undecided.
     */
    void requireNoBranch(SessionLocal session, String trigger) throws SQLException {
        if (captured(session) != null) {
            throw UndoErrors.damaged("the undo log table of trigger " + trigger + " is missing");
        }
    }

    void changed(SessionLocal session, GuardedTable table, Value @Nullable [] old, Value @Nullable [] now)
            throws SQLException {
        OpenBranch mine = branchOf(session);
        new Guarding(session, table, mine).changed(old, now);
        if (mine != null) {
            mine.wrote(table);
            table.write(session, mine, old, now);
        }
    }

    /** Waits until no other branch can undo changes of a row that is about to be locked. */
    void awaitDecided(SessionLocal session, String named, String[] key) throws SQLException {
        for (GuardedTable table : tables(session)) {
            if (table.isNamed(named)) {
                new Guarding(session, table, captured(session) == null ? null : branchOf(session)).awaitDecided(key);
                return;
            }
        }
        throw UndoErrors.vote("no table named " + named + " has undo mode installed");
    }

    // ---- branches

    void requireRoom() throws SQLException {
        if (undecided.size() >= UNDECIDED_MAX) {
            throw UndoErrors.vote("this database has reached the limit of " + UNDECIDED_MAX
                    + " undecided branches, and refuses more; check that a recovery agent is running for it");
        }
    }

    /**
     * Adds a branch that votes, and keeps its tables from being altered. Fails if somebody waits to alter one of them.
     */
    void undecided(BranchKey key, OpenBranch branch) throws SQLException {
        List<Table> keeping = new ArrayList<>();
        try {
            for (GuardedTable written : branch.written()) {
                kept.keep(written.table);
                keeping.add(written.table);
            }
        } catch (SQLException e) {
            keeping.forEach(kept::release);
            throw e;
        }
        undecided.put(key, branch);
    }

    @Nullable
    OpenBranch undecided(BranchKey key) {
        return undecided.get(key);
    }

    Collection<OpenBranch> undecided() {
        return undecided.values();
    }

    /** Removes a branch that is committed or undone, so that nobody waits for it any more. */
    void settled(OpenBranch branch) {
        BranchKey key = branch.key();
        if (key != null && undecided.remove(key, branch)) {
            branch.written().forEach(written -> kept.release(written.table));
        }
        branch.become(OpenBranch.State.OVER);
        branch.release();
    }

    /**
     * Releases what closed sessions left behind, and branches whose rows are gone, for example because all objects were
     * dropped.
     */
    void sweep(BranchTable rows) {
        for (OpenBranch branch : undecided.values()) {
            BranchKey key = branch.key();
            if (key != null && branch.hasEndedLocally() && rows.find(key) == null) {
                settled(branch);
            }
        }
        sessions.values().removeIf(one -> {
            if (one.session.isClosed()) {
                letGo(one);
                return true;
            }
            return false;
        });
    }
}
