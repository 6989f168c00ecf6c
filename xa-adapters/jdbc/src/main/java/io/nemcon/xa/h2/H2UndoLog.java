package io.nemcon.xa.h2;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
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
 * The undo log in H2. Calls its functions, so that the application's user needs no rights on its tables. Thread-safe.
 */
final class H2UndoLog implements UndoLog {

    static final String NOT_INSTALLED = "there is no undo log in this database";
    static final String INSTALL = "nemcon undo install";

    /** Errors after which it is unknown what H2 did. */
    private static final List<Integer> BROKEN = List.of(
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
     * The call prepared on the connection that committed last. It is nearly always the same connection, and saves a
     * message.
     */
    private volatile @Nullable Settling settling;

    private record Settling(Connection connection, PreparedStatement call) {}

    private final DecisionTable decisions = new DecisionTable();

    private final ReachedNumber reached = new ReachedNumber();

    /** See {@link H2Whereabouts#first}. */
    private volatile long first;

    /** Place after which {@link #ended} continues. */
    private volatile long place = -1;

    @Override
    public List<Listed> open(Connection connection) throws SQLException {
        try {
            return H2Functions.texts(connection, "UNDECIDED").stream()
                    .map(H2UndoLog::listed)
                    .toList();
        } catch (SQLException e) {
            if (H2Functions.areMissing(e)) {
                return List.of(); // nothing can have voted
            }
            throw e;
        }
    }

    private static Listed listed(String row) {
        int blank = row.indexOf(' ');
        String name = row.substring(0, blank);
        return new Listed(BranchId.parse(name), name, Long.parseLong(row.substring(blank + 1)));
    }

    @Override
    public State stateOf(Connection connection, BranchId branch) throws SQLException {
        return switch (H2Functions.text(connection, "STATE", H2Functions.id(branch))) {
            case "V" -> State.VOTED;
            case "U" -> State.UNDOING;
            case "C", "O" -> State.COMMITTED;
            case "R" -> State.UNDONE;
            default -> State.ABSENT;
        };
    }

    @Override
    public int commit(Connection connection, List<BranchId> branches) throws SQLException {
        Settling known = settling;
        if (known == null || !known.connection.equals(connection)) {
            known = new Settling(connection, connection.prepareStatement("CALL NEMCON.SETTLE(?)"));
            settling = known;
        }
        known.call.setBytes(1, H2Functions.ids(branches));
        try (ResultSet settled = known.call.executeQuery()) {
            settled.next();
            return settled.getInt(1);
        }
    }

    @Override
    public State undo(Connection connection, BranchId branch) throws SQLException {
        String[] answer = undo(connection, branch, false);
        if (answer[0].equals("X")) {
            throw new ChangedRowException(answer[1], answer[2], answer[3]);
        }
        return answer[0].equals("C") ? State.COMMITTED : State.UNDONE;
    }

    @Override
    public List<String> undoAllBut(Connection connection, BranchId branch) throws SQLException {
        String[] answer = undo(connection, branch, true);
        List<String> left = new ArrayList<>();
        for (int i = 1; i < answer.length; i += 3) {
            left.add("row " + answer[i + 1] + " of " + answer[i] + ": " + answer[i + 2]);
        }
        return left;
    }

    private static String[] undo(Connection connection, BranchId branch, boolean leaveChanged) throws SQLException {
        return H2Functions.text(connection, "UNDO", H2Functions.id(branch), leaveChanged)
                .split("\n", -1);
    }

    /** Returns them in the order of their votes, and starts again from the beginning after the last. */
    @Override
    public List<WitnessedBranch> ended(Connection connection, GroupId group, int max) throws SQLException {
        byte[] bits = ByteBuffer.allocate(Long.BYTES).putLong(group.bits()).array();
        List<WitnessedBranch> ended = new ArrayList<>();
        long last = -1;
        for (String row : H2Functions.texts(connection, "ENDED", bits, place, max)) {
            String[] parts = row.split(" ", 3);
            last = Long.parseLong(parts[2]);
            BranchId branch = BranchId.parse(parts[0]);
            if (branch != null) {
                ended.add(new WitnessedBranch(branch, Long.parseLong(parts[1])));
            }
        }
        place = ended.size() < max ? -1 : last;
        return ended;
    }

    @Override
    public void forget(Connection connection, GroupId group, List<BranchId> branches) throws SQLException {
        H2Functions.call(connection, "FORGET", H2Functions.ids(branches));
    }

    @Override
    public int clean(Connection connection, int max) throws SQLException {
        return H2Functions.call(connection, "CLEAN", max) instanceof Integer cleaned ? cleaned : 0;
    }

    @Override
    public DecisionTable decisions() {
        return decisions;
    }

    /** Branches that are over block nobody here, so none is counted as unclean. */
    @Override
    public Backlog backlog(Connection connection) throws SQLException {
        reached.see(H2Whereabouts.reached(connection));
        List<String> numbers = H2Functions.texts(connection, "BACKLOG");
        return new Backlog(Long.parseLong(numbers.get(0)), Long.parseLong(numbers.get(1)), 0);
    }

    @Override
    public boolean hasPositions() {
        return true;
    }

    @Override
    public Position<SQLException> whereabouts(Connection connection) {
        return new H2Whereabouts(connection, reached);
    }

    @Override
    public boolean isToTellAgain() {
        return reached.isToTellAgain();
    }

    /** Called for each incarnation of the database, before anything is done there. */
    void opened(Connection connection) throws SQLException {
        first = H2Whereabouts.first(connection);
    }

    /** Returns the number of a committed vote as the group is told it; 0 if it is not told any. */
    long numberOf(long vote) {
        long before = first;
        return vote == 0 || before == 0 ? 0 : before + vote;
    }

    @Override
    public String damage(Connection connection) throws SQLException {
        try {
            String damage = H2Functions.text(connection, "DAMAGE");
            return damage.isEmpty()
                    ? ""
                    : damage.lines()
                                    .map(line -> line.startsWith("\t")
                                            ? line.substring(1)
                                            : "table " + line.replace("\t", ": "))
                                    .collect(Collectors.joining("; "))
                            + "; " + INSTALL;
        } catch (SQLException e) {
            if (H2Functions.areMissing(e)) {
                return NOT_INSTALLED + "; " + INSTALL;
            }
            throw e;
        }
    }

    @Override
    public boolean refused(SQLException error) {
        return !BROKEN.contains(error.getErrorCode());
    }

    /** Removes the statement, which H2 adds to its messages. */
    @Override
    public String words(SQLException error) {
        String message = String.valueOf(error.getMessage());
        int statement = message.indexOf("; SQL statement:");
        return (statement < 0 ? message : message.substring(0, statement)).replace('\n', ' ');
    }

    @Override
    public String signOfOtherLedger(Connection connection, boolean pooled, GroupId own) throws SQLException {
        return H2LastLedger.signOfOther(connection, own);
    }

    @Override
    public String statementToCommit(BranchId branch) {
        return "CALL NEMCON.SETTLE(X'" + HexFormat.of().formatHex(H2Functions.id(branch)) + "')";
    }
}
