package io.nemcon.xa.engine;

import io.nemcon.core.protocol.Witness;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import io.nemcon.xa.spi.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Function;

/**
 * Finds out what an unanswered command did to a branch, over other connections and within a time limit, and finishes the
 * branch if it is prepared. No error code is believed. The order is always the same: the branch's own session ends, then
 * the prepared transactions are listed, and only then the commit marker is read. Used by one thread at a time.
 */
public final class InDoubtResolver {

    private final Host host;
    private final Duration timeout;
    private final Inspector inspector;
    private final Function<SQLException, String> message;

    /** @param message turns an error into one line of text */
    public InDoubtResolver(Host host, Duration timeout, Inspector inspector, Function<SQLException, String> message) {
        this.host = host;
        this.timeout = timeout;
        this.inspector = inspector;
        this.message = message;
    }

    /** Returns the status, which is never pending. */
    public BranchStatus resolve(Doubt doubt, Witness witness) {
        inspector.begin(doubt);
        Deadline deadline = new Deadline(timeout, host);
        String trouble;
        do {
            try (Inspection inspection = inspector.open(doubt, witness, Math.max(1, deadline.millisLeft()))) {
                do {
                    inspection.limitAnswers(deadline.millisLeft());
                    BranchStatus status = inspect(inspection, doubt);
                    inspection.requireSameServer();
                    if (!status.isPending()) {
                        return status;
                    }
                } while (deadline.pause());
                trouble = "the branch was still in progress in the database";
            } catch (SQLException e) {
                trouble = message.apply(e);
            }
        } while (deadline.pause());
        return BranchStatus.unknown(doubt.unresolved() + ": " + trouble + "; gave up after "
                + Durations.exact(timeout.toMillis()) + inspector.hint());
    }

    private static BranchStatus inspect(Inspection inspection, Doubt doubt) throws SQLException {
        if (!inspection.endOwner()) {
            return BranchStatus.PENDING;
        }
        boolean prepared = doubt != Doubt.DECISION && inspection.isPrepared();
        return prepared ? inspection.finish(doubt.decision()) : inspection.outcome();
    }
}
