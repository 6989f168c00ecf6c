package io.nemcon.xa.engine;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.client.internal.EarlierFailure;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.xa.spi.BranchLog;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A branch on one connection, in every database and mode.
 *
 * <pre>
 * WORKING   vote YES -> PREPARED; no answer, or a rollback that is not verified -> IN_DOUBT; any other end -> OVER
 * PREPARED  commit or rollback, verified -> OVER; else it stays
 * IN_DOUBT  outcome found -> OVER; else it stays
 * </pre>
 *
 * <p>A command that was refused has done nothing. After one that was not answered the connection is discarded, and
 * {@link InDoubtResolver} finds the outcome over another one. Threads: see {@link Branch}.
 */
public class BranchStateMachine implements Branch {

    private enum Phase {
        WORKING,
        PREPARED,
        IN_DOUBT,
        OVER
    }

    private static final Logger LOG = LoggerFactory.getLogger(BranchStateMachine.class);

    private final BranchId id;
    private final Host host;
    private final Duration resolveTimeout;
    private final ConnectionLease connection;
    private final LocalTransaction transaction;

    private Phase phase = Phase.WORKING;
    private Witness witness = Witness.NONE;
    private @Nullable BranchEnd end;
    private @Nullable InDoubtResolver resolver;

    /** Whether the commit of the last resource was sent. */
    private boolean deciding;

    /** Whether the answer to that commit was lost. */
    private boolean decisionLookedUp;

    /** Why the branch may not commit any change; null if it may. */
    private @Nullable String writeRefusal;

    /** @param resolveTimeout how long the outcome of an unanswered command is looked for */
    public BranchStateMachine(
            BranchId id, Host host, Duration resolveTimeout, ConnectionLease connection, LocalTransaction transaction) {
        this.id = id;
        this.host = host;
        this.resolveTimeout = resolveTimeout;
        this.connection = connection;
        this.transaction = transaction;
    }

    /** Has the branch rolled back at its end, for this reason, unless it has only read. Called before its work. */
    public final void refuseWrites(String reason) {
        writeRefusal = reason;
    }

    // ---- phase one

    @Override
    public boolean twoPhase() {
        return transaction.twoPhase() != null || transaction.undoLog() != null;
    }

    @Override
    public boolean visibleOncePrepared() {
        return transaction.undoLog() != null;
    }

    @Override
    public boolean recordsDecider() {
        TwoPhasePort port = transaction.twoPhase();
        return port != null && port.recordsDecider();
    }

    @Override
    public boolean looksReadOnly() {
        return !transaction.work().mayHaveWritten();
    }

    @Override
    public String partCommitted() {
        return transaction.work().partCommitted();
    }

    @Override
    public PrepareAnswer endReadOnly() {
        Optional<String> obstacle = closeForWork();
        if (obstacle.isPresent()) {
            return voteNo(obstacle.get(), obstacleCause());
        }
        try {
            return transaction.endIfReadOnly() ? voteReadOnly() : PrepareAnswer.yes(Witness.NONE);
        } catch (SQLException e) {
            return voteNo(onError(e), e);
        }
    }

    @Override
    public PrepareAnswer prepare() {
        return prepare(DeciderTag.UNKNOWN);
    }

    @Override
    public PrepareAnswer prepare(DeciderTag decider) {
        if (phase == Phase.PREPARED) {
            return PrepareAnswer.yes(witness);
        }
        if (transaction.work().isReadOnly()) {
            return endReadOnly();
        }
        Optional<String> obstacle = closeForWork();
        if (obstacle.isPresent()) {
            return voteNo(obstacle.get(), obstacleCause());
        }
        if (!transaction.worked()) {
            BranchEnd undone = rollback();
            return undone.ended() == Ended.ROLLED_BACK
                    ? PrepareAnswer.READ_ONLY
                    : PrepareAnswer.unanswered(undone.why());
        }
        try {
            Optional<Witness> voted = vote(decider);
            if (voted.isEmpty()) {
                return voteReadOnly();
            }
            witness = voted.get();
            phase = Phase.PREPARED;
            connection.onPrepared();
            if (visibleOncePrepared()) {
                committedOnOwnConnection(witness);
            }
            return PrepareAnswer.yes(witness);
        } catch (SQLException e) {
            TwoPhasePort port = transaction.twoPhase();
            return voteNo(onError(e) + (port == null ? "" : port.advice(e)) + transaction.details(), cause(e));
        }
    }

