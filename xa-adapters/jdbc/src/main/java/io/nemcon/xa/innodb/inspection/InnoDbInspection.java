package io.nemcon.xa.innodb.inspection;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.innodb.lockwait.GuardWaits;
import io.nemcon.xa.innodb.tables.CommitKind;
import io.nemcon.xa.innodb.tables.SnapshotCounter;
import io.nemcon.xa.innodb.tables.WitnessTable;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.innodb.xid.MySqlXids;
import io.nemcon.xa.innodb.xid.XaRecover;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.SharedSession;
import io.nemcon.xa.spi.SideConnections;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A side connection, over which the server is asked about branches and told to end them. Every answer has a
 * time limit. Not thread-safe; after an exception that is no refusal it can't be used any more.
 */
public final class InnoDbInspection implements ServerAnswers, SharedSession.User, AutoCloseable {

    private static final Pattern MICROSECONDS = Pattern.compile("[0-9]{1,18}");

    /** Lets the next statement, and only that one, read what is not committed. */
    private static final String DIRTY_READ = "SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED";

    private final Connection connection;
    private long serverStarted;

    private InnoDbInspection(Connection connection) {
        this.connection = connection;
    }

    /** Connects within the verify timeout. */
    public static InnoDbInspection open(AdapterSettings settings) throws SQLException {
        return open(settings, settings.verifyTimeout().toMillis());
    }

    /**
     * Connects.
     *
     * @throws SQLException if there is no answer in this time, or the server is read-only, so that it can't end
     *     branches
     */
    public static InnoDbInspection open(AdapterSettings settings, long timeoutMs) throws SQLException {

        String millis = Long.toString(Math.max(1, Math.min(timeoutMs, Integer.MAX_VALUE)));
        InnoDbInspection inspection = new InnoDbInspection(settings.connect(
                SideConnections.Purpose.RECOVERY,
                timeoutMs,
                Map.of("connectTimeout", millis, "socketTimeout", millis)));
        try {
            inspection.limitAnswers(timeoutMs); // what the URL says wins over the properties
            inspection.meet();
            return inspection;
        } catch (SQLException | RuntimeException e) {
            inspection.closeAfter(e);
            throw e;
        }
    }

