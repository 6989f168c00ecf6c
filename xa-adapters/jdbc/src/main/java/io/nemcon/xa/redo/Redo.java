package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.RedoFiles;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/*
 * The witness of a branch is its row, which was committed together with its work: as long as the row is there, so is
 * the work. Rows are removed some time after their changes, and the highest place among the removed ones is kept. So a
 * branch without a row whose place is not above that one was there.
 */
/**
 * Puts committed work back into a database that lost it: branches that are in the redo files, and not in the database.
 * Each is put back together with its row, so that a second run changes nothing. Not thread-safe.
 */
public final class Redo implements AutoCloseable {

    /** Most missing branches found at a time, since their ids are kept in memory. */
    static final int MISSING_MAX = 5_000_000;

    private static final int ASKED_AT_ONCE = 200;

    private final Connection connection;
    private final RedoDialect dialect;

    /** State of a branch in the database. */
    public enum Presence {
        /** The database lost it, or never had it. */
        MISSING,
        /** Its work is there and waits for the decision. According to the redo log it was committed. */
        UNDECIDED,
        THERE,
        /** Rolled back, although it was committed according to the redo log. */
        ROLLED_BACK
    }

    /**
     * Selects branches.
     *
     * @param sinceMs earliest time of their votes
     * @param gtrid their transaction; null for all
     */
    public record Choice(long sinceMs, @Nullable Gtrid gtrid) {
        public boolean has(ChangedBranch branch) {
            return branch.votedMs() >= sinceMs
                    && (gtrid == null || gtrid.equals(branch.id().gtrid()));
        }
    }

    /**
     * Result of putting back one branch.
     *
     * @param rows number of rows that it had changed
     * @param differences reasons why the whole branch was left out; empty if it was put back
     */
    public record Result(ChangedBranch branch, long rows, List<Difference> differences) {
        public Result {
            differences = List.copyOf(differences);
        }

        public boolean isBack() {
            return differences.isEmpty();
        }
    }

    /** Gets the result of each branch as soon as it is final. */
    public interface Listener {
        void done(Result result);
    }

    /**
     * @param connection closed by this object
     * @param url of the connection
     * @throws SQLException if that database has no undo log of Nemcon's, or there is no redo log for its kind
     */
    public Redo(Connection connection, String url) throws SQLException {
        RedoDialect known = RedoDialect.of(url);
        if (known == null) {
            throw new SQLException("redo logs are not supported for this database");
        }
        if (known.setUpBehindPooler(connection) != null) {
            throw new SQLException(
                    "a redo log cannot be compared or applied through a connection pooler, because that needs session"
                            + " settings; point the URL directly at the server",
                    "0A000");
        }
        this.dialect = known.forServer(connection);
        this.connection = connection;
        for (String statement : known.setUp()) {
            execute(statement);
        }
    }

