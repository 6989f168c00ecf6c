package io.nemcon.xa.postgresql;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.UndoLog;
import io.nemcon.xa.undo.install.UndoSchema;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/**
 * The undo log in PostgreSQL: calls the functions of schema {@code nemcon}, which run with the rights of the role that
 * installed them.
 */
final class PostgresUndoLog implements UndoLog {

    private static final String NO_SUCH_FUNCTION = "42883";

    /** The hint of an undo that fails for another cause than a row that somebody has changed. */
    private static final String NOT_CHANGED = "The row was not changed by others.";

    private final PostgresUndoSchema schema = new PostgresUndoSchema();
    private final PostgresDecisionTable decisions = new PostgresDecisionTable();

    /** Position after which {@link #listOldFinished} continues. */
    private volatile long place = -1;

    /** The oid of the undo log, as {@link #backlog} last found it. */
    private volatile long oid;

    /** Whether that oid has changed since the position was last asked for, as it does when a dump is restored. */
    private volatile boolean hasOtherOid;

    /** Calls a function for one branch. */
    private static <T> T about(Connection connection, String call, BranchId branch, Queries.RowReader<T> answer)
            throws SQLException {
        return Queries.single(
                connection, "select " + call, answer, branch.gtrid().toBytes(), branch.bqual());
    }

    /** Calls a function for many branches. */
    private static <T> T aboutAll(
            Connection connection, String function, List<BranchId> branches, Queries.RowReader<T> answer)
            throws SQLException {
        byte[][] gtrids = new byte[branches.size()][];
        byte[][] bquals = new byte[branches.size()][];
        for (int i = 0; i < gtrids.length; i++) {
            gtrids[i] = branches.get(i).gtrid().toBytes();
            bquals[i] = branches.get(i).bqual();
        }
        return Queries.single(
                connection,
                "select " + function + "(?, ?)",
                answer,
                connection.createArrayOf("bytea", gtrids),
                connection.createArrayOf("bytea", bquals));
    }

    private static UndoState state(ResultSet rows) throws SQLException {
        String letter = rows.getString(1);
        return switch (letter == null ? "" : letter) {
            case "V" -> UndoState.VOTED;
            case "U" -> UndoState.UNDOING;
            case "C" -> UndoState.COMMITTED;
            case "R" -> UndoState.UNDONE;
            default -> UndoState.ABSENT;
        };
    }

    private static @Nullable BranchId branch(ResultSet rows) throws SQLException {
        return BranchId.fromBytes(Gtrid.FORMAT_ID, rows.getBytes(1), rows.getBytes(2));
    }

    @Override
    public boolean setUpConnection(Connection connection) throws SQLException {
        return Pooler.detect(connection);
    }

    @Override
    public String readServerIncarnation(Connection connection) throws SQLException {
        return Pooler.runOf(connection);
    }

    @Override
    public void awaitStandby(Connection connection) throws SQLException {
        SynchronousCommit.awaitStandby(connection);
    }

    @Override
    public List<Listed> listUndecided(Connection connection) throws SQLException {
        try {
            return open(connection, "undecided_branches");
        } catch (SQLException e) {
            if (!PostgresErrors.is(e, NO_SUCH_FUNCTION)) {
                throw e;
            }
            return open(connection, "open_branches"); // installed by an earlier release
        }
    }

    private static List<Listed> open(Connection connection, String function) throws SQLException {
        return Queries.list(connection, "select gtrid, bqual, age_ms from nemcon." + function + "()", row -> {
            HexFormat hex = HexFormat.of();
            String text = hex.formatHex(row.getBytes(1)) + "-" + hex.formatHex(row.getBytes(2));
            return new Listed(branch(row), text, Math.max(0, row.getLong(3)));
        });
    }

    @Override
    public UndoState stateOf(Connection connection, BranchId branch) throws SQLException {
        return about(connection, "nemcon.state_of(?, ?)", branch, PostgresUndoLog::state);
    }

    @Override
    public int commit(Connection connection, List<BranchId> branches) throws SQLException {
        return aboutAll(connection, "nemcon.mark_committed", branches, rows -> rows.getInt(1));
    }

    @Override
    public UndoState undo(Connection connection, BranchId branch) throws SQLException {
        UndoState state = about(connection, "nemcon.start_undo(?, ?)", branch, PostgresUndoLog::state);
        if (state != UndoState.UNDOING) {
            return state;
        }
        try {
            about(connection, "nemcon.undo(?, ?)", branch, rows -> true);
        } catch (PSQLException e) {
            throw changedRow(e);
        }
        return stateOf(connection, branch);
    }

