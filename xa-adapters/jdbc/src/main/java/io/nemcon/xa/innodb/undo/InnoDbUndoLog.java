package io.nemcon.xa.innodb.undo;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.AgentsDecisions.Task;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.connection.ServerRole;
import io.nemcon.xa.innodb.tables.MariaDbDecisionTable;
import io.nemcon.xa.innodb.undo.install.InnoDbUndoSchema;
import io.nemcon.xa.innodb.undo.install.NewTables;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.redo.ReachedNumber;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.UndoLog;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.mariadb.jdbc.Configuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The undo log in MariaDB or MySQL. Whatever changes it is a procedure there, which runs with the rights of whoever
 * installed it; of the tables the application's user sees a view alone. So all of this can be done by hand as well.
 * Thread-safe.
 */
public final class InnoDbUndoLog implements UndoLog {

    private static final Logger LOG = LoggerFactory.getLogger(InnoDbUndoLog.class);

    private static final String FIX = "run nemcon undo install";

    private static final int BLOCK = 40;

    private final ResourceName resource;
    private final DatabaseRisks risks;

    /** User for whom rights are granted in messages, as SQL writes it. */
    private final String user;

    /** The log's own database, to be written before a name: a branch's connection may be in another one. */
    private final String place;

    private final MariaDbDecisionTable decisions;

    /**
     * Whether the triggers' own count of images is right as long as no statement fails, as the last look for damage has
     * found.
     */
    private volatile boolean triggersCount;

    private volatile boolean releaseChecked;
    private volatile Set<String> checkedTables = Set.of();
    private volatile NewTables newTables = NewTables.NONE;

    /** Up to which place {@link #listOldFinished} has told branches. */
    private final AtomicLong told = new AtomicLong();

    private final ReachedNumber reached = new ReachedNumber();

    public InnoDbUndoLog(AdapterSettings settings) {
        this.resource = settings.name();
        this.risks = new DatabaseRisks(settings);
        this.user = settings.user() == null ? "USER" : settings.user();
        this.place = placeOf(settings);
        this.decisions = new MariaDbDecisionTable(databaseOf(settings));
    }

    /** The database that the URL names, followed by a dot; empty if it names none. */
    public static String placeOf(AdapterSettings settings) {
        return new LogPlace(databaseOf(settings)).prefix();
    }

    static String databaseOf(AdapterSettings settings) {
        if (!Drivers.isMariaDb(settings.url())) {
            String path = settings.url().replaceFirst("(?s)[?#].*", "").replaceFirst("^jdbc:mysql://[^/]*/?", "");
            return URLDecoder.decode(path, StandardCharsets.UTF_8);
        }
        try {
            Configuration url = Configuration.parse(settings.url());
            String database = url == null ? null : url.database();
            return database == null ? "" : database;
        } catch (SQLException wrong) {
            return ""; // whoever connects with this URL is told so
        }
    }

    @Override
    public MariaDbDecisionTable decisionTable() {
        return decisions;
    }