    private Optional<Witness> vote(DeciderTag decider) throws SQLException {
        TwoPhasePort twoPhase = transaction.twoPhase();
        if (twoPhase != null) {
            return twoPhase.prepare(decider);
        }
        UndoLogPort undoLog = transaction.undoLog();
        if (undoLog == null) {
            throw new SQLException(describe() + " can't be prepared", "0A000");
        }
        return Optional.of(undoLog.vote());
    }

    /** Nothing was written, so a rollback that may follow is done already. */
    private PrepareAnswer voteReadOnly() {
        becomeOver(BranchEnd.ROLLED_BACK);
        return PrepareAnswer.READ_ONLY;
    }

    /** Rolls back, and votes NO once that is verified. Before that there is no answer. */
    private PrepareAnswer voteNo(String why, @Nullable SQLException cause) {
        BranchEnd undone = rollback();
        return undone.ended() == Ended.ROLLED_BACK
                ? PrepareAnswer.no(why, cause)
                : PrepareAnswer.unanswered(why + "; " + undone.why(), cause);
    }

    // ---- commit in one phase

    @Override
    public OnePhaseEnd commitOnePhase() {
        Optional<String> obstacle = closeForWork();
        if (obstacle.isPresent()) {
            return rollBackUnsent(obstacle.get(), obstacleCause());
        }
        try {
            transaction.beforeOnePhaseCommit();
        } catch (SQLException e) {
            return rollBackUnsent(onError(e), e);
        }
        try {
            transaction.commitOnePhase();
            becomeOver(BranchEnd.COMMITTED);
            return OnePhaseEnd.COMMITTED;
        } catch (SQLException e) {
            return onCommitFailed(Doubt.ONE_PHASE_COMMIT, e);
        }
    }

    /** Rolls back instead of a commit that was never sent. */
    private OnePhaseEnd rollBackUnsent(String why, @Nullable SQLException cause) {
        rollback();
        return OnePhaseEnd.rolledBack(why, cause);
    }

    private OnePhaseEnd onCommitFailed(Doubt doubt, SQLException error) {
        String why = onError(error) + transaction.details();
        if (connection.isUsable() && rolledBackHere()) {
            return OnePhaseEnd.rolledBack(why, cause(error));
        }
        log().warn("{}: {} ({}); resolving the outcome over another connection", describe(), doubt.unresolved(), why);
        phase = Phase.IN_DOUBT;
        return resolveCommit(doubt, error);
    }

    /** A decision whose outcome stays unknown can be looked up again. A one-phase commit can't. */
    private OnePhaseEnd resolveCommit(Doubt doubt, @Nullable SQLException cause) {
        decisionLookedUp |= doubt == Doubt.DECISION;
        OnePhaseEnd found = withPartCommitted(resolve(doubt).asOnePhaseEnd(), doubt);
        if (found.ended() == Ended.COMMITTED) {
            becomeOver(BranchEnd.COMMITTED);
            return found;
        }
        if (found.ended() == Ended.ROLLED_BACK || doubt != Doubt.DECISION) {
            becomeOver(new BranchEnd(found.ended(), found.why()));
        }
        return new OnePhaseEnd(found.ended(), found.why(), cause);
    }

    /**
     * An unknown outcome promises all or nothing, which no longer holds after a statement has committed a part. The
     * result of a one-phase commit is then mixed, as with XA_HEURHAZ. A decision stays open, because its row can still
     * be looked up.
     */
    private OnePhaseEnd withPartCommitted(OnePhaseEnd found, Doubt doubt) {
        String part = found.ended() == Ended.UNSETTLED ? partCommitted() : "";
        if (part.isEmpty()) {
            return found;
        }
        return new OnePhaseEnd(
                doubt == Doubt.DECISION ? Ended.UNSETTLED : Ended.MIXED,
                part + ", and the rest may or may not be committed: " + found.why(),
                found.cause());
    }

    // ---- last resource commit

    @Override
    public boolean canDecide() {
        LastResourcePort port = transaction.lastResource();
        return port != null && port.canDecide();
    }

    @Override
    public boolean mayFailOverWithLoss() {
        LastResourcePort port = transaction.lastResource();
        return port != null && port.mayFailOverWithLoss();
    }

