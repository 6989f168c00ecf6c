package io.nemcon.xa.mariadb;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.twophase.BranchCommands;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A branch on one plain connection, from {@code XA START}, which its session has sent, to {@code XA COMMIT}. */
final class MariaDbCommands implements BranchCommands {

    private final BranchId id;
    private final AdapterSettings settings;
    private final MariaDbSession session;
    private final MariaDbWork work;
    private final MariaDbVerifier verifier;
    private final WitnessTableMaker tableMaker;
    private final boolean binaryLog;

    private CommitKind kind = CommitKind.ONE_PHASE;

    /** Whether the one-phase commit leaves a row, by which its outcome can be found out if it is not answered. */
    private boolean witnessed;

    private long sentNanos;

    /** Null if nobody keeps a redo log of this branch. */
    private final @Nullable LeftReports reports;

    MariaDbCommands(
            BranchId id,
            AdapterSettings settings,
            MariaDbSession session,
            MariaDbWork work,
            MariaDbVerifier verifier,
            WitnessTableMaker tableMaker,
            boolean binaryLog,
            @Nullable LeftReports reports) {
        this.reports = reports;
        this.binaryLog = binaryLog;
        this.id = id;
        this.settings = settings;
        this.session = session;
        this.work = work;
        this.verifier = verifier;
        this.tableMaker = tableMaker;
    }

    @Override
    public boolean worked() {
        return work.any();
    }

    @Override
    public boolean mayHaveWritten() {
        return work.mayHaveWritten();
    }

    /** Always null: the server itself says what is wrong when the branch is ended. */
    @Override
    public @Nullable String trouble() {
        return null;
    }

    @Override
    public @Nullable SQLException failure() {
        return work.rolledBackBy();
    }

    @Override
    public boolean endedReadOnly() throws SQLException {
        if (work.mayHaveWritten()) {
            return false;
        }
        session.commitOnePhase();
        return true;
    }

    @Override
    public boolean recordsDecider() {
        return true;
    }

    @Override
    public Witness prepare() throws SQLException {
        return prepare(DeciderTag.UNKNOWN);
    }

    @Override
    public Witness prepare(DeciderTag decider) throws SQLException {
        Witness witness = session.prepare(decider);
        if (witness != null) {
            return witness;
        }
        if (Trials.isTrial(id)) {
            session.prepareWithoutWitness(); // an examination leaves no table behind
            return Witness.NONE;
        }
        tableMaker.make();
        witness = session.prepare(decider);
        if (witness == null) {
            throw tableMaker.missingAgain();
        }
        return witness;
    }

    /**
     * Sends nothing: the row goes with the commit. With a binary log, a branch that writes is prepared first, for the
     * reasons in {@link RecoveredCommits}, and needs its row like any branch that is prepared.
     */
    @Override
    public void askForWitness() {
        if (binaryLog && work.didMoreThanRead() && !Trials.isTrial(id)) {
            kind = CommitKind.PREPARE_AND_COMMIT;
        }
        witnessed = kind == CommitKind.PREPARE_AND_COMMIT || (settings.onePhaseWitness() && work.mayHaveWritten());
    }

    @Override
    public void commitOnePhase() throws SQLException {
        sentNanos = System.nanoTime();
        if (!witnessed) {
            session.commitOnePhase();
            return;
        }
        if (session.commitWitnessed(kind)) {
            return;
        }
        tableMaker.make();
        sentNanos = System.nanoTime();
        if (!session.commitWitnessed(kind)) {
            throw tableMaker.missingAgain();
        }
    }

    @Override
    public void rollback() throws SQLException {
        session.rollback();
    }

    @Override
    public void commitPrepared() throws SQLException {
        session.commitPrepared();
    }

    @Override
    public BranchEnd committed() {
        return reports != null && session.isLeftToAgent(reports) ? BranchEnd.unsettled("") : BranchEnd.COMMITTED;
    }

    @Override
    public void rollbackPrepared() throws SQLException {
        session.rollbackPrepared();
    }

    @Override
    public void cancel() throws SQLException {
        verifier.cancel(session.owner());
    }

    @Override
    public void reset() throws SQLException {
        session.reset();
    }

    /** Always false: a connection with a prepared branch answers as if it were sound, and never is. */
    @Override
    public boolean freeOncePrepared() {
        return false;
    }

    @Override
    public boolean refused(SQLException error) {
        return session.refused(error);
    }

    @Override
    public String words(SQLException error) {
        return MariaDbErrors.words(error);
    }

    @Override
    public String moreOnPrepare(SQLException error) {
        return work.firstFailure();
    }

    @Override
    public String moreOnCommit(SQLException error) {
        return work.firstFailure();
    }

    @Override
    public BranchEnd undoVerified() {
        return verifier.undo(id, session.owner());
    }

    @Override
    public BranchEnd commitVerified(Witness witness) {
        return verifier.commit(id, session.owner(), witness);
    }

    @Override
    public BranchEnd rollbackVerified(Witness witness) {
        return verifier.rollback(id, session.owner());
    }

    @Override
    public OnePhaseEnd onePhaseVerified() {
        return verifier.onePhase(id, session.owner(), kind, witnessed, sentNanos);
    }

    @Override
    public String describe() {
        return settings.name() + " (mariadb, " + id + ", connection "
                + session.owner().connectionId() + ")";
    }
}
