package io.nemcon.agent;

import io.nemcon.core.id.SessionId;
import io.nemcon.node.host.Host;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The sessions that the leader has recently reported as disconnected, shared by a process's agents. Nobody reports that a
 * session has connected again, so each is forgotten after a short time. Thread-safe.
 */
final class DisconnectedOwners {

    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Host host;
    private final Map<SessionId, Long> reportedNanos = new HashMap<>();

    DisconnectedOwners(Host host) {
        this.host = host;
    }

    synchronized void add(List<SessionId> sessions) {
        forgetOld();
        long nowNanos = host.nanoTime();
        sessions.forEach(session -> reportedNanos.put(session, nowNanos));
    }

    synchronized Set<SessionId> current() {
        forgetOld();
        return Set.copyOf(reportedNanos.keySet());
    }

    private void forgetOld() {
        long nowNanos = host.nanoTime();
        reportedNanos.values().removeIf(sinceNanos -> nowNanos - sinceNanos >= KEPT_NANOS);
    }
}
