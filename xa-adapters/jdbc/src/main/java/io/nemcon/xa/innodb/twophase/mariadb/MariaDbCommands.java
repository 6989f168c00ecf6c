package io.nemcon.xa.innodb.twophase.mariadb;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.innodb.inspection.Departures;
import io.nemcon.xa.innodb.tables.CommitKind;
import io.nemcon.xa.innodb.twophase.XaCommands;
import io.nemcon.xa.innodb.work.InnoDbWork;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Trials;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A branch on one plain connection, from {@code XA START}, which its session has sent, to {@code XA COMMIT}.
 * A connection with a prepared branch answers as if it were sound and never is, so it stays with its branch.
 */
final class MariaDbCommands extends XaCommands {

    private final MariaDbSession session;
    private final Departures departures;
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
            InnoDbWork work,
            Departures departures,
            WitnessTableMaker tableMaker,
            boolean binaryLog,
            @Nullable LeftReports reports) {
        super("mariadb", id, settings, session.owner(), work);
        this.reports = reports;
        this.binaryLog = binaryLog;
        this.session = session;
        this.departures = departures;
        this.tableMaker = tableMaker;
    }

    @Override
    public Inspector inspector() {
        return new MariaDbInspector(
                settings,
                session.table(),
                departures,
                id,
                owner,
                () -> new MariaDbInspector.OnePhaseCommit(kind, witnessed, sentNanos));
    }

    @Override
    public Optional<String> obstacle() {
        return Optional.empty(); // the server itself says what is wrong when the branch is ended
    }

    @Override
    public boolean endIfReadOnly() throws SQLException {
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
    public Optional<Witness> prepare(DeciderTag decider) throws SQLException {
        return Optional.of(prepareWithWitness(decider));
    }

    private Witness prepareWithWitness(DeciderTag decider) throws SQLException {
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
    public void beforeOnePhaseCommit() {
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
    public BranchStatus commitPrepared() throws SQLException {
        session.commitPrepared();
        return reports != null && session.isLeftToAgent(reports) ? BranchStatus.LEFT_TO_AGENT : BranchStatus.COMMITTED;
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        session.rollbackPrepared();
        return BranchStatus.ROLLED_BACK;
    }

    @Override
    public void reset() throws SQLException {
        session.reset();
    }

    @Override
    public boolean refused(SQLException error) {
        return session.refused(error);
    }
}
