package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;

/** Called for events in the log, when they happen. */
interface DecisionListener {
    void decided(Gtrid gtrid, LoggedDecisions.Decided decided);

    void expired(LoggedDecisions.Session session, long term);

    /** A session was opened while this many others were alive. */
    void opened(SessionId session, long othersAlive);

    /** An operator has decided COMMIT for a transaction that the group had forgotten. */
    void guessed(Gtrid gtrid);

    /** A branch was reported undone whose changes others could see before its transaction was aborted. */
    void reportedUndone(BranchId branch);

    /** An owner has requested the commit of a transaction that its own watermark had aborted. */
    void abortedByWatermark(Gtrid gtrid);
}
