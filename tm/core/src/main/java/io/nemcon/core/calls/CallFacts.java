package io.nemcon.core.calls;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Result;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What {@link AdmittedCalls} reads from the ledger. */
public interface CallFacts {

    /** Returns the index of the newest applied entry. */
    long index();

    /** Returns the term of that entry. */
    long term();

    boolean isAlive(SessionId session);

    boolean isUndecided(Gtrid gtrid);

    /** Whether the session was opened after the newest applied entry. */
    boolean isInFuture(SessionId session);

    /** Returns why the session may not work in the transaction; null if it is undecided and the key is right. */
    @Nullable
    Result refusalOfJoin(SessionId session, Gtrid gtrid, long key);

    /** Returns the sessions whose joins are in the log. */
    List<SessionId> loggedJoins(Gtrid gtrid);

    /** Whether the session has said that it serves calls, and has not withdrawn that. True if it is forgotten. */
    boolean mayServeCalls(SessionId session);

    /** Returns the living sessions that serve calls. */
    List<SessionId> services();

    /** Returns the newest entry with which a session ended while it served calls; 0 if there is none. */
    long lastServiceEndIndex();

    /** Returns the hashes of the session's service. Sessions that share one are instances of the same service. */
    List<Integer> serviceHashes(SessionId session);
}
