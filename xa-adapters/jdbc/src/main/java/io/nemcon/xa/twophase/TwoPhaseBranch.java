package io.nemcon.xa.twophase;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.handle.WorkGate;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.BranchLog;
import io.nemcon.xa.spi.WorkBranch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A branch on one plain connection, ended by its database's own commands.
 *
 * <pre>
 * WORKING   prepare YES -> PREPARED; prepare unanswered, or rollback not verified -> IN_DOUBT; any other end -> OVER
 * PREPARED  commit or rollback, verified -> OVER; else stays
 * IN_DOUBT  rollback, verified -> OVER; else stays
 * </pre>
 *
 * <p>A command that was refused has done nothing. After one that was not answered the connection is discarded, and the
 * outcome is looked up over another one. Threads: see {@link io.nemcon.client.branch.Branch}.
 */
public final class TwoPhaseBranch implements WorkBranch {

    private enum Phase {
        WORKING,
        PREPARED,
        IN_DOUBT,
        OVER
    }

    private static final Logger LOG = LoggerFactory.getLogger(TwoPhaseBranch.class);

    private final BranchId id;
    private final ResourceName resource;
    private final WorkGate gate;
    private final BranchCommands database;
    private final BranchConnection connection;
    private final BranchLog log;

    private Phase phase = Phase.WORKING;
    private Witness witness = Witness.NONE;
    private @Nullable BranchEnd end;

    /** Whether the message that decides the transaction was sent. */
    private boolean deciding;

    /** Whether the answer to that message was lost. */
    private boolean decisionLookedUp;

    /** @param borrowed its connection, on which the branch has begun or begins with its first statement */
    public TwoPhaseBranch(
            BranchId id,
            AdapterSettings settings,
            BorrowedConnection borrowed,
            WorkGate gate,
            BranchCommands database) {
        this.id = id;
        this.log = new BranchLog(LOG, id);
        this.resource = settings.name();
        this.gate = gate;
        this.database = database;
        this.connection = new BranchConnection(settings, borrowed, gate, database);
    }

    @Override
    public Connection newHandle() throws SQLException {
        return gate.newHandle();
    }

    @Override
    public boolean twoPhase() {
        return database.canPrepare();
    }

    @Override
    public String wayBesideOthers() {
        return database.wayBesideOthers();
    }

    @Override
    public boolean canDecide() {
        return database.canDecide();
    }

    @Override
    public int costOfPrepare() {
        return database.costOfPrepare();
    }

    @Override
    public Witness decisionWitness() {
        return database.decisionWitness();
    }

    @Override
    public String readyToDecide() {
        return database.readyToDecide();
    }

    @Override
    public boolean looksReadOnly() {
        return !database.mayHaveWritten();
    }

    @Override
    public boolean hasSnapshot() {
        return database.worked() && gate.keepsSnapshot();
    }

    /** What is done over other connections does not overlap: phase two in undo mode, and the cancel of a statement. */
    @Override
    public boolean overlaps() {
        return connection.overlaps() && !gate.isBusy() && !(phase == Phase.PREPARED && database.votedIsApart());
    }

    @Override
    public boolean visibleOncePrepared() {
        return database.visibleOncePrepared();
    }

    @Override
    public String partCommitted() {
        return database.partCommitted();
    }

    // ---- phase one

    @Override
    public PrepareAnswer endReadOnly() {
        String trouble = closeForWork();
        if (trouble != null) {
            return refuse(trouble, failure());
        }
        try {
            if (!database.endedReadOnly()) {
                return PrepareAnswer.yes(Witness.NONE);
            }
            over(BranchEnd.ROLLED_BACK); // nothing was written, so a rollback() that follows is done already
            return PrepareAnswer.READ_ONLY;
        } catch (SQLException e) {
            return refuse(connection.heard(e), e);
        }
    }

    @Override
    public boolean mayFailOverWithLoss() {
        return database.mayFailOverWithLoss();
    }

    @Override
    public boolean recordsDecider() {
        return database.recordsDecider();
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
        String trouble = closeForWork();
        if (trouble != null) {
            return refuse(trouble, failure());
        }
        if (!database.worked()) {
            return leave();
        }
        try {
            witness = database.prepare(decider);
            if (database.endedByPrepare()) {
                over(BranchEnd.ROLLED_BACK); // as in endReadOnly
                return PrepareAnswer.READ_ONLY;
            }
            phase = Phase.PREPARED;
            return PrepareAnswer.yes(witness);
        } catch (SQLException e) {
            return refuse(connection.heard(e) + database.moreOnPrepare(e), cause(e));
        }
    }

