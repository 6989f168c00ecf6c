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
 * A branch in H2 through its XAResource. The error codes of that are all zero, and the driver also throws what XA does
 * not know, so the list of prepared transactions tells what went wrong. H2 rolls a prepared branch back when its
 * connection closes, so that stays open until the branch is known to have ended.
 */
final class H2Commands implements BranchCommands, TwoPhasePort {

    private static final Logger LOG = LoggerFactory.getLogger(H2Commands.class);

    private final BranchId id;
    private final BranchXid xid;
    private final AdapterSettings settings;
    private final H2Prepared prepared;
    private final H2Connection connection;
    private final XAResource xa;
    private final H2Work work;
    private final WorkGate gate;

    /** Whether it is prepared, and not known to have ended. */
    private boolean holdsPrepared;

    /** Whether it was prepared without having written. H2 does not list it then, and there is nothing to lose. */
    private boolean wroteNothing;

    private boolean commitFailed;
    private boolean endedByOthers;

    private H2Commands(
            BranchId id, BranchContext context, AdapterSettings settings, H2Prepared prepared, Connection borrowed)
            throws SQLException {
        this.id = id;
        this.xid = new BranchXid(id);
        this.settings = settings;
        this.prepared = prepared;
        this.connection = borrowed.unwrap(H2Connection.class);
        this.xa = connection.xaResource();
        this.work = new H2Work(connection.transaction());
        this.gate = new WorkGate(id, borrowed, context, work);
    }

    static WorkBranch begin(
            BranchId id,
            BranchContext context,
            AdapterSettings settings,
            H2Prepared prepared,
            BorrowedConnection borrowed)
            throws SQLException {
        H2Commands commands = new H2Commands(id, context, settings, prepared, borrowed.connection());
        call(
                "resource " + settings.name() + ": H2 did not start branch " + id,
                () -> commands.xa.start(commands.xid, XAResource.TMNOFLAGS));
        return new TwoPhaseBranch(id, settings, borrowed, commands.gate, commands);
    }

    private interface XaCommand {
        void run() throws XAException;
    }

    private static void call(String what, XaCommand command) throws SQLException {
        try {
            command.run();
        } catch (XAException | RuntimeException e) {
            throw new SQLException(
                    what + ": " + (e.getCause() == null ? e : e.getCause().getMessage()), e);
        }
    }

    @Override
    public TwoPhasePort twoPhase() {
        return this;
    }

    /** Always true: work on the driver's own connection is not seen, so H2 is asked. */
    @Override
    public boolean worked() {
        return true;
    }

    @Override
    public ObservedWork work() {
        return work;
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
    public Optional<Witness> prepare(DeciderTag decider) throws SQLException {
        prepared.ownerIsAtIt(id);
        if (H2Prepared.lists(connection, id)) {
            throw new SQLException(
                    "another branch is already prepared under the same name, and H2 can't distinguish the two");
        }
        call("prepare", () -> {
            xa.end(xid, XAResource.TMSUCCESS);
            xa.prepare(xid);
        });
        wroteNothing = !H2Prepared.lists(connection, id);
        hold(true);
        return Optional.of(Witness.NONE);
    }

    private void hold(boolean holds) {
        holdsPrepared = holds;
        connection.holdsPrepared(holds);
    }

    @Override
    public void commitOnePhase() throws SQLException {
        commitFailed = true;
        call("commit", () -> xa.commit(xid, true));
        commitFailed = false;
    }

    @Override
    public void rollback() throws SQLException {
        call("rollback", () -> xa.rollback(xid));
    }

    @Override
    public BranchStatus commitPrepared() throws SQLException {
        return finishPrepared(Decision.COMMIT, () -> xa.commit(xid, false));
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        return finishPrepared(Decision.ABORT, () -> xa.rollback(xid));
    }

    /** Reads the list first, because H2 acknowledges the owner's command even if somebody else has ended the branch. */
    private BranchStatus finishPrepared(Decision decision, XaCommand command) throws SQLException {
        endedByOthers = !wroteNothing && !H2Prepared.lists(connection, id);
        if (!endedByOthers) {
            call(decision == Decision.COMMIT ? "commit" : "rollback", command);
        }
        hold(false);
        return endedByOthers
                ? BranchStatus.unknown(
                        "another connection finished the branch, and H2 keeps no commit marker that shows the outcome")
                : BranchStatus.of(decision);
    }

    /** H2 is in this process or near it, and is asked once. What is left then waits for the agent. */
    @Override
    public Inspector inspector() {
        return (doubt, witness, timeoutMs) -> () -> {
            try {
                return switch (doubt) {
                    case VOTE -> endSession();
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
        if (!prepared.finishByName(id, decision == Decision.COMMIT)) {
            return unknown();
        }
        hold(false);
        closeConnection();
        return BranchStatus.of(decision);
    }

    /** Rolls back by ending the session, which is H2's other way to do so. */
    private BranchStatus endSession() throws SQLException {
        closeConnection();
        return prepared.undo(id, connection.session(), new Deadline(settings.verifyTimeout()))
                ? BranchStatus.ROLLED_BACK
                : unknown();
    }

    private BranchStatus unknown() throws SQLException {
        return BranchStatus.unknown(id + " could not be ended: "
                + (prepared.lists(id)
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

    /** No error of a commit can be believed. After any other one, the rollback that follows shows what is left. */
    @Override
    public boolean refused(SQLException error) {
        return !commitFailed;
    }

    @Override
    public String message(SQLException error) {
        return String.valueOf(error.getMessage());
    }

    @Override
    public void cancel() throws SQLException {
        gate.cancelRunning();
    }

    @Override
    public void reset() throws SQLException {
        if (endedByOthers || connection.isClosed()) {
            throw new SQLException("the connection is closed, or another connection has ended its branch", "08003");
        }
    }

    @Override
    public void released() {
        if (holdsPrepared) {
            prepared.park(id, connection);
        }
        prepared.ownerLeft(id);
    }

    @Override
    public String describe() {
        return settings.name() + " (h2, " + id + ")";
    }
}
