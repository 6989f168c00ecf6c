package io.nemcon.xa.h2;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.engine.TwoPhasePort;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.Deadline;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.twophase.BranchCommands;
import io.nemcon.xa.twophase.BranchXid;
import io.nemcon.xa.twophase.TwoPhaseBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the commands of one branch through H2's XAResource. Its XA error codes are always zero, and the driver also
 * throws runtime exceptions, so the list of prepared transactions is used to find out what went wrong. H2 rolls back a
 * prepared branch when its connection closes, so the connection stays open until the branch is known to be finished.
 */
final class H2Commands implements BranchCommands, TwoPhasePort {

    private static final Logger LOG = LoggerFactory.getLogger(H2Commands.class);

    private final BranchId id;
    private final BranchXid xid;
    private final AdapterSettings settings;
    private final H2PreparedBranches preparedBranches;
    private final H2Connection connection;
    private final XAResource xa;
    private final H2WorkTracker workTracker;
    private final WorkGate gate;

    /** Whether the branch is prepared, and not yet known to be committed or rolled back. */
    private boolean holdsPreparedBranch;

    /**
     * Whether the branch was prepared without any writes. H2 does not list such a branch as prepared, and it has no
     * work to lose.
     */
    private boolean wroteNothing;

    private boolean onePhaseCommitFailed;
    private boolean finishedByOtherConnection;

    private H2Commands(
            BranchId id,
            BranchContext context,
            AdapterSettings settings,
            H2PreparedBranches preparedBranches,
            Connection borrowed)
            throws SQLException {
        this.id = id;
        this.xid = new BranchXid(id);
        this.settings = settings;
        this.preparedBranches = preparedBranches;
        this.connection = borrowed.unwrap(H2Connection.class);
        this.xa = connection.xaResource();
        this.workTracker = new H2WorkTracker(connection.transaction());
        this.gate = new WorkGate(id, borrowed, context, workTracker);
    }

    static WorkBranch begin(
            BranchId id,
            BranchContext context,
            AdapterSettings settings,
            H2PreparedBranches preparedBranches,
            BorrowedConnection borrowed)
            throws SQLException {
        H2Commands commands = new H2Commands(id, context, settings, preparedBranches, borrowed.connection());
        runXaCommand(
                "resource " + settings.name() + ": H2 did not start branch " + id,
                () -> commands.xa.start(commands.xid, XAResource.TMNOFLAGS));
        return new TwoPhaseBranch(id, settings, borrowed, commands.gate, commands);
    }

    private interface XaCommand {
        void run() throws XAException;
    }

    private static void runXaCommand(String errorPrefix, XaCommand command) throws SQLException {
        try {
            command.run();
        } catch (XAException | RuntimeException e) {
            throw new SQLException(
                    errorPrefix + ": "
                            + (e.getCause() == null ? e : e.getCause().getMessage()),
                    e);
        }
    }

    @Override
    public TwoPhasePort twoPhase() {
        return this;
    }

    /**
     * Returns true, because statements on the unwrapped driver connection are not observed. H2 itself is then asked
     * whether the branch wrote.
     */
    @Override
    public boolean worked() {
        return true;
    }

    @Override
    public ObservedWork work() {
        return workTracker;
    }

    @Override
    public boolean canEndEarly() {
        return true;
    }

    @Override
    public boolean hasWritten() throws SQLException {
        return connection.hasWritten();
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
        if (connection.hasWritten()) {
            return false;
        }
        rollback();
        return true;
    }

    @Override
    public Optional<Witness> prepare(DeciderTag lastResourceTag) throws SQLException {
        preparedBranches.markOwnedByTransaction(id);
        if (H2PreparedBranches.isPrepared(connection, id)) {
            throw new SQLException(
                    "another branch is already prepared under the same name, and H2 can't distinguish the two");
        }
        runXaCommand("prepare", () -> {
            xa.end(xid, XAResource.TMSUCCESS);
            xa.prepare(xid);
        });
        wroteNothing = !H2PreparedBranches.isPrepared(connection, id);
        setHoldsPreparedBranch(true);
        return Optional.of(Witness.NONE);
    }

