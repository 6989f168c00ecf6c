package io.nemcon.xa.h2;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.redo.ReachedNumber;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.UndoLog;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The undo log in H2. It is accessed through SQL functions, so the application's user needs no privileges on its
 * tables. Thread-safe.
 */
final class H2UndoLog implements UndoLog {

    static final String NOT_INSTALLED_MESSAGE = "there is no undo log in this database";
    static final String INSTALL_COMMAND = "nemcon undo install";

    /** The error codes after which it is unknown whether the command took effect. */
    private static final List<Integer> OUTCOME_UNKNOWN_ERROR_CODES = List.of(
            0,
            ErrorCode.CONNECTION_BROKEN_1,
            ErrorCode.DATABASE_IS_CLOSED,
            ErrorCode.DATABASE_CALLED_AT_SHUTDOWN,
            ErrorCode.OBJECT_CLOSED,
            ErrorCode.GENERAL_ERROR_1,
            ErrorCode.IO_EXCEPTION_1,
            ErrorCode.IO_EXCEPTION_2,
            ErrorCode.OUT_OF_MEMORY);

    /**
     * The commit statement, prepared on the connection that committed last. The next commit nearly always uses the same
     * connection, so reusing the statement saves a round trip.
     */
    private volatile @Nullable CachedCall cachedCommitCall;

    private record CachedCall(Connection connection, PreparedStatement call) {}

    private final DecisionTable decisions = new DecisionTable();

    private final ReachedNumber positionTracker = new ReachedNumber();

    /**
     * The offset that is added to a commit's sequence number to get the log position; see {@link
     * H2UndoLogPosition#readOffset}.
     */
    private volatile long positionOffset;

    /** The value of column PLACE after which the next {@link #listOldFinished} continues. */
    private volatile long finishedScanCursor = -1;

    @Override
    public List<Listed> listUndecided(Connection connection) throws SQLException {
        try {
            return H2Functions.callForStrings(connection, "UNDECIDED").stream()
                    .map(H2UndoLog::parseUndecidedBranch)
                    .toList();
        } catch (SQLException e) {
            if (H2Functions.isNotInstalledError(e)) {
                return List.of(); // Without an undo log, no branch can have been prepared.
            }
            throw e;
        }
    }

    private static Listed parseUndecidedBranch(String row) {
        int blank = row.indexOf(' ');
        String name = row.substring(0, blank);
        return new Listed(BranchId.parse(name), name, Long.parseLong(row.substring(blank + 1)));
    }

    @Override
    public UndoState stateOf(Connection connection, BranchId branch) throws SQLException {
        return switch (H2Functions.callForString(connection, "STATE", H2Functions.encodeId(branch))) {
            case "V" -> UndoState.VOTED;
            case "U" -> UndoState.UNDOING;
            case "C", "O" -> UndoState.COMMITTED;
            case "R" -> UndoState.UNDONE;
            default -> UndoState.ABSENT;
        };
    }

    @Override
    public int commit(Connection connection, List<BranchId> branches) throws SQLException {
        CachedCall cached = cachedCommitCall;
        if (cached == null || !cached.connection.equals(connection)) {
            cached = new CachedCall(connection, connection.prepareStatement("CALL NEMCON.SETTLE(?)"));
            cachedCommitCall = cached;
        }
        cached.call.setBytes(1, H2Functions.encodeIds(branches));
        try (ResultSet settled = cached.call.executeQuery()) {
            settled.next();
            return settled.getInt(1);
        }
    }

    @Override
    public UndoState undo(Connection connection, BranchId branch) throws SQLException {
        String[] result = undo(connection, branch, false);
        if (result[0].equals("X")) {
            throw new ChangedRowException(result[1], result[2], result[3]);
        }
        return result[0].equals("C") ? UndoState.COMMITTED : UndoState.UNDONE;
    }

    @Override
    public List<String> undoSkippingConflicts(Connection connection, BranchId branch) throws SQLException {
        String[] result = undo(connection, branch, true);
        List<String> skippedRows = new ArrayList<>();
        for (int i = 1; i < result.length; i += 3) {
            skippedRows.add("row " + result[i + 1] + " of " + result[i] + ": " + result[i + 2]);
        }
        return skippedRows;
    }

