package io.nemcon.core.lease;

import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The leases of all sessions, kept by the leader. Times are nanoseconds of one monotonic clock, passed in by the
 * caller. Not thread-safe.
 *
 * <p>Life of a lease at the leader:
 *
 * <pre>
 * (none)    -opened->                HELD, a full ttl from then
 * (none)    -lead->                  HELD, a ttl from then, less the silence that earlier leaders have noted
 * HELD      -the leader paused->     HELD, longer by the pause
 * HELD      -renew->                 HELD, a ttl from the receipt of the heartbeat, the grace over if there was one
 * HELD      -disconnected->          HELD, at most the grace from then
 * HELD      -due->                   EXPIRING: its end is proposed, no renewal is acknowledged any more
 * EXPIRING  -notProposed->           HELD, due at once again
 * any       -ended, follow->         (none)
 * </pre>
 *
 * <p>A client counts its lease from the moment it sent the acknowledged heartbeat, which is never later than the
 * receipt that counts here. So a session that is not disconnected ends at its client first.
 *
 * <p>The grace is much shorter than the ttl, because the kernel closes the connections of a killed process at once,
 * while a paused process keeps its own. So a crash is noticed soon, and a long garbage collection costs nothing. The
 * price: a process that is cut off from all nodes for longer than the grace loses its session.
 */
public final class LeaseKeeper {

    /** How often a client sends heartbeats. */
    private static final int HEARTBEATS_PER_TTL = 5;

    private static final class Lease {
        final long ttlNs;
        long deadlineNs;
        long disconnectedNs;
        boolean disconnected;
        boolean expiring;

        Lease(long ttlNs, long deadlineNs) {
            this.ttlNs = ttlNs;
            this.deadlineNs = deadlineNs;
        }

        /** Moves the deadline, never back: heartbeats may be confirmed out of order. */
        void extend(long toNs) {
            if (toNs - deadlineNs > 0) {
                deadlineNs = toNs;
            }
        }
    }

    private final long graceNs;
    private final Map<SessionId, Lease> leases = new LinkedHashMap<>();

    /** @param graceNs how long a session lives on after its connection died */
    public LeaseKeeper(long graceNs) {
        this.graceNs = graceNs;
    }

    /** Grants a full ttl from now to a session that was opened. */
    public void grant(SessionId session, long ttlNs, long nowNs) {
        leases.putIfAbsent(session, new Lease(ttlNs, nowNs + ttlNs));
    }

    /**
     * Grants a lease to a session that a new leader found in the ledger, shortened by the silence that earlier leaders
     * have noted. The client needs time to find the new leader, so it gets at least two heartbeat intervals, until the
     * silence adds up to twice the ttl.
     *
     * @param silentNs a time before now within which no leader received a heartbeat that it acknowledged
     */
    public void inherit(SessionId session, long ttlNs, long silentNs, long nowNs) {
        long toFindLeaderNs = Math.min(2 * (ttlNs / HEARTBEATS_PER_TTL), 2 * ttlNs - silentNs);
        long leftNs = Math.max(ttlNs - silentNs, toFindLeaderNs);
        grant(session, ttlNs, nowNs + leftNs - ttlNs);
    }

    /**
     * Prolongs every lease by a pause of the leader, in which heartbeats could not be read. The time before the pause
     * still counts, so repeated pauses keep no session alive.
     */
    public void resumedAfterPause(long pausedNs, long nowNs) {
        for (Lease lease : leases.values()) {
            if (!lease.expiring) {
                lease.extend(nowNs + Math.min(lease.deadlineNs - nowNs + pausedNs, lease.ttlNs));
            }
        }
    }

    /** Forgets all leases: this node does not lead any more. */
    public void follow() {
        leases.clear();
    }

    public void ended(SessionId session) {
        leases.remove(session);
    }

    /**
     * Renews the lease for a heartbeat, once leadership is confirmed at a time after its receipt. Returns false if the
     * heartbeat must not be acknowledged: there is no such session, or its end is proposed.
     *
     * @param open whether the connection that it came by is still there. One that came before a connection died and by
     *     another that lives is a sign of life: the death may be noticed long after the process had made the new one
     */
    public boolean renew(SessionId session, long receivedNs, boolean open) {
        Lease lease = leases.get(session);
        if (lease == null || lease.expiring) {
            return false;
        }
        if (lease.disconnected && !open && receivedNs - lease.disconnectedNs <= 0) {
            // sent on the connection that has died since: it counts, but not for longer than the grace
            lease.extend(Math.min(receivedNs + lease.ttlNs - lease.disconnectedNs, graceNs) + lease.disconnectedNs);
            return true;
        }
        lease.disconnected = false;
        lease.extend(receivedNs + lease.ttlNs);
        return true;
    }

    /** Shortens the lease to the grace: the session's connection died, and the process may be gone. */
    public void disconnected(SessionId session, long nowNs) {
        Lease lease = leases.get(session);
        if (lease != null && !lease.disconnected) {
            lease.disconnected = true;
            lease.disconnectedNs = nowNs;
            if (lease.deadlineNs - (nowNs + graceNs) > 0) {
                lease.deadlineNs = nowNs + graceNs;
            }
        }
    }

    /** Whether the session is within its grace period: its connection has died, and it has not renewed its lease since. */
    public boolean isDisconnected(SessionId session) {
        Lease lease = leases.get(session);
        return lease != null && lease.disconnected && !lease.expiring;
    }

    /** Returns the sessions whose lease is over, each once: their end has to be proposed. */
    public List<SessionId> due(long nowNs) {
        List<SessionId> due = new ArrayList<>();
        leases.forEach((session, lease) -> {
            if (!lease.expiring && nowNs - lease.deadlineNs >= 0) {
                lease.expiring = true;
                due.add(session);
            }
        });
        return due;
    }

    /** Takes a session back whose end was certainly not written into any log, so that it is due again. */
    public void notProposed(SessionId session) {
        Lease lease = leases.get(session);
        if (lease != null) {
            lease.expiring = false;
        }
    }

    public int size() {
        return leases.size();
    }

    /** Returns the nanoseconds left, negative when over; null if there is no such lease. */
    public @Nullable Long leftNs(SessionId session, long nowNs) {
        Lease lease = leases.get(session);
        return lease == null ? null : lease.deadlineNs - nowNs;
    }
}