    @Override
    public Optional<String> multiResourceAdvice() {
        LastResourcePort port = transaction.lastResource();
        return port == null ? Optional.empty() : port.multiResourceAdvice();
    }

    @Override
    public int costOfPrepare() {
        LastResourcePort port = transaction.lastResource();
        return port == null ? 0 : port.costOfPrepare();
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        LastResourcePort port = transaction.lastResource();
        return port == null
                ? Optional.of(describe() + " can't be the last resource of its transaction")
                : port.lastResourceRefusal();
    }

    @Override
    public OnePhaseEnd decide() {
        return decide(List.of());
    }

    /** If it is called again after an unknown outcome, it looks that up again. */
    @Override
    public OnePhaseEnd decide(List<DecidedBranch> prepared) {
        if (deciding) {
            return end == null
                    ? resolveCommit(Doubt.DECISION, null)
                    : end.ended() == Ended.COMMITTED ? OnePhaseEnd.COMMITTED : OnePhaseEnd.rolledBack(end.why());
        }
        Optional<String> obstacle = closeForWork();
        if (obstacle.isPresent()) {
            return rollBackUnsent(obstacle.get(), obstacleCause());
        }
        Optional<String> refusal = lastResourceRefusal();
        if (refusal.isPresent()) {
            return rollBackUnsent(refusal.get(), null);
        }
        try {
            deciding = true;
            witness = lastResource().decide(prepared);
            becomeOver(BranchEnd.COMMITTED);
            committedOnOwnConnection(witness);
            return OnePhaseEnd.COMMITTED;
        } catch (SQLException e) {
            return onCommitFailed(Doubt.DECISION, e);
        }
    }

    @Override
    public Witness decisionWitness() {
        return deciding ? witness : Witness.NONE;
    }

    @Override
    public boolean decisionLookedUp() {
        return decisionLookedUp;
    }

    @Override
    public long decisionKeptMs() {
        return lastResource().decisionKeptFor().toMillis();
    }

    @Override
    public void decisionCarriedOut() {
        lastResource().decisionAcknowledged();
    }

    private LastResourcePort lastResource() {
        return Objects.requireNonNull(transaction.lastResource(), "this branch does not support last resource commit");
    }

    // ---- phase two

    @Override
    public BranchEnd commit() {
        if (end != null) {
            return end;
        }
        if (phase != Phase.PREPARED) {
            return BranchEnd.unsettled(describe() + " was asked to commit, but was never prepared");
        }
        return finishPrepared(Doubt.COMMIT_PREPARED);
    }

    @Override
    public boolean commitsLater() {
        UndoLogPort undoLog = transaction.undoLog();
        return phase == Phase.PREPARED && end == null && undoLog != null && undoLog.commitsLater();
    }

    @Override
    public void commitLater(Consumer<BranchEnd> ended) {
        Objects.requireNonNull(transaction.undoLog()).commitLater(ended);
    }

    @Override
    public BranchEnd rollback() {
        if (end != null) {
            return end;
        }
        connection.seal();
        if (deciding) { // only if the commit that was sent can no longer be carried out
            OnePhaseEnd found = resolveCommit(Doubt.DECISION, null);
            return end == null ? BranchEnd.unsettled(found.why()) : end;
        }
        if (phase == Phase.PREPARED) {
            return finishPrepared(Doubt.ROLLBACK_PREPARED);
        }
        if (connection.isUsable() && rolledBackHere()) {
            return BranchEnd.ROLLED_BACK;
        }
        phase = Phase.IN_DOUBT;
        return resolveEnd(Doubt.VOTE);
    }

    /** Rolls back over the branch's own connection. If that is not acknowledged, discards it and returns false. */
    private boolean rolledBackHere() {
        try {
            connection.stopWork();
            transaction.rollback();
            becomeOver(BranchEnd.ROLLED_BACK);
            return true;
        } catch (SQLException e) {
            connection.lose();
            log().info("{}: its rollback failed ({}); discarding its connection", describe(), transaction.message(e));
            return false;
        }
    }