    private static String[] undo(Connection connection, BranchId branch, boolean skipConflicts) throws SQLException {
        return H2Functions.callForString(connection, "UNDO", H2Functions.encodeId(branch), skipConflicts)
                .split("\n", -1);
    }

    /**
     * Returns the branches in the order in which they were prepared. Each call continues after the previous one, and
     * wraps around at the end.
     */
    @Override
    public List<WitnessedBranch> listOldFinished(Connection connection, GroupId group, int max) throws SQLException {
        byte[] bits = ByteBuffer.allocate(Long.BYTES).putLong(group.bits()).array();
        List<WitnessedBranch> ended = new ArrayList<>();
        long last = -1;
        for (String row : H2Functions.callForStrings(connection, "ENDED", bits, finishedScanCursor, max)) {
            String[] parts = row.split(" ", 3);
            last = Long.parseLong(parts[2]);
            BranchId branch = BranchId.parse(parts[0]);
            if (branch != null) {
                ended.add(new WitnessedBranch(branch, Long.parseLong(parts[1])));
            }
        }
        finishedScanCursor = ended.size() < max ? -1 : last;
        return ended;
    }

    @Override
    public void deleteFinished(Connection connection, GroupId group, List<BranchId> branches) throws SQLException {
        H2Functions.call(connection, "FORGET", H2Functions.encodeIds(branches));
    }

    @Override
    public int purgeExpired(Connection connection, int max) throws SQLException {
        return H2Functions.call(connection, "CLEAN", max) instanceof Integer cleaned ? cleaned : 0;
    }

    @Override
    public DecisionTable decisionTable() {
        return decisions;
    }

    /** In H2 a finished branch holds no row guards, so none is counted as awaiting cleanup. */
    @Override
    public Backlog backlog(Connection connection) throws SQLException {
        positionTracker.observePosition(H2UndoLogPosition.readPosition(connection));
        List<String> numbers = H2Functions.callForStrings(connection, "BACKLOG");
        return new Backlog(Long.parseLong(numbers.get(0)), Long.parseLong(numbers.get(1)), 0);
    }

    @Override
    public Position<SQLException> positionReader(Connection connection) {
        return new H2UndoLogPosition(connection, positionTracker);
    }

    @Override
    public boolean isRestoreCheckDue() {
        return positionTracker.isRestoreCheckDue();
    }

    /** Called for each incarnation of the database, before any branch uses it. */
    void onDatabaseOpened(Connection connection) throws SQLException {
        positionOffset = H2UndoLogPosition.readOffset(connection);
    }

    /**
     * Converts the sequence number of a local commit to the log position that is reported to the coordinator. Returns 0
     * if none is reported.
     */
    long toLogPosition(long sequenceNumber) {
        long offset = positionOffset;
        return sequenceNumber == 0 || offset == 0 ? 0 : offset + sequenceNumber;
    }

    @Override
    public String describeDamage(Connection connection) throws SQLException {
        try {
            String damage = H2Functions.callForString(connection, "DAMAGE");
            return damage.isEmpty()
                    ? ""
                    : damage.lines()
                                    .map(line -> line.startsWith("\t")
                                            ? line.substring(1)
                                            : "table " + line.replace("\t", ": "))
                                    .collect(Collectors.joining("; "))
                            + "; " + INSTALL_COMMAND;
        } catch (SQLException e) {
            if (H2Functions.isNotInstalledError(e)) {
                return NOT_INSTALLED_MESSAGE + "; " + INSTALL_COMMAND;
            }
            throw e;
        }
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        return !OUTCOME_UNKNOWN_ERROR_CODES.contains(error.getErrorCode());
    }

    /** Returns the error's message without the SQL statement that H2 appends. */
    @Override
    public String errorMessage(SQLException error) {
        String message = String.valueOf(error.getMessage());
        int statement = message.indexOf("; SQL statement:");
        return (statement < 0 ? message : message.substring(0, statement)).replace('\n', ' ');
    }

    @Override
    public String manualCommitSql(BranchId branch) {
        return "CALL NEMCON.SETTLE(X'" + HexFormat.of().formatHex(H2Functions.encodeId(branch)) + "')";
    }
}
