package io.nemcon.xa.postgresql;

import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.engine.BranchStatus;
import io.nemcon.xa.engine.Doubt;
import io.nemcon.xa.engine.Inspection;
import io.nemcon.xa.engine.Inspector;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Asks PostgreSQL about one branch over new connections. Used by one thread at a time. */
final class PostgresInspector implements Inspector {

    /** What is known of the branch when it is asked about. */
    interface Known {

        String gid();

        Backend backend();

        /** The transaction's id, if the server told it before a one-phase commit was sent. */
        @Nullable
        String xid();

        LastResourceDecision decision();
    }

    private final AdapterSettings settings;
    private final Timeline timeline;
    private final Known branch;
    private boolean standbyAway;

    PostgresInspector(AdapterSettings settings, Timeline timeline, Known branch) {
        this.settings = settings;
        this.timeline = timeline;
        this.branch = branch;
    }

    @Override
    public Inspection open(Doubt doubt, Witness witness, long timeoutMs) throws SQLException {
        PostgresInspection server = PostgresInspection.open(settings, timeoutMs);
        try {
            standbyAway = "t".equals(server.text(SynchronousCommit.STANDBY_AWAY));
            return doubt == Doubt.ONE_PHASE_COMMIT
                    ? new OfOnePhaseCommit(server)
                    : new OfBranch(server, doubt, witness);
        } catch (SQLException | RuntimeException e) {
            server.closeAfter(e);
            throw e;
        }
    }

    @Override
    public String hint() {
        return standbyAway ? "; the server waits for its synchronous standby, which is not connected" : "";
    }

    private class OfBranch implements Inspection {

        final PostgresInspection server;
        private final Doubt doubt;
        private final Witness witness;

        OfBranch(PostgresInspection server, Doubt doubt, Witness witness) {
            this.server = server;
            this.doubt = doubt;
            this.witness = witness;
        }

        @Override
        public void limitAnswers(long timeoutMs) throws SQLException {
            server.limitAnswers(timeoutMs);
        }

        /** A prepared transaction no longer belongs to its backend. */
        @Override
        public boolean endOwner() throws SQLException {
            return doubt == Doubt.COMMIT_PREPARED || doubt == Doubt.ROLLBACK_PREPARED || server.end(branch.backend());
        }

        @Override
        public boolean isPrepared() throws SQLException {
            return doubt != Doubt.ONE_PHASE_COMMIT && server.isPrepared(branch.gid());
        }

        /** The answer is proof. A branch that is busy or gone is looked at again. */
        @Override
        public BranchStatus finish(io.nemcon.core.protocol.Decision decision) throws SQLException {
            try {
                if (doubt == Doubt.COMMIT_PREPARED) {
                    server.commitPrepared(branch.gid());
                } else {
                    server.rollbackPrepared(branch.gid());
                }
                return BranchStatus.of(decision);
            } catch (SQLException e) {
                if (PostgresErrors.is(e, PostgresErrors.NOT_IN_PREREQUISITE_STATE)
                        || PostgresErrors.is(e, PostgresErrors.UNDEFINED_OBJECT)) {
                    return BranchStatus.PENDING;
                }
                throw e;
            }
        }

        @Override
        public BranchStatus outcome() throws SQLException {
            if (doubt == Doubt.DECISION) {
                return branch.decision().lookUpOutcome(server.connection(), settings.verifyTimeout());
            }
            if (doubt == Doubt.VOTE) {
                return BranchStatus.ROLLED_BACK;
            }
            String transaction = "transaction " + witness.evidence();
            return BranchStatus.of(
                    server.status(timeline.qualify(witness.evidence())),
                    transaction + " is committed",
                    transaction + " is aborted",
                    branch.gid() + " is not prepared any more, and the server does not know the outcome of "
                            + transaction);
        }

        @Override
        public void requireSameServer() throws SQLException {
            server.requireSameServer();
        }

        @Override
        public void close() throws SQLException {
            server.close();
        }
    }

    /**
     * The transaction id proves something only if the server has not crashed since it was told: ids of lost transactions
     * are given out again. While this connection lives the server has not crashed; for the time before that,
     * {@link Backend#isCrashRuledOut} is the proof. A connection to a pooler outlives a crash, so there that proof is
     * asked for after the answer.
     */
    private final class OfOnePhaseCommit extends OfBranch {

        private final Backend backend = branch.backend();
        private final @Nullable String xid;
        private final boolean crashed;

        OfOnePhaseCommit(PostgresInspection server) throws SQLException {
            super(server, Doubt.ONE_PHASE_COMMIT, Witness.NONE);
            String told = branch.xid();
            this.xid = told != null ? timeline.qualify(told) : backend.currentXid(server.connection());
            this.crashed = told != null && !backend.isShared() && !backend.isCrashRuledOut(server.connection());
        }

        @Override
        public BranchStatus outcome() throws SQLException {
            if (xid == null) {
                return BranchStatus.unknown(
                        "COMMIT was not answered, "
                                + (backend.equals(Backend.UNKNOWN) ? "" : "backend " + backend.pid() + " is gone, ")
                                + "and the outcome can't be looked up without its transaction id;"
                                + " onePhaseWitness(true) (one-phase-witness in Spring Boot) fetches that id before each commit, at the cost of one round trip");
            }
            Testimony status = server.status(xid);
            if (status == Testimony.COMMITTED
                    && (crashed || (backend.isShared() && !backend.isCrashRuledOut(server.connection())))) {
                return BranchStatus.unknown("the server reports transaction " + xid
                        + " as committed, but it may have crashed and reused that id for another transaction");
            }
            return BranchStatus.of(
                    status,
                    "",
                    "the connection was lost; transaction " + xid + " is aborted",
                    "the server does not know transaction " + xid);
        }
    }
}
