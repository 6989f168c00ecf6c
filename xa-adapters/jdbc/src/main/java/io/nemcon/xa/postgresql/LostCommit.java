package io.nemcon.xa.postgresql;

import io.nemcon.client.branch.OnePhaseEnd;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, over one connection, how a one-phase commit ended that was not answered. The transaction id proves
 * something only if the server has not crashed since it was told: ids of lost transactions are given out again. While
 * this connection lives the server has not crashed; for the time before that, {@link Backend#isCrashRuledOut} is
 * the proof. A connection to a pooler outlives a crash, so there that proof is asked for after the answer.
 */
final class LostCommit {

    private final PostgresInspection inspection;
    private final Backend backend;
    private final @Nullable String xid;
    private final boolean crashed;

    LostCommit(PostgresInspection inspection, Backend backend, @Nullable String toldXid) throws SQLException {
        this.inspection = inspection;
        this.backend = backend;
        this.xid = toldXid != null ? toldXid : backend.currentXid(inspection.connection());
        this.crashed = toldXid != null && !backend.isShared() && !backend.isCrashRuledOut(inspection.connection());
    }

    /** Returns how the commit ended; null if the backend has not quite ended yet. */
    @Nullable
    OnePhaseEnd settle() throws SQLException {
        if (!inspection.end(backend)) {
            return null;
        }
        if (xid == null) {
            return OnePhaseEnd.unknown("COMMIT was not answered, backend " + backend.pid() + " is gone, and its"
                    + " transaction id was not known before; onePhaseWitness(true) asks for it, at one round trip");
        }
        return switch (inspection.status(xid)) {
            case COMMITTED ->
                crashed || (backend.isShared() && !backend.isCrashRuledOut(inspection.connection()))
                        ? OnePhaseEnd.unknown("the server may have crashed, so its answer about transaction " + xid
                                + " may be about another one")
                        : OnePhaseEnd.COMMITTED;
            case ROLLED_BACK -> OnePhaseEnd.rolledBack("the connection was lost; transaction " + xid + " is aborted");
            case IN_PROGRESS -> null;
            case UNKNOWN -> OnePhaseEnd.unknown("the server does not know transaction " + xid);
        };
    }
}
