package io.nemcon.xa.conformance;

import io.nemcon.core.id.Gtrid;
import org.opentest4j.TestAbortedException;

/** An H2 server in undo mode: its functions are what goes over the wire. */
final class H2InUndoMode extends InUndoMode {

    H2InUndoMode() {
        super(new H2Conformance());
    }

    @Override
    public boolean decides() {
        return false;
    }

    @Override
    public String stuckDecision(Gtrid gtrid) {
        throw new TestAbortedException("H2 does not tell who holds a row");
    }

    @Override
    public String wireText(StruckCommand moment) {
        return switch (moment) {
            case PREPARE, COMMIT_ONE_PHASE -> "NEMCON.VOTE";
            case COMMIT_PREPARED -> "NEMCON.SETTLE";
            case ROLLBACK_PREPARED -> "NEMCON.UNDO";
            case ROLLBACK -> ""; // it was parsed when the connection was opened
        };
    }
}