    @Override
    public List<Listed> listUndecided(Connection connection) throws SQLException {
        ServerRole.requirePrimary(connection);
        List<Listed> found = new ArrayList<>();
        try (PreparedStatement select = connection.prepareStatement(
                        "SELECT gtrid, bqual, UNIX_TIMESTAMP(SYSDATE(3)) * 1000 - since FROM " + place
                                + "nemcon_branches WHERE state IN" + " ('V', 'U')");
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                BranchId branch = BranchId.fromBytes(Gtrid.FORMAT_ID, rows.getBytes(1), rows.getBytes(2));
                String text = branch == null
                        ? HexFormat.of().formatHex(rows.getBytes(1)) + "-"
                                + HexFormat.of().formatHex(rows.getBytes(2))
                        : branch.toString();
                found.add(new Listed(branch, text, Math.max(0, rows.getLong(3))));
            }
        }
        return found;
    }

    @Override
    public UndoState stateOf(Connection connection, BranchId branch) throws SQLException {
        String query = "SELECT state FROM " + place + "nemcon_branches WHERE gtrid = ? AND bqual = ?";
        byte[] gtrid = branch.gtrid().toBytes();
        return Queries.first(connection, query, row -> state(row.getString(1)), gtrid, branch.bqual())
                .orElse(UndoState.ABSENT);
    }

    private static UndoState state(String letter) throws SQLException {
        return switch (letter) {
            case "V" -> UndoState.VOTED;
            case "U" -> UndoState.UNDOING;
            case "C", "O" -> UndoState.COMMITTED;
            case "R" -> UndoState.UNDONE;
            default ->
                throw new SQLException("a branch in the undo log has the state " + letter
                        + ", which this Nemcon version" + " does not know; upgrade Nemcon in this process");
        };
    }

    @Override
    public int commit(Connection connection, List<BranchId> branches) throws SQLException {
        return Queries.single(connection, "CALL " + place + "nemcon_commit(?)", row -> row.getInt(1), keys(branches));
    }

    /** Gtrid and bqual of each, one after the other. */
    private static byte[] keys(List<BranchId> branches) {
        ByteBuffer keys = ByteBuffer.allocate(branches.size() * BLOCK);
        branches.forEach(branch -> keys.put(InnoDbXid.keyBytes(branch)));
        return keys.array();
    }

    @Override
    public UndoState undo(Connection connection, BranchId branch) throws SQLException {
        return undo(connection, branch, false).state();
    }

    @Override
    public List<String> undoSkippingConflicts(Connection connection, BranchId branch) throws SQLException {
        return undo(connection, branch, true)
                .leftAlone()
                .lines()
                .map(line -> RowProblems.parse(line).getMessage())
                .distinct()
                .toList();
    }

    private record Undone(UndoState state, String leftAlone) {}

    private Undone undo(Connection connection, BranchId branch, boolean leaveChanged) throws SQLException {
        try {
            return Queries.single(
                    connection,
                    "CALL " + place + "nemcon_undo(?, ?, ?)",
                    row -> new Undone(state(row.getString(1)), row.getString(2)),
                    branch.gtrid().toBytes(),
                    branch.bqual(),
                    leaveChanged);
        } catch (SQLException e) {
            throw RowProblems.isReport(e) ? RowProblems.read(connection, e) : e;
        }
    }

    @Override
    public List<WitnessedBranch> listOldFinished(Connection connection, GroupId group, int max) throws SQLException {
        List<WitnessedBranch> found = new ArrayList<>();
        long last = 0;
        try (PreparedStatement select = connection.prepareStatement(
                "SELECT gtrid, bqual, UNIX_TIMESTAMP(SYSDATE(3)) * 1000 - since, place FROM " + place
                        + "nemcon_branches WHERE shipped = 2"
                        + " AND state = 'C' AND place > ? AND LEFT(gtrid, 8) = ? AND LEFT(bqual, 8) = ? ORDER BY place"
                        + " LIMIT ?")) {
            Queries.bind(select, told.get(), bytes(group.bits()), bytes(resource.hash()), max);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    BranchId branch = BranchId.fromBytes(Gtrid.FORMAT_ID, rows.getBytes(1), rows.getBytes(2));
                    last = rows.getLong(4);
                    if (branch != null) {
                        found.add(new WitnessedBranch(branch, rows.getLong(3)));
                    }
                }
            }
        }
        told.set(found.size() < max ? 0 : last);
        return found;
    }

    private static byte[] bytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    @Override
    public void deleteFinished(Connection connection, GroupId group, List<BranchId> branches) throws SQLException {
        removeUnlessLocked(connection, open -> {
            try (PreparedStatement call = open.prepareStatement("CALL " + place + "nemcon_forget(?)")) {
                call.setBytes(1, keys(branches));
                call.execute();
                return branches.size();
            }
        });
    }

    @Override
    public int purgeExpired(Connection connection, int max) throws SQLException {
        String clean = "CALL " + place + "nemcon_clean(?)";
        return removeUnlessLocked(connection, open -> Queries.single(open, clean, row -> row.getInt(1), max));
    }

    /**
     * Removes what nobody needs, or nothing if some of it stays locked for a second. A writer that waits for a branch
     * holds locks in the log, and it is the caller who has to end that branch: the server can't see this deadlock.
     */
    private static int removeUnlessLocked(Connection connection, Task<Integer> removal) throws SQLException {
        try {
            Queries.execute(connection, "SET SESSION innodb_lock_wait_timeout = 1");
            return removal.run(connection);
        } catch (SQLException e) {
            if (InnoDbErrors.is(e, InnoDbErrors.WAITED_TOO_LONG) || InnoDbErrors.is(e, InnoDbErrors.DEADLOCK)) {
                return 0; // the procedure has rolled back, and the next call finds the same rows
            }
            throw e;
        }
    }

    @Override
    public Backlog backlog(Connection connection) throws SQLException {
        reached.observePosition(MariaDbWhereabouts.reached(connection));
        try (PreparedStatement call = connection.prepareStatement("CALL " + place + "nemcon_backlog()");
                ResultSet row = call.executeQuery()) {
            row.next();
            return new Backlog(row.getLong(1), Math.max(0, row.getLong(2)), row.getLong(3));
        }
    }

    @Override
    public Position<SQLException> positionReader(Connection connection) {
        return new MariaDbWhereabouts(connection, reached);
    }

    @Override
    public boolean isRestoreCheckDue() {
        return reached.isRestoreCheckDue();
    }

    @Override
    public String describeDamage(Connection connection) throws SQLException {
        return damage(connection, false);
    }

    /** Returns the remedy for a log that no longer fits its tables. MySQL drops the rights on replaced procedures. */
    private String reinstall(Connection connection) throws SQLException {
        return "MySQL".equals(connection.getMetaData().getDatabaseProductName())
                ? FIX + " (with --grant-to " + user + ", unless that user owns the tables)"
                : FIX;
    }

    /**
     * @param toBegin whether a branch is to begin: then new tables count too, unless the statements that could write
     *     there can be told from the others
     */
    String damage(Connection connection, boolean toBegin) throws SQLException {
        Set<String> tables = toBegin ? tables(connection) : null; // first, so that the check covers all of these
        // Before the call too, which ends the transaction that these queries may begin.
        List<String> limitations = toBegin && !releaseChecked ? limitations(connection) : List.of();
        try (PreparedStatement call = connection.prepareStatement("CALL " + place + "nemcon_damage()");
                ResultSet row = call.executeQuery()) {
            row.next();
            String changed = row.getString(1);
            String unknown = row.getString(2);
            triggersCount = row.getMetaData().getColumnCount() > 2 && row.getBoolean(3);
            if (changed != null) {
                return "these tables have been altered since the undo log was installed: " + changed + "; "
                        + reinstall(connection)
                        + "; nemcon undo verify lists the differences";
            }
            if (tables != null) {
                checkedTables = tables; // NewTables refuses those that are new among them
                releaseChecked = true;
                if (!limitations.isEmpty()) {
                    risks.report(
                            RiskKind.OUTDATED_TABLES,
                            String.join("; also, ", limitations) + "; " + FIX + " --grant-to " + user);
                }
            }
            String written = row.getMetaData().getColumnCount() > 4 ? row.getString(4) : null;
            if (unknown == null) {
                noteNewTables(NewTables.NONE);
                return "";
            }
            if (written != null) {
                noteNewTables(NewTables.of(unknown, written, row.getString(5)));
                return "";
            }
            return toBegin
                    ? "these tables were created after the undo log was installed: " + unknown + "; "
                            + reinstall(connection)
                    : "";
        } catch (SQLException e) {
            if (InnoDbErrors.is(e, InnoDbErrors.NO_SUCH_ROUTINE)) {
                return "there is no undo log in this database; " + FIX;
            }
            if (InnoDbErrors.is(e, InnoDbErrors.ROUTINE_REFUSED)) {
                return "this user may not use the undo log (" + errorMessage(e) + "); " + FIX + " --grant-to " + user;
            }
            throw e;
        }
    }

    /** Describes what an undo log of an earlier release cannot do until it is installed again. */
    static List<String> limitations(Connection connection) throws SQLException {
        List<String> found = new ArrayList<>();
        if (!Queries.finds(connection, InnoDbUndoSchema.HAS_RECORD_INTENT)) {
            found.add("the undo log lacks the procedure nemcon_record_intent, or this user may not call it, so"
                    + " that a procedure's commit before a kill is neither undone nor reported, and the log may be"
                    + " written on a former primary after a switchover");
        }
        if (Queries.finds(connection, InnoDbUndoSchema.LOSES_NOTIFICATIONS)) {
            found.add("the undo log was installed by an earlier release, so a writer that waits for a transaction can"
                    + " miss its end, and then delays its undo until innodb_lock_wait_timeout");
        }
        return found;
    }

    private Set<String> tables(Connection connection) throws SQLException {
        String from = place.isEmpty() ? "" : " FROM " + place.substring(0, place.length() - 1);
        return new HashSet<>(Queries.texts(connection, "SHOW TABLES" + from));
    }

    /** Returns the tables and views that the last check has covered. */
    Set<String> checkedTables() {
        return checkedTables;
    }

    private void noteNewTables(NewTables found) {
        if (!found.tables().isEmpty() && !found.tables().equals(newTables.tables())) {
            LOG.warn(
                    "resource {}: the tables {} were created after the undo log was installed, so transactions can't"
                            + " write to them or to the tables that their foreign keys reference; {}",
                    resource,
                    found.tables(),
                    FIX);
        }
        newTables = found;
    }

    /** As the last look for damage has found them. */
    NewTables newTables() {
        return newTables;
    }

    boolean triggersCount() {
        return triggersCount;
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        return InnoDbErrors.isRefusal(error);
    }

    @Override
    public String errorMessage(SQLException error) {
        return InnoDbErrors.message(error);
    }

    @Override
    public List<String> missingSafeguards(Connection connection) throws SQLException {
        return limitations(connection);
    }

    @Override
    public String manualCommitSql(BranchId branch) {
        return "CALL " + place + "nemcon_commit(" + InnoDbXid.key(branch) + ")";
    }
}
