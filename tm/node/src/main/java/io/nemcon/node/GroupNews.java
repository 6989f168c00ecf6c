package io.nemcon.node;

import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Outcome;
import java.util.List;

/**
 * Receives what a group tells a process without being asked. Messages may be lost, so the process also checks by
 * itself. Implementations must not block.
 */
public interface GroupNews {

    /** The leader wants a report of this process's waits at once, or has chosen the victim of a deadlock. */
    default void waitsWanted(WaitNotice notice) {}

    /** There may be work for the agent of these resources: a session ended, or this agent became the active one. */
    default void agentWanted(List<ResourceName> resources) {}

    /** The connections of these sessions to the leader have closed, so agents may begin to recover their branches. */
    default void ownersDisconnected(List<SessionId> sessions) {}

    /**
     * These transactions of this process have been pending for long. It decides ABORT for those that it doesn't know.
     */
    default void ownerAsked(List<Gtrid> gtrids) {}

    /** The session has ended by an entry of the log. */
    default void sessionEnded(SessionId session) {}

    /** The leader wants this session's votes on transactions that it has joined. Repeated until it has them. */
    default void votesWanted(SessionId session, List<Gtrid> gtrids) {}

    /** A transaction that a session of this process has joined is COMMITTED or ABORTED. */
    default void joinedDecided(Gtrid gtrid, Outcome outcome) {}

    /** The leader with this epoch wants to know which calls were admitted for the session. Repeated until it knows. */
    default void callsWanted(SessionId session, long epoch) {}

    /** Another instance of this session's service has got a call of the transaction, and waits for a release. */
    default void instanceWanted(SessionId session, Gtrid gtrid) {}

    /** Locks wait for this process's reports of finished branches. */
    default void finishedWanted() {}

    /** A claim of one of this process's sessions on a lock has changed, see {@link LockNews.Kind}. */
    default void lockNews(LockNews event) {}

    /**
     * Requests now reach another leader, or the same one over a new connection, or the leader has stepped down. The leader
     * knows which session this connection belongs to only after a heartbeat over it.
     */
    default void leaderFound() {}
}
