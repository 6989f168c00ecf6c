package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.fault.Trigger;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Doubt;
import io.nemcon.xa.engine.Inspection;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.engine.LastResourcePort;
import io.nemcon.xa.engine.TwoPhasePort;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The engine's ports for two-phase commit and last resource commit. The transaction's number is its witness. */
final class SqlTransaction extends SimTransaction implements TwoPhasePort, LastResourcePort {

    private static final int SELDOM = 60;
    private static final int OFTEN = 3;

    private final boolean preparable;
    private final IntConsumer standStill;

    /** The incarnation of the server that the connection belongs to. */
    private final int incarnation;

    private long xid;
    private boolean ready;

    SqlTransaction(
            BranchId id, SimDatabase database, Machine machine, Host host, boolean preparable, IntConsumer standStill)
            throws SQLException {
        super(id, database, machine, host);
        this.preparable = preparable;
        this.standStill = standStill;
        this.incarnation = database.incarnation();
    }

    @Override
    public void beforeOnePhaseCommit() throws SQLException {
        xid = xid();
    }

    @Override
    public void commitOnePhase() throws SQLException {
        reach(Trigger.Point.ONE_PHASE_COMMIT);
        commitLocally();
    }

    // ---- two-phase commit

    @Override
    public @Nullable TwoPhasePort twoPhase() {
        return preparable ? this : null;
    }

    @Override
    public Optional<Witness> prepare(DeciderTag decider) throws SQLException {
        reach(Trigger.Point.PREPARE);
        xid = session.ask(() -> "PREPARE " + Gids.message(id), backend -> database.prepare(backend, Gids.of(id)));
        return xid == 0 ? Optional.empty() : Optional.of(new Witness(Long.toString(xid)));
    }

    @Override
    public BranchStatus commitPrepared() throws SQLException {
        reach(Trigger.Point.COMMIT_PREPARED);
        return finish(session, Decision.COMMIT);
    }

    @Override
    public BranchStatus rollbackPrepared() throws SQLException {
        return finish(session, Decision.ABORT);
    }

    private BranchStatus finish(DatabaseSession over, Decision decision) throws DatabaseException {
        over.ask(
                () -> decision + " PREPARED " + Gids.message(id),
                backend -> database.finish(Gids.of(id), decision, backend));
        return BranchStatus.of(decision);
    }

    // ---- last resource commit

    @Override
    public LastResourcePort lastResource() {
        return this;
    }

    /** As in the product, a database with a standby decides only if it can't prepare. */
    @Override
    public boolean canDecide() {
        return id.mayBeDecidedElsewhere() && !(preparable && database.standby().exists());
    }

    @Override
    public Optional<String> lastResourceRefusal() {
        SimDecisionTable table = database.decisions();
        try {
            ready = ready
                    || session.call(
                            () -> "ready to decide",
                            backend -> table.covers(id.gtrid())
                                    ? CompletableFuture.completedFuture(table.getReady(id.gtrid()))
                                    : database.standby().whenReplicated(table.getReady(id.gtrid())));
            return Optional.empty();
        } catch (DatabaseException failed) {
            return Optional.of(message(failed));
        }
    }

    @Override
    public Witness decide(List<DecidedBranch> prepared) throws SQLException {
        standStill.accept(SELDOM);
        reach(Trigger.Point.LAST_RESOURCE_COMMIT);
        try {
            xid = session.ask(
                    () -> "DECIDE " + Gids.message(id),
                    backend -> database.decisions().decide(backend, prepared));
        } catch (DatabaseException failed) {
            standStill.accept(refused(failed) ? SELDOM : OFTEN);
            throw failed;
        }
        standStill.accept(SELDOM);
        return xid == 0 ? Witness.NONE : new Witness(Long.toString(xid));
    }

    /** The product removes the row a little later, over another connection. Here it goes at the earliest moment. */
    @Override
    public void decisionAcknowledged() {
        if (database.isUp() && database.mischief().coin()) {
            database.decisions().remove(List.of(id.gtrid()));
        }
    }

    /** Half of the age at which agents look for old ones, because the clocks of a world differ. */
    @Override
    public Duration decisionKeptFor() {
        return Duration.ofMillis(SqlRecovery.OLD_MS / 2);
    }

    // ---- other connections

    @Override
    public Inspector inspector() {
        return (doubt, witness, timeoutMs) -> new Questions(connect(), doubt);
    }

    private final class Questions implements Inspection {

        private final DatabaseSession other;
        private final Doubt doubt;

        Questions(DatabaseSession other, Doubt doubt) {
            this.other = other;
            this.doubt = doubt;
        }

        /** The owner of a decision stays, as in local mode: the row alone has to keep its commit out. */
        @Override
        public boolean endOwner() throws SQLException {
            long owner = session.backendId();
            return doubt != Doubt.VOTE && doubt != Doubt.ONE_PHASE_COMMIT
                    || other.read(() -> "terminate backend " + owner, at -> {
                        database.end(owner);
                        return !database.isConnected(owner);
                    });
        }

        @Override
        public boolean isPrepared() throws SQLException {
            return other.ask(
                    () -> "is " + Gids.message(id) + " prepared?",
                    at -> database.prepared().stream()
                            .anyMatch(row -> row.branch().equals(id)));
        }

        @Override
        public BranchStatus finish(Decision decision) throws SQLException {
            return SqlTransaction.this.finish(other, decision);
        }

        @Override
        public BranchStatus outcome() throws SQLException {
            return switch (doubt) {
                case VOTE -> BranchStatus.ROLLED_BACK;
                case COMMIT_PREPARED, ROLLBACK_PREPARED -> status();
                case ONE_PHASE_COMMIT -> xid == 0 ? BranchStatus.COMMITTED : statusUnlessRestarted();
                case DECISION -> lookUpDecision();
            };
        }

        private BranchStatus status() throws DatabaseException {
            Testimony said = other.ask(() -> "status of " + xid, at -> database.status(xid));
            return BranchStatus.of(said, "", "its witness says so", "the server does not know its witness");
        }

        /** After a restart the server may have given the number out again. */
        private BranchStatus statusUnlessRestarted() throws DatabaseException {
            BranchStatus status = status();
            return status.equals(BranchStatus.COMMITTED) && database.incarnation() != incarnation
                    ? BranchStatus.unknown("the server has died since")
                    : status;
        }

        private BranchStatus lookUpDecision() throws SQLException {
            BranchStatus status = new SimDecisionStore(database, other)
                    .lookup(host)
                    .askAsOwner(id.gtrid(), Integer.toString(incarnation));
            if (status.kind() == BranchStatus.Kind.ROLLED_BACK) {
                database.decisions().denied(id.gtrid());
            }
            return status;
        }

        @Override
        public void close() {
            other.close();
        }
    }
}
