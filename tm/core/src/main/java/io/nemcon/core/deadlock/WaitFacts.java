package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.List;

/** What the search for deadlocks reads from the ledger. */
public interface WaitFacts {

    /** @param lock the name of the lock that is waited for */
    record LockBlocker(String lock, LockHolder holder) {}

    /** Returns the session that began the transaction, and those that have joined it. */
    List<SessionId> sessionsOf(Gtrid gtrid);

    /** Returns the name of a session's process; empty if it is not known. */
    String nameOf(SessionId session);

    /** Returns who keeps a request for locks from being granted; empty if it does not wait. */
    List<LockBlocker> blockersOf(LockHolder.Claim claim);
}
