package io.nemcon.xa.undo.common;

import io.nemcon.agent.Position;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.engine.UndoState;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.ChangedRowException;
import io.nemcon.xa.undo.UndoLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** An in-memory undo log that keeps only the states of branches, and lets tests inject failures. */
public final class FakeUndoLog implements UndoLog {

    private static final String LOCK_NOT_AVAILABLE_SQLSTATE = "55P03";

    private static final AtomicInteger DATABASE_COUNTER = new AtomicInteger();

    public final Map<BranchId, UndoState> branchStates = new ConcurrentHashMap<>();

    /**
     * The branches whose undo fails because a write has bypassed the undo triggers, each with the exception to throw.
     */
    public final Map<BranchId, ChangedRowException> undoConflicts = new ConcurrentHashMap<>();

    /** The branches that were passed to each successful commit call. */
    public final List<List<BranchId>> commitBatches = Collections.synchronizedList(new ArrayList<>());

    public final List<Connection> usedConnections = Collections.synchronizedList(new ArrayList<>());
    public final AtomicInteger remainingFailures = new AtomicInteger();
    public volatile Runnable beforeCommit = () -> {};
    public volatile String damageDescription = "";

    public static SQLException connectionLostException() {
        return new SQLException("no answer", "08006");
    }

    /** Returns the settings for a new, empty in-memory H2 database, so that real connections can be opened. */
    public static AdapterSettings settings(Duration verifyTimeout) {
        return new AdapterSettings(
                new ResourceName("orders"),
                "jdbc:h2:mem:undo" + DATABASE_COUNTER.incrementAndGet() + ";DB_CLOSE_DELAY=-1",
                "sa",
                "",
                Map.of(),
                verifyTimeout,
                Duration.ofSeconds(5),
                false);
    }

    public static BranchId branch(int number) {
        return BranchId.of(new Gtrid(new GroupId(1), 1, new SessionId(2), number), new ResourceName("orders"), 1);
    }

    private void recordCallAndMaybeFail(Connection connection) throws SQLException {
        usedConnections.add(connection);
        if (remainingFailures.getAndUpdate(remaining -> Math.max(0, remaining - 1)) > 0) {
            throw connectionLostException();
        }
    }

    public long countOpenConnections() {
        return usedConnections.stream()
                .distinct()
                .filter(connection -> {
                    try {
                        return !connection.isClosed();
                    } catch (SQLException broken) {
                        return false;
                    }
                })
                .count();
    }

    @Override
    public List<Listed> listUndecided(Connection connection) throws SQLException {
        recordCallAndMaybeFail(connection);
        return branchStates.entrySet().stream()
                .filter(entry -> entry.getValue() == UndoState.VOTED || entry.getValue() == UndoState.UNDOING)
                .map(entry -> new Listed(entry.getKey(), entry.getKey().toString(), 0))
                .toList();
    }

    @Override
    public UndoState stateOf(Connection connection, BranchId branch) {
        return branchStates.getOrDefault(branch, UndoState.ABSENT);
    }

    @Override
    public int commit(Connection connection, List<BranchId> branches) throws SQLException {
        beforeCommit.run();
        recordCallAndMaybeFail(connection);
        commitBatches.add(branches);
        int committed = 0;
        for (BranchId branch : branches) {
            committed += branchStates.replace(branch, UndoState.VOTED, UndoState.COMMITTED) ? 1 : 0;
        }
        return committed;
    }

    @Override
    public UndoState undo(Connection connection, BranchId branch) throws SQLException {
        recordCallAndMaybeFail(connection);
        if (undoConflicts.containsKey(branch)) {
            branchStates.put(branch, UndoState.UNDOING);
            throw undoConflicts.get(branch);
        }
        return branchStates.merge(
                branch, UndoState.UNDONE, (before, undone) -> before == UndoState.COMMITTED ? before : undone);
    }

    @Override
    public List<WitnessedBranch> listOldFinished(Connection connection, GroupId group, int max) {
        return List.of();
    }

    @Override
    public void deleteFinished(Connection connection, GroupId group, List<BranchId> branches) {
        branchStates.keySet().removeAll(branches);
    }

    @Override
    public List<String> undoSkippingConflicts(Connection connection, BranchId branch) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int purgeExpired(Connection connection, int max) {
        return 0;
    }

    @Override
    public Backlog backlog(Connection connection) {
        return new Backlog(0, 0, 0);
    }

    @Override
    public DecisionTable decisionTable() {
        return new DecisionTable();
    }

    @Override
    public boolean isRestoreCheckDue() {
        return false;
    }

    @Override
    public Position<SQLException> positionReader(Connection connection) {
        return () -> 0;
    }

    @Override
    public String manualCommitSql(BranchId branch) {
        return "";
    }

    @Override
    public String describeDamage(Connection connection) {
        return damageDescription;
    }

    @Override
    public boolean isRejectedByServer(SQLException error) {
        return LOCK_NOT_AVAILABLE_SQLSTATE.equals(error.getSQLState());
    }

    @Override
    public String errorMessage(SQLException error) {
        return String.valueOf(error.getMessage());
    }
}