    private BranchEnd finishPrepared(Doubt doubt) {
        TwoPhasePort port = transaction.twoPhase();
        boolean commits = doubt == Doubt.COMMIT_PREPARED;
        if (port != null && connection.isUsable()) {
            try {
                BranchStatus answer = commits ? port.commitPrepared() : port.rollbackPrepared();
                if (commits && answer.kind() != BranchStatus.Kind.ROLLED_BACK) {
                    committedOnOwnConnection(witness);
                }
                return becomeOver(answer.asEndOf(id, doubt.decision()));
            } catch (SQLException e) {
                connection.lose();
                log().warn(
                                "{}: its {} failed ({}); resolving the outcome over another connection",
                                describe(),
                                commits ? "commit" : "rollback",
                                transaction.message(e));
            }
        }
        return resolveEnd(doubt);
    }

    /** Locks are kept until the branch is reported, so a transaction that has some waits a moment for the agent. */
    private BranchEnd resolveEnd(Doubt doubt) {
        BranchStatus status = resolve(doubt);
        UndoLogPort undoLog = transaction.undoLog();
        if (status.equals(BranchStatus.LEFT_TO_AGENT)
                && undoLog != null
                && connection.reliesOnLocks()
                && undoLog.awaitAgent()) {
            return becomeOver(BranchEnd.COMMITTED);
        }
        BranchEnd found = status.asEndOf(id, doubt.decision());
        if (found.ended() != Ended.UNSETTLED) {
            return becomeOver(found);
        }
        return found.why().isEmpty() ? found : BranchEnd.unsettled("branch " + id + ": " + found.why());
    }

    private BranchStatus resolve(Doubt doubt) {
        if (resolver == null) {
            resolver = new InDoubtResolver(host, resolveTimeout, transaction.inspector(), transaction::message);
        }
        return resolver.resolve(doubt, witness);
    }

    private BranchEnd becomeOver(BranchEnd how) {
        phase = Phase.OVER;
        end = how;
        return how;
    }

    /**
     * Called when the database has acknowledged the commit of this part of a distributed transaction: in phase two, as
     * the last resource, or by its vote in undo mode.
     */
    protected void committedOnOwnConnection(Witness witness) {}

    // ---- the connection

    /** Refuses new work. Returns why the work so far can't be committed, if it can't. */
    private Optional<String> closeForWork() {
        if (end != null) {
            return Optional.of("the branch has already ended");
        }
        if (!connection.isUsable()) {
            return Optional.of("its connection was lost");
        }
        connection.seal();
        if (!connection.isIdle()) {
            return Optional.of("a statement is still running in another thread; wait for it before the commit");
        }
        SQLException loss = connection.sessionLoss();
        if (loss != null) {
            return Optional.of("its connection was lost: " + transaction.message(loss));
        }
        return writeRefusal != null && transaction.work().mayHaveWritten()
                ? Optional.of(writeRefusal)
                : transaction.obstacle().or(connection::staleSnapshot).or(connection::checkCommit);
    }

    private @Nullable SQLException obstacleCause() {
        SQLException failure = failure();
        if (failure != null && String.valueOf(failure.getSQLState()).startsWith("23")) {
            EarlierFailure.mark(failure);
        }
        return failure == null && end == null && connection.isUsable() && connection.isIdle()
                ? connection.sessionLoss()
                : failure;
    }

    /** Returns the error as text. Gives the connection up, unless the error is a plain refusal. */
    private String onError(SQLException error) {
        if (!transaction.refused(error)) {
            connection.lose();
        }
        return transaction.message(error);
    }

    /** The error that made the server refuse the command tells the application more than the refusal itself. */
    private SQLException cause(SQLException refusal) {
        SQLException failure = failure();
        return failure == null ? refusal : failure;
    }

    /**
     * Returns the error that has ended the branch's work, or null. Some drivers cannot tell while a statement runs,
     * because they would wait for its end.
     */
    public @Nullable SQLException failure() {
        return connection.isIdle() ? transaction.work().failure() : null;
    }

    @Override
    public void cancel() {
        connection.cancel();
    }

    /** Rolls back a branch that was not ended, so that its connection can go back to the pool too. */
    @Override
    public void release() {
        connection.seal();
        if (phase == Phase.WORKING) {
            rollback();
        }
        TwoPhasePort port = transaction.twoPhase();
        connection.release(phase == Phase.OVER || phase == Phase.PREPARED && (port == null || port.freesConnection()));
    }

    /** Whether it has voted YES, and is not known to have ended. */
    protected final boolean isPrepared() {
        return phase == Phase.PREPARED;
    }

    private BranchLog log() {
        return new BranchLog(LOG, id);
    }

    @Override
    public String describe() {
        return transaction.describe();
    }
}