    /** Describes the database; may be empty. */
    public String database() throws SQLException {
        if (dialect.database().isEmpty()) {
            return "";
        }
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(dialect.database())) {
            return row.next() ? String.valueOf(row.getString(1)) : "";
        }
    }

    /** Returns the state of these branches in the database. */
    public Map<BranchId, Presence> presence(List<ChangedBranch> branches) throws SQLException {
        Map<BranchId, Presence> found = new HashMap<>();
        for (int from = 0; from < branches.size(); from += ASKED_AT_ONCE) {
            ask(branches.subList(from, Math.min(branches.size(), from + ASKED_AT_ONCE)), found);
        }
        return found;
    }

    private void ask(List<ChangedBranch> branches, Map<BranchId, Presence> found) throws SQLException {
        Set<String> gtrids = new LinkedHashSet<>();
        branches.forEach(one -> gtrids.add(dialect.bytes(one.id().gtrid().toBytes())));
        try (Statement statement = connection.createStatement()) {
            long floor;
            try (ResultSet row = statement.executeQuery("select floor from " + dialect.own("redo"))) {
                floor = row.next() ? row.getLong(1) : 0;
            }
            for (ChangedBranch one : branches) {
                found.put(one.id(), one.place() <= floor ? Presence.THERE : Presence.MISSING);
            }
            try (ResultSet rows = statement.executeQuery("select gtrid, bqual, state from " + dialect.own("branch")
                    + " where gtrid in (" + String.join(", ", gtrids) + ")")) {
                while (rows.next()) {
                    BranchId id = BranchId.fromBytes(Gtrid.FORMAT_ID, rows.getBytes(1), rows.getBytes(2));
                    if (id != null && found.containsKey(id)) {
                        found.put(id, presence(String.valueOf(rows.getString(3))));
                    }
                }
            }
        }
    }

    private static Presence presence(String state) {
        return switch (state) {
            case "V" -> Presence.UNDECIDED;
            case "R", "U" -> Presence.ROLLED_BACK;
            default -> Presence.THERE;
        };
    }

    /**
     * Branches that are in the files, and not committed in the database.
     *
     * @param read number of branches that were looked for
     * @param whole whether these are all: the first branch read is in the database, so that nothing was lost before it,
     *     and no limit was reached
     */
    public record Lost(Map<BranchId, Presence> branches, long read, boolean whole) {
        public Lost {
            branches = Map.copyOf(branches);
        }
    }

    /** Finds the chosen branches that the database lost. */
    public Lost lost(RedoFiles files, Choice choice) throws IOException, SQLException {
        Search search = new Search();
        files.read(choice.sinceMs(), part -> {
            if (part.last() && choice.has(part)) {
                search.add(part);
            }
        });
        search.ask();
        return new Lost(search.missing, search.read, search.whole);
    }

    /**
     * Whether an earlier run wrote the branch's row. Then it does not show that the database has all that came before.
     */
    private boolean wasPutBack(ChangedBranch branch) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select " + dialect.ms("since") + " from "
                        + dialect.own("branch")
                        + " where gtrid = " + dialect.bytes(branch.id().gtrid().toBytes()) + " and bqual = "
                        + dialect.bytes(branch.id().bqual()))) {
            return row.next() && Math.abs(row.getLong(1) - branch.votedMs()) > 1; // H2 rounds it at an update
        }
    }

    /** One pass through the files. */
    private final class Search {

        private final Map<BranchId, Presence> missing = new HashMap<>();
        private final List<ChangedBranch> waiting = new ArrayList<>();
        private long read;
        private boolean whole;
        private boolean full;

        void add(ChangedBranch branch) throws SQLException {
            if (full) {
                return;
            }
            waiting.add(
                    new ChangedBranch(branch.id(), branch.place(), branch.application(), branch.votedMs(), List.of()));
            if (waiting.size() >= 10 * ASKED_AT_ONCE) {
                ask();
            }
        }

        void ask() throws SQLException {
            Map<BranchId, Presence> found = presence(waiting);
            if (read == 0 && !waiting.isEmpty()) {
                whole = found.get(waiting.get(0).id()) == Presence.THERE && !wasPutBack(waiting.get(0));
            }
            read += waiting.size();
            waiting.clear();
            found.values().removeIf(Presence.THERE::equals);
            if (missing.size() + found.size() <= MISSING_MAX) {
                missing.putAll(found);
            } else {
                whole = false; // the first ones can be put back, and then the search be repeated
                full = true;
            }
        }
    }

    /**
     * Puts these branches back in their original order, each as a whole or not at all.
     *
     * @param rehearse whether to roll everything back at the end
     */
    public void putBack(
            RedoFiles files, Map<BranchId, Presence> missing, long sinceMs, boolean rehearse, Listener listener)
            throws IOException, SQLException {
        if (missing.isEmpty()) {
            return;
        }
        for (String statement : dialect.beginRun()) {
            execute(statement);
        }
        connection.setAutoCommit(false);
        try (RowWriter writer = new RowWriter(connection, dialect)) {
            RedoReplay run = new RedoReplay(connection, dialect, writer, new HashMap<>(missing), rehearse, listener);
            files.read(sinceMs, run::next);
            run.end();
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
            for (String statement : dialect.endRun()) {
                execute(statement);
            }
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