    private void setHoldsPreparedBranch(boolean holds) {
        holdsPreparedBranch = holds;
        connection.setHoldsPreparedBranch(holds);
    }

    @Override
    public void commitOnePhase() throws SQLException {
        onePhaseCommitFailed = true;
        runXaCommand("commit", () -> xa.commit(xid, true));
        onePhaseCommitFailed = false;
    }

    @Override
    public void rollback() throws SQLException {
        runXaCommand("rollback", () -> xa.rollback(xid));
    }

    @Override
    public BranchStatus commitPrepared() throws SQLException {
        return finishPrepared(Decision.COMMIT, () -> xa.commit(xid, false));
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        return finishPrepared(Decision.ABORT, () -> xa.rollback(xid));
    }

    /**
     * Checks first that the branch is still prepared, because H2 acknowledges the command even if another connection
     * has already finished the branch.
     */
    private BranchStatus finishPrepared(Decision decision, XaCommand command) throws SQLException {
        finishedByOtherConnection = !wroteNothing && !H2PreparedBranches.isPrepared(connection, id);
        if (!finishedByOtherConnection) {
            runXaCommand(decision == Decision.COMMIT ? "commit" : "rollback", command);
        }
        setHoldsPreparedBranch(false);
        return finishedByOtherConnection
                ? BranchStatus.unknown(
                        "another connection finished the branch, and H2 keeps no commit marker that shows the outcome")
                : BranchStatus.of(decision);
    }

    /**
     * Returns an inspector that makes a single attempt to resolve an in-doubt branch, since H2 runs in this process or
     * nearby. A branch that stays in doubt is left to the recovery agent.
     */
    @Override
    public Inspector inspector() {
        return (doubt, commitMarker, timeoutMs) -> () -> {
            try {
                return switch (doubt) {
                    case VOTE -> rollBackByEndingSession();
                    case COMMIT_PREPARED, ROLLBACK_PREPARED -> finishByName(doubt.decision());
                    case ONE_PHASE_COMMIT, DECISION ->
                        BranchStatus.unknown("the commit failed, and H2 keeps no commit marker that shows the outcome");
                };
            } catch (SQLException e) {
                return BranchStatus.unknown(id + " could not be ended: " + e.getMessage());
            }
        };
    }

    private BranchStatus finishByName(Decision decision) throws SQLException {
        if (!preparedBranches.finishByName(id, decision == Decision.COMMIT)) {
            return unknownStatus();
        }
        setHoldsPreparedBranch(false);
        closeConnection();
        return BranchStatus.of(decision);
    }

    /** Rolls back the branch by terminating its database session. */
    private BranchStatus rollBackByEndingSession() throws SQLException {
        closeConnection();
        return preparedBranches.terminateSessionAndRollBack(
                        id, connection.session(), new Deadline(settings.verifyTimeout()))
                ? BranchStatus.ROLLED_BACK
                : unknownStatus();
    }

    private BranchStatus unknownStatus() throws SQLException {
        return BranchStatus.unknown(id + " could not be ended: "
                + (preparedBranches.isPrepared(id)
                        ? "it is still prepared"
                        : "it is no longer prepared, and H2 keeps no commit marker that shows the outcome"));
    }

    private void closeConnection() {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("{}: could not close its connection", describe(), e);
        }
    }

    /**
     * An error from a one-phase commit never proves that the commit had no effect. Any other error counts as a refusal,
     * because the rollback that follows reveals the branch's state.
     */
    @Override
    public boolean refused(SQLException error) {
        return !onePhaseCommitFailed;
    }

    @Override
    public String message(SQLException error) {
        return String.valueOf(error.getMessage());
    }

    @Override
    public void cancel() throws SQLException {
        gate.running().cancel();
    }

    @Override
    public void reset() throws SQLException {
        if (finishedByOtherConnection || connection.isClosed()) {
            throw new SQLException("the connection is closed, or another connection has ended its branch", "08003");
        }
    }

    @Override
    public void released() {
        if (holdsPreparedBranch) {
            preparedBranches.parkConnection(id, connection);
        }
        preparedBranches.releaseOwnership(id);
    }

    @Override
    public String describe() {
        return settings.name() + " (h2, " + id + ")";
    }
}