    /** Ends a branch without any work, which has nothing to vote on. */
    private PrepareAnswer leave() {
        BranchEnd undone = rollback();
        return undone.ended() == Ended.ROLLED_BACK ? PrepareAnswer.READ_ONLY : PrepareAnswer.unanswered(undone.why());
    }

    /** Rolls back, and votes NO once that is verified; before that there is no answer. */
    private PrepareAnswer refuse(String why, @Nullable SQLException cause) {
        BranchEnd undone = rollback();
        return undone.ended() == Ended.ROLLED_BACK
                ? PrepareAnswer.no(why, cause)
                : PrepareAnswer.unanswered(why + "; " + undone.why(), cause);
    }

    /** The error that made the server refuse the command, which tells the application more than the refusal itself. */
    private SQLException cause(SQLException refusal) {
        SQLException failure = failure();
        return failure == null ? refusal : failure;
    }

    /** The first error of its work. Some drivers can't tell while a statement runs: they would wait for its end. */
    private @Nullable SQLException failure() {
        return gate.isIdle() ? database.failure() : null;
    }

    @Override
    public OnePhaseEnd commitOnePhase() {
        String trouble = closeForWork();
        if (trouble != null) {
            SQLException failure = failure();
            rollback();
            return OnePhaseEnd.rolledBack(trouble, failure);
        }
        try {
            database.askForWitness();
        } catch (SQLException e) {
            String why = connection.heard(e);
            rollback();
            return OnePhaseEnd.rolledBack(why, e); // the commit was not sent
        }
        try {
            database.commitOnePhase();
            over(BranchEnd.COMMITTED);
            return OnePhaseEnd.COMMITTED;
        } catch (SQLException e) {
            String why = connection.heard(e) + database.moreOnCommit(e);
            if (connection.isUsable() && rolledBackHere()) {
                return OnePhaseEnd.rolledBack(why, cause(e));
            }
            log.warn("{}: its commit was not answered ({}); looking on another connection", describe(), why);
            phase = Phase.IN_DOUBT;
            return onePhaseEnd(database.onePhaseVerified(), e);
        }
    }

    // ---- deciding

    @Override
    public OnePhaseEnd decide() {
        return decide(List.of());
    }

    /** Called again after an unknown outcome, it looks that up again. */
    @Override
    public OnePhaseEnd decide(List<DecidedBranch> prepared) {
        if (deciding) {
            return end == null ? decided(lookedUpDecision(), null) : decided(end);
        }
        String trouble = closeForWork();
        if (trouble != null) {
            SQLException failure = failure();
            rollback();
            return OnePhaseEnd.rolledBack(trouble, failure); // the commit was not sent
        }
        String hindrance = database.readyToDecide();
        if (!hindrance.isEmpty()) {
            rollback();
            return OnePhaseEnd.rolledBack(hindrance);
        }
        try {
            deciding = true;
            database.decide(prepared);
            over(BranchEnd.COMMITTED);
            return OnePhaseEnd.COMMITTED;
        } catch (SQLException e) {
            String why = connection.heard(e) + database.moreOnCommit(e);
            if (connection.isUsable() && rolledBackHere()) {
                return OnePhaseEnd.rolledBack(why, cause(e));
            }
            log.warn("{}: its decision was not answered ({}); looking on another connection", describe(), why);
            phase = Phase.IN_DOUBT;
            return decided(lookedUpDecision(), e);
        }
    }

    private OnePhaseEnd lookedUpDecision() {
        decisionLookedUp = true;
        return database.decisionVerified();
    }

    @Override
    public boolean decisionLookedUp() {
        return decisionLookedUp;
    }

    private OnePhaseEnd decided(OnePhaseEnd found, @Nullable SQLException cause) {
        return found.ended() == Ended.UNSETTLED
                ? new OnePhaseEnd(found.ended(), found.why(), cause)
                : onePhaseEnd(found, cause);
    }

    private static OnePhaseEnd decided(BranchEnd before) {
        return before.ended() == Ended.COMMITTED ? OnePhaseEnd.COMMITTED : OnePhaseEnd.rolledBack(before.why());
    }

    @Override
    public void decisionCarriedOut() {
        database.decisionCarriedOut();
    }

