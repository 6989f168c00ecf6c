package io.nemcon.server.ledger;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Limits;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.wire.WirePeer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The processes that have lately opened or renewed sessions at this node. They are kept in memory only, because a new
 * leader learns them from the next heartbeats. Thread-safe.
 */
final class SessionClients {

    /** Beyond it, the session that was not renewed for the longest time is forgotten. */
    static final int CLIENTS_MAX = 20_000;

    private static final long KEPT_NS = TimeUnit.MILLISECONDS.toNanos(Limits.SESSION_TTL_MS_MAX);

    private record Version(String text) {}

    private record Seen(SessionClient client, long atNs) {}

    private final Host host;

    /** The one that was seen last comes last. */
    private final Map<SessionId, Seen> latest = new LinkedHashMap<>();

    SessionClients(Host host) {
        this.host = host;
    }

    /** Remembers the version that a client has announced, for as long as its connection is open. */
    static void announced(WirePeer peer, String version) {
        peer.attach(Version.class, new Version(version));
    }

    /** Notes that the group has accepted this peer as the session's process. */
    synchronized void seen(SessionId session, WirePeer peer) {
        Seen before = latest.remove(session);
        Version announced = peer.attachment(Version.class);
        String known = before == null ? "" : before.client.version();
        String address = peer.remote();
        int port = address.lastIndexOf(':');
        SessionClient client = new SessionClient(
                session,
                port < 0 ? address : address.substring(0, port),
                peer.credential().name(),
                announced == null ? known : announced.text);
        long nowNs = host.nanoTime();
        latest.put(session, new Seen(client, nowNs));
        Iterator<Seen> oldest = latest.values().iterator();
        while (nowNs - oldest.next().atNs > KEPT_NS || latest.size() > CLIENTS_MAX) {
            oldest.remove();
        }
    }

    /** Returns the processes of those of these sessions that are known. */
    synchronized List<SessionClient> of(List<SessionId> sessions) {
        return sessions.stream()
                .flatMap(session -> Stream.ofNullable(latest.get(session)))
                .map(Seen::client)
                .toList();
    }
}