    private static SQLException changedRow(PSQLException refusal) {
        ServerErrorMessage said = refusal.getServerErrorMessage();
        if (said == null || !ChangedRowException.STATE.equals(refusal.getSQLState())) {
            return refusal;
        }
        String table = Objects.toString(said.getTable(), "");
        String key = Objects.toString(said.getColumn(), "");
        String detail = String.valueOf(said.getDetail());
        return NOT_CHANGED.equals(said.getHint())
                ? ChangedRowException.notRestored(table, key, detail)
                : new ChangedRowException(table, key, detail);
    }

    @Override
    public List<String> undoSkippingConflicts(Connection connection, BranchId branch) throws SQLException {
        UndoState state = about(connection, "nemcon.start_undo(?, ?)", branch, PostgresUndoLog::state);
        if (state != UndoState.UNDOING) {
            return List.of();
        }
        return about(connection, "nemcon.undo(?, ?, true)", branch, rows -> {
            Object[] left = rows.getArray(1) == null
                    ? new Object[0]
                    : (Object[]) rows.getArray(1).getArray();
            return Arrays.stream(left).map(String::valueOf).toList();
        });
    }

    /** Returns them in the order of the work, and starts again from the beginning after the last. */
    @Override
    public List<WitnessedBranch> listOldFinished(Connection connection, GroupId group, int max) throws SQLException {
        List<WitnessedBranch> found = new ArrayList<>();
        long last = -1;
        try (PreparedStatement statement =
                connection.prepareStatement("select gtrid, bqual, age_ms, place from nemcon.ended_branches(?, ?, ?)")) {
            Queries.bind(
                    statement,
                    ByteBuffer.allocate(Long.BYTES).putLong(group.bits()).array(),
                    place,
                    max);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    BranchId branch = branch(rows);
                    last = rows.getLong(4);
                    if (branch != null) {
                        found.add(new WitnessedBranch(branch, rows.getLong(3)));
                    }
                }
            }
        }
        place = found.size() < max ? -1 : last;
        return found;
    }

    @Override
    public void deleteFinished(Connection connection, GroupId group, List<BranchId> branches) throws SQLException {
        aboutAll(connection, "nemcon.forget", branches, rows -> true);
    }

    @Override
    public int purgeExpired(Connection connection, int max) throws SQLException {
        return Queries.single(connection, "select nemcon.clean(?)", row -> row.getInt(1), max);
    }

    /** Branches that are over block nobody here, so none is counted as unclean. */
    @Override
    public Backlog backlog(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select undecided, oldest_ms, " + UndoPosition.LOG + " from nemcon.backlog()")) {
            rows.next();
            long before = oid;
            oid = rows.getLong(3);
            if (before != 0 && before != oid) {
                hasOtherOid = true;
            }
            return new Backlog(rows.getLong(1), Math.max(0, rows.getLong(2)), 0);
        }
    }

    /**
     * Whether votes can commit others there, and sessions begin transactions in which a writer waits for them. Not
     * where constraints can be deferred: then a commit may wait for somebody who waits for one of the others.
     */
    boolean takesOthersAlong(Connection connection) throws SQLException {
        return "t"
                .equals(Queries.text(
                        connection,
                        "select to_regprocedure('nemcon.vote(bytea,bytea,boolean,bytea[])') is not null"
                                + " and current_setting('default_transaction_isolation') = 'read committed'"
                                + " and not exists (select from pg_constraint where condeferrable)"));
    }

    @Override
    public PostgresDecisionTable decisionTable() {
        return decisions;
    }

    @Override
    public Position<SQLException> positionReader(Connection connection) {
        PostgresIdentity.Answers server = question -> Queries.text(connection, question);
        hasOtherOid = false;
        // An agent commits no work of its own, so it has no newest commit to miss.
        return new UndoPosition(server, new NewestCommit());
    }

    @Override
    public boolean isRestoreCheckDue() {
        return hasOtherOid;
    }

    @Override
    public String describeDamage(Connection connection) throws SQLException {
        return schema.damage(connection).stream()
                .map(UndoSchema.Difference::sentence)
                .collect(Collectors.joining(". "));
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        return PostgresErrors.isRefusal(error);
    }

    @Override
    public String errorMessage(SQLException error) {
        return PostgresErrors.message(error)
                + (PostgresErrors.is(error, PostgresErrors.READ_ONLY_TRANSACTION)
                        ? "; the undo log has to be written, so use a writable primary, and do not make a transaction read-only"
                                + " after it has written"
                        : "");
    }

    @Override
    public String manualCommitSql(BranchId branch) {
        return "SELECT nemcon.mark_committed(ARRAY[decode('" + branch.gtrid() + "', 'hex')], ARRAY[decode('"
                + HexFormat.of().formatHex(branch.bqual()) + "', 'hex')])";
    }
}
