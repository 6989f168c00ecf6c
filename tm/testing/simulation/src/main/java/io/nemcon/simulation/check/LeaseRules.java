package io.nemcon.simulation.check;

import io.nemcon.core.id.SessionId;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the expiries of sessions in the log (P9) against the heartbeats that leaders acknowledged, and the times since
 * which they lead.
 */
final class LeaseRules {

    /**
     * Share of the nominal time, in per cent, that has to pass before an expiry: a leader's clock may run fast, and a
     * little more than that is allowed.
     */
    private static final int CLOCK_PERCENT = 94;

    private static final long MILLI = 1_000_000;

    /** A heartbeat that a leader acknowledged. */
    private record Renewal(Object connection, long receivedNs) {}

    private final long graceNs;

    /** By leader and session. */
    private final Map<String, Map<SessionId, Renewal>> renewals = new HashMap<>();

    private final Map<Object, Long> closedNs = new HashMap<>();
    private final Map<Long, String> leaderOfTerm = new HashMap<>();
    private final Map<Long, Long> ledSinceNs = new HashMap<>();
    private String elected = "";
    private long electedNs;

    LeaseRules(long graceNs) {
        this.graceNs = graceNs;
    }

    /** Called when a node becomes leader, whatever it and the others know. */
    void elected(String node, long nowNs) {
        elected = node;
        electedNs = nowNs;
    }

    /** Called when a node was told that it leads. */
    void leads(String node, long term, long nowNs) {
        leaderOfTerm.put(term, node);
        ledSinceNs.put(term, nowNs);
    }

    void closed(Object connection, long nowNs) {
        closedNs.put(connection, nowNs);
    }

    /** Records a heartbeat. The newest one of a session counts, and the connection on which it came. */
    void heard(String server, Object connection, long receivedNs, SessionId session) {
        renewals.computeIfAbsent(server, of -> new HashMap<>())
                .merge(
                        session,
                        new Renewal(connection, receivedNs),
                        (old, now) -> now.receivedNs() > old.receivedNs() ? now : old);
    }

    /**
     * Records the answer to a request that opens a session. It counts as a heartbeat, unless the lease may be over by
     * now: a repeated request is answered even if the expiry has been proposed. That is safe, because the client counts
     * its lease from its first attempt.
     */
    void opened(String server, Object connection, long receivedNs, LoggedDecisions.Session session, long nowNs) {
        if (nowNs - lastHeardNs(session) < session.opened.ttlMs() * MILLI * CLOCK_PERCENT / 100) {
            heard(server, connection, receivedNs, session.id);
        }
    }

    /** Describes what is wrong with an acknowledged heartbeat; empty if nothing is. */
    String wrongAcknowledgement(String server, long receivedNs, SessionId session) {
        if (elected.equals(server) || electedNs >= receivedNs) {
            return "";
        }
        long lateMs = (receivedNs - electedNs) / MILLI;
        return server + " acknowledges a heartbeat of " + session + ", " + elected + " leads for " + lateMs + " ms";
    }

    /** Describes what is wrong with an expiry; empty if nothing is. */
    String wrongExpiry(LoggedDecisions.Session session, long term, long nowNs) {
        String leader = leaderOfTerm.getOrDefault(term, "");
        long sinceNs = silentSinceNs(session, term);
        Renewal renewal = renewals.getOrDefault(leader, Map.of()).get(session.id);
        boolean graceOver = false;
        if (renewal != null) {
            Long closed = closedNs.get(renewal.connection());
            graceOver = closed != null && nowNs - closed >= graceNs * CLOCK_PERCENT / 100;
        }
        long ttlMs = session.opened.ttlMs();
        if (graceOver || nowNs - sinceNs >= ttlMs * MILLI * CLOCK_PERCENT / 100) {
            return "";
        }
        String who = session.id + " of " + session.opened.name();
        String when = (nowNs - sinceNs) / MILLI + " of its " + ttlMs + " ms";
        return who + " expires " + when + " at " + leader + ", counted from its last heartbeat or the next election";
    }

    /**
     * Returns when the session's time to live began for the leader of this term: at the last heartbeat that any leader
     * acknowledged, or at the first election after it if there was one.
     */
    private long silentSinceNs(LoggedDecisions.Session session, long term) {
        long heardNs = lastHeardNs(session);
        long sinceNs = Math.max(heardNs, ledSinceNs.getOrDefault(term, 0L));
        for (long ledNs : ledSinceNs.values()) {
            sinceNs = ledNs >= heardNs ? Math.min(sinceNs, ledNs) : sinceNs;
        }
        return sinceNs;
    }

    private long lastHeardNs(LoggedDecisions.Session session) {
        long heardNs = session.openedNs;
        for (Map<SessionId, Renewal> ofLeader : renewals.values()) {
            Renewal renewal = ofLeader.get(session.id);
            heardNs = renewal == null ? heardNs : Math.max(heardNs, renewal.receivedNs());
        }
        return heardNs;
    }
}
