package io.nemcon.client.session;

import io.nemcon.core.protocol.SessionKind;
import java.time.Duration;

/**
 * Configuration of a process's session. Immutable.
 *
 * @param kind an application or a standalone agent
 * @param name name of the process in listings
 * @param ttl how long the group keeps the session of a silent process
 * @param requestTimeout how long a caller waits for a session to be opened
 * @param transactionsMax limit of open transactions of one session
 * @param finishedMax limit of finished branches that wait to be reported. Beyond it reports are dropped, and agents
 *     find out
 */
public record SessionConfig(
        SessionKind kind, String name, Duration ttl, Duration requestTimeout, int transactionsMax, int finishedMax) {

    public static final int FINISHED_MAX = 200_000;

    /** Interval of heartbeats: five in a TTL, so that four may be lost. */
    long heartbeatMillis() {
        return Math.max(1, ttl.toMillis() / 5);
    }
}
