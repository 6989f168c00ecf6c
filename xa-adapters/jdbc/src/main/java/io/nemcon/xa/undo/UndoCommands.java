package io.nemcon.xa.undo;

import static java.util.Objects.requireNonNull;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.Decision;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.twophase.BranchCommands;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Commands of a branch in undo mode. The commit of its local transaction is its vote. After that its connection is
 * free: phase two uses the {@link Settler}'s connection, and an undo any that is available.
 */
public final class UndoCommands implements BranchCommands {

    /**
     * Higher than that of databases that can prepare. So this one is preferred as the decider, and its work can't be
     * seen before the decision.
     */
    private static final int COST_OF_PREPARE = 10;

    private final BranchId id;
    private final AdapterSettings settings;
    private final UndoSession session;
    private final UndoLog log;
    private final Settler settler;
    private final LateCommits late;
    private final UndoVerifier verifier;

    public UndoCommands(BranchId id, AdapterSettings settings, UndoSession session, UndoLog log, Settler settler) {
        this.id = id;
        this.settings = settings;
        this.session = session;
        this.log = log;
        this.settler = settler;
        this.late = settler.late();
        this.verifier = new UndoVerifier(id, settings, session, log, settler);
    }

    @Override
    public boolean worked() {
        return session.worked();
    }

    @Override
    public boolean mayHaveWritten() {
        return session.mayHaveWritten();
    }

    @Override
    public @Nullable String trouble() {
        return session.trouble();
    }

    @Override
    public @Nullable SQLException failure() {
        return session.failure();
    }

    @Override
    public String partCommitted() {
        return session.partCommitted();
    }

    @Override
    public boolean visibleOncePrepared() {
        return true;
    }

    @Override
    public boolean endedReadOnly() throws SQLException {
        return session.endedReadOnly();
    }

    /** Votes. The witness is the branch's row, which was committed with the work and is found by the branch's id. */
    @Override
    public Witness prepare() throws SQLException {
        withOthers(others -> session.vote(id, false, others));
        return Witness.undo(session.number());
    }

    /** Does nothing: the witness is part of the commit. */
    @Override
    public void askForWitness() {}

    @Override
    public void commitOnePhase() throws SQLException {
        withOthers(others -> session.vote(id, true, others));
    }

    /** A last message that also commits other branches. Returns whether it did so with all. */
    private interface LastMessage {
        boolean send(List<BranchId> others) throws SQLException;
    }

    /** Sends the branch's last message, and has it take along branches that only wait for their commit. */
    private void withOthers(LastMessage message) throws SQLException {
        LateCommits.Riders others = late.take(session.othersMax());
        boolean committed = false;
        try {
            committed = send(message, others.branches());
        } finally {
            late.voted();
            if (!committed) {
                late.failed(others);
            }
        }
        if (session.hasWaited()) {
            late.hurry();
        }
        if (committed && !others.isEmpty()) {
            late.committed(others, isLeftToAgent());
        }
    }

    private static boolean send(LastMessage message, List<BranchId> others) throws SQLException {
        return message.send(others);
    }

    private boolean isLeftToAgent() {
        try {
            Connection idle = session.idle();
            return idle == null ? settler.wereLeftToAgent() : settler.leftToAgent(idle);
        } catch (SQLException broken) {
            return settler.wereLeftToAgent();
        }
    }

    @Override
    public boolean mayFailOverWithLoss() {
        Decision decision = session.decision(id);
        return decision != null && decision.mayFailOverWithLoss();
    }

    @Override
    public boolean canDecide() {
        return session.decision(id) != null && session.canDecide();
    }

    @Override
    public String readyToDecide() {
        return session.readyToDecide();
    }

    @Override
    public void decide(List<DecidedBranch> prepared) throws SQLException {
        decision().store(prepared);
        withOthers(others -> session.decide(id, others));
    }

    private Decision decision() {
        return requireNonNull(session.decision(id), "only a branch that can decide is asked to");
    }

    @Override
    public int costOfPrepare() {
        return COST_OF_PREPARE;
    }

    @Override
    public Witness decisionWitness() {
        return Witness.undo(session.number());
    }

    @Override
    public OnePhaseEnd decisionVerified() {
        return verifier.decision(decision());
    }

    @Override
    public void decisionCarriedOut() {
        decision().acknowledged();
    }

    @Override
    public void rollback() throws SQLException {
        session.rollback();
    }

    @Override
    public boolean votedIsApart() {
        return true;
    }

    @Override
    public boolean commitsLater() {
        return session.commitsLate() && !Trials.isTrial(id) && late.accepts();
    }

    @Override
    public void commitLater(Consumer<BranchEnd> ended) {
        late.add(id, ended);
    }

    @Override
    public void commitPrepared() {
        throw new IllegalStateException(id + " is committed apart from its connection");
    }

    @Override
    public void rollbackPrepared() {
        throw new IllegalStateException(id + " is undone apart from its connection");
    }

    @Override
    public void cancel() throws SQLException {
        session.cancel();
    }

    @Override
    public void reset() throws SQLException {
        if (verifier.isOwnSpoiled()) {
            throw new SQLException("an undo over it was not answered", "08007");
        }
        session.reset();
    }

    @Override
    public boolean freeOncePrepared() {
        return true;
    }

    @Override
    public boolean refused(SQLException error) {
        return session.refused(error);
    }

    @Override
    public String words(SQLException error) {
        return log.words(error);
    }

    @Override
    public String moreOnPrepare(SQLException error) {
        return "";
    }

    @Override
    public String moreOnCommit(SQLException error) {
        return "";
    }

    @Override
    public BranchEnd undoVerified() {
        return verifier.undoUnknown();
    }

    @Override
    public BranchEnd commitVerified(Witness witness) {
        return verifier.commit();
    }

    @Override
    public BranchEnd awaitFinished(BranchEnd left) {
        return verifier.awaitFinished(left);
    }

    @Override
    public BranchEnd rollbackVerified(Witness witness) {
        return verifier.undoVoted();
    }

    @Override
    public OnePhaseEnd onePhaseVerified() {
        return verifier.onePhase();
    }

    @Override
    public String describe() {
        return settings.name() + " (undo mode, " + id + ", " + session.describe() + ")";
    }
}