    public void limitAnswers(long timeoutMs) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) Math.max(1, Math.min(timeoutMs, Integer.MAX_VALUE)));
    }

    private void meet() throws SQLException {
        ServerRole.requirePrimary(connection);
        serverStarted = Long.parseLong(String.valueOf(text("SELECT " + ConnectionOwners.serverStarted(connection))));
    }

    /** See {@link Owner}. */
    public long serverStarted() {
        return serverStarted;
    }

    // ---- branches

    /**
     * All prepared branches of the server, in all its databases, whoever made them. The server does not know their
     * ages.
     */
    @Override
    public List<Listed> prepared() throws SQLException {
        return XaRecover.list(connection);
    }

    public boolean isPrepared(BranchId branch) throws SQLException {
        for (Listed one : prepared()) {
            if (branch.equals(one.branch())) {
                return true;
            }
        }
        return false;
    }

    public void commitPrepared(BranchId branch) throws SQLException {
        execute("XA COMMIT " + xidOf(branch));
    }

    public void rollbackPrepared(BranchId branch) throws SQLException {
        execute("XA ROLLBACK " + xidOf(branch));
    }

    private String xidOf(BranchId branch) throws SQLException {
        return isMySql() ? MySqlXids.literal(branch) : InnoDbXid.literal(branch);
    }

    /**
     * Ends the connection that a branch belongs to. Returns true once it is gone, and with it anything it might still
     * have done, and others can end its branch; false if that takes a little longer. A connection from before the
     * server's last start is gone, whichever has its id now.
     */
    public boolean end(Owner owner, Departures departures) throws SQLException {
        if (owner.serverStarted() != serverStarted) {
            return true;
        }
        // handled in SQL, because the driver logs errors as warnings, and this one is expected
        boolean gone = isMySql()
                ? !sees(owner) || killInMySql(owner)
                : "1"
                        .equals(text(
                                "BEGIN NOT ATOMIC DECLARE gone BOOLEAN DEFAULT FALSE; DECLARE CONTINUE HANDLER FOR "
                                        + InnoDbErrors.NO_SUCH_THREAD + " SET gone = TRUE; KILL HARD CONNECTION "
                                        + owner.connectionId()
                                        + "; SELECT gone; END"));
        if (gone) {
            return departures.seenGone(owner);
        }
        departures.seenAlive(owner);
        return false;
    }

    /** Whether this is MySQL, which has no statements in blocks outside of routines, and no KILL HARD. */
    public boolean isMySql() throws SQLException {
        return ServerKind.isMySql(connection);
    }

    /** Returns whether it was gone already. */
    private boolean killInMySql(Owner owner) throws SQLException {
        try {
            execute("KILL CONNECTION " + owner.connectionId());
            return false;
        } catch (SQLException e) {
            if (InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_THREAD)) {
                return true;
            }
            throw e;
        }
    }

    /** Records which owners of these branches are gone already, so that one wait is enough for all of them. */
    public void noteDepartures(WitnessTable table, List<BranchId> branches, Departures departures) throws SQLException {
        execute(DIRTY_READ);
        Queries.forEach(
                connection,
                table.departed(branches),
                row -> departures.seenGone(new Owner(row.getLong(1), row.getLong(2))));
    }

    /** Whether this connection exists, as far as this user may see. */
    public boolean sees(Owner owner) throws SQLException {
        return owner.serverStarted() == serverStarted
                && text("SELECT ID FROM information_schema.PROCESSLIST WHERE ID = " + owner.connectionId()) != null;
    }

    /** Cancels the statement that a connection runs; does nothing if there is none. */
    public void cancel(Owner owner) throws SQLException {
        if (owner.serverStarted() != serverStarted) {
            return;
        }
        try {
            execute((isMySql() ? "KILL QUERY " : "KILL HARD QUERY ") + owner.connectionId());
        } catch (SQLException e) {
            if (!InnoDbErrors.is(e, InnoDbErrors.NOT_OWNER_OF_THREAD) || !cancelGuardWait(owner)) {
                throw e;
            }
        }
    }

    private boolean cancelGuardWait(Owner owner) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return GuardWaits.cancel(statement, owner.connectionId());
        }
    }

    // ---- witnesses

    /**
     * What the witness says of a branch that is not in the prepared list. That list has a gap: while the server takes a
     * branch over from a connection that ends, it lists it nowhere. So a row that is missing is looked for again by a
     * dirty read, which sees it until the branch is rolled back.
     */
    public Testimony ask(WitnessTable table, BranchId branch, Witness witness) throws SQLException {
        if (!isThere(table)) {
            return Testimony.UNKNOWN;
        }
        if (row(table, branch).there()) {
            return Testimony.COMMITTED;
        }
        execute(DIRTY_READ);
        Row dirty = row(table, branch);
        if (dirty.there()) {
            return Testimony.IN_PROGRESS;
        }
        if (!MICROSECONDS.matcher(witness.evidence()).matches()) {
            return Testimony.UNKNOWN;
        }
        long preparedAt = Long.parseLong(witness.evidence());
        Long purgeWatermark = dirty.purgeWatermark();
        return (purgeWatermark == null || preparedAt > purgeWatermark) && wasThere(table, preparedAt)
                ? Testimony.ROLLED_BACK
                : Testimony.UNKNOWN;
    }

    /**
     * Whether the table exists. Asked before the table is used, because the driver would log the error of a missing
     * one.
     */
    public boolean isThere(WitnessTable table) throws SQLException {
        return text(table.catalog("1")) != null;
    }

    /** Whether the present table existed already at this time, so that it would have the row. */
    private boolean wasThere(WitnessTable table, long preparedAt) throws SQLException {
        String since = text(table.since());
        return since != null && preparedAt > Long.parseLong(since);
    }

    /** Whether the present table existed already so many microseconds ago. */
    public boolean wasThereAgo(WitnessTable table, long agoMicros) throws SQLException {
        return wasThere(table, nowMicros() - agoMicros);
    }

    /** The present time by the server's clock, as in the witnesses. */
    public long nowMicros() throws SQLException {
        return Long.parseLong(String.valueOf(text("SELECT " + WitnessTable.NOW)));
    }

    private record Row(boolean there, @Nullable Long purgeWatermark) {}

    private Row row(WitnessTable table, BranchId branch) throws SQLException {
        return Queries.single(connection, table.ask(branch), row -> {
            boolean there = row.getLong(1) > 0;
            long purgeWatermark = row.getLong(2);
            return new Row(there, row.wasNull() ? null : purgeWatermark);
        });
    }

    /**
     * The witness of a branch that is prepared.
     *
     * @param owner the connection that the branch belongs to, or did
     * @param ageMs by the server's clock
     */
    public record PreparedRow(Owner owner, CommitKind kind, long ageMs, DeciderTag decider) {}

    /** The row of a prepared branch; null if it has none. */
    public @Nullable PreparedRow rowOf(WitnessTable table, BranchId branch) throws SQLException {
        return isThere(table) ? uncommittedRows(table, List.of(branch)).get(branch) : null;
    }

    /** The rows of these branches, whether they are committed or not. The table has to exist. */
    public Map<BranchId, PreparedRow> uncommittedRows(WitnessTable table, List<BranchId> branches) throws SQLException {
        List<BranchId> keys = new ArrayList<>(branches);
        branches.forEach(branch -> keys.add(WitnessTable.deciderKey(branch)));
        execute(DIRTY_READ);
        Map<BranchId, PreparedRow> found = new HashMap<>();
        Queries.forEach(connection, table.rows(keys), row -> {
            BranchId key = InnoDbXid.fromKey(row.getBytes(1));
            if (key != null) {
                Owner owner = new Owner(row.getLong(2), row.getLong(3));
                long ageMs = TimeUnit.MICROSECONDS.toMillis(row.getLong(5));
                found.put(key, new PreparedRow(owner, CommitKind.of(row.getInt(4)), ageMs, DeciderTag.UNKNOWN));
            }
        });
        for (BranchId branch : branches) {
            PreparedRow second = found.remove(WitnessTable.deciderKey(branch));
            if (second != null) {
                DeciderTag decider = new DeciderTag((int) second.owner().connectionId());
                found.computeIfPresent(
                        branch, (key, row) -> new PreparedRow(row.owner(), row.kind(), row.ageMs(), decider));
            }
        }
        return found;
    }

    @Override
    public long connectionIdTold() throws SQLException {
        return connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId();
    }

    // ---- plain SQL

    /** Opens connections like this one. */
    public static Door connectionFactory(AdapterSettings settings) {
        return withinMs -> open(settings, withinMs).connection;
    }

    /** Returns snapshot markers that open a connection of their own when the first one is needed. */
    public static SnapshotCounter snapshotCounter(AdapterSettings settings) {
        return new SnapshotCounter(new SharedConnection(connectionFactory(settings), settings.verifyTimeout()));
    }

    /** The connection itself, for queries that are not about one branch. */
    @Override
    public Connection connection() {
        return connection;
    }

    @Override
    public @Nullable String text(String query) throws SQLException {
        return Queries.text(connection, query);
    }

    /** The first column of all rows. */
    public List<String> texts(String query) throws SQLException {
        return Queries.texts(connection, query);
    }

    public void execute(String command) throws SQLException {
        Queries.execute(connection, command);
    }

    private void closeAfter(Exception trouble) {
        SharedSession.of(connection).discard();
        try {
            connection.close();
        } catch (SQLException e) {
            trouble.addSuppressed(e);
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