    private OnePhaseEnd onePhaseEnd(OnePhaseEnd found, @Nullable SQLException cause) {
        switch (found.ended()) {
            case COMMITTED -> {
                over(BranchEnd.COMMITTED);
                return found;
            }
            case ROLLED_BACK -> over(new BranchEnd(Ended.ROLLED_BACK, found.why()));
            case UNSETTLED, HEURISTIC_ROLLBACK, LOST, MIXED -> over(BranchEnd.unsettled(found.why()));
        }
        return new OnePhaseEnd(found.ended(), found.why(), cause);
    }

    // ---- phase two

    @Override
    public BranchEnd commit() {
        if (end != null) {
            return end;
        }
        if (phase != Phase.PREPARED) {
            return BranchEnd.unsettled(describe() + " is asked to commit, but never voted YES");
        }
        if (connection.isUsable() && !database.votedIsApart()) {
            try {
                database.commitPrepared();
                return over(database.committed());
            } catch (SQLException e) {
                lookElsewhere("commit", e);
            }
        }
        BranchEnd found = database.commitVerified(witness);
        boolean left = found.ended() == Ended.UNSETTLED && found.why().isEmpty();
        return settled(left && gate.reliesOnLocks() ? database.awaitFinished(found) : found);
    }

    @Override
    public boolean commitsLater() {
        return phase == Phase.PREPARED && end == null && database.votedIsApart() && database.commitsLater();
    }

    @Override
    public void commitLater(Consumer<BranchEnd> ended) {
        database.commitLater(ended);
    }

    @Override
    public BranchEnd rollback() {
        if (end != null) {
            return end;
        }
        gate.seal();
        if (deciding) {
            return rollbackUndecided();
        }
        if (phase == Phase.PREPARED) {
            return rollbackPrepared();
        }
        if (connection.isUsable() && rolledBackHere()) {
            return BranchEnd.ROLLED_BACK;
        }
        phase = Phase.IN_DOUBT;
        return settled(database.undoVerified());
    }

    /**
     * Rolls back over the branch's own connection. Returns whether that was acknowledged; if not, the connection is
     * discarded.
     */
    private boolean rolledBackHere() {
        try {
            connection.stopWork();
            database.rollback();
            over(BranchEnd.ROLLED_BACK);
            return true;
        } catch (SQLException e) {
            connection.lose();
            log.info("{}: its rollback failed ({}); ending its connection", describe(), database.words(e));
            return false;
        }
    }

    /** Rolls back a branch whose decision was sent: only if that can no longer be carried out. */
    private BranchEnd rollbackUndecided() {
        OnePhaseEnd found = decide();
        return end == null ? BranchEnd.unsettled(found.why()) : end;
    }

    private BranchEnd rollbackPrepared() {
        if (connection.isUsable() && !database.votedIsApart()) {
            try {
                database.rollbackPrepared();
                return over(BranchEnd.ROLLED_BACK);
            } catch (SQLException e) {
                lookElsewhere("rollback", e);
            }
        }
        return settled(database.rollbackVerified(witness));
    }

    private void lookElsewhere(String what, SQLException failed) {
        connection.lose();
        log.warn("{}: its {} failed ({}); looking on another connection", describe(), what, database.words(failed));
    }

    private BranchEnd settled(BranchEnd found) {
        return found.ended() == Ended.UNSETTLED ? found : over(found);
    }

    private BranchEnd over(BranchEnd how) {
        phase = Phase.OVER;
        end = how;
        return how;
    }

    // ---- work

    /** Refuses new work. Returns why the work so far cannot be committed, as text; null if it can. */
    private @Nullable String closeForWork() {
        if (end != null) {
            return "it is over already";
        }
        if (!connection.isUsable()) {
            return "its connection was lost";
        }
        gate.seal();
        if (!gate.isIdle()) {
            return "a statement is still running in another thread; wait for it before the commit";
        }
        return database.trouble();
    }

    @Override
    public void cancel() {
        connection.cancel();
    }

    /** Rolls back a branch that was not ended, so that its connection can go back to the pool too. */
    @Override
    public void release() {
        gate.seal();
        if (phase == Phase.WORKING) {
            rollback();
        }
        connection.release(isFree());
    }

    private boolean isFree() {
        return phase == Phase.OVER || (phase == Phase.PREPARED && database.freeOncePrepared());
    }

    @Override
    public String describe() {
        return database.describe();
    }

    @Override
    public String toString() {
        return "branch " + id + " of " + resource;
    }
}
