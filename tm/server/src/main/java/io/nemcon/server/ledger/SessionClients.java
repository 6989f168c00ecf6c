package io.nemcon.server.ledger;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Limits;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.RiskReport;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.wire.WirePeer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    /** What a client has last announced on one connection. It is kept encoded, which takes the least memory. */
    private static final class Announcement {
        private volatile byte[] bytes = SessionClient.encodeVersion("");
    }

    private record Seen(String host, String credential, Announcement announcement, long atNs) {
        SessionClient client(SessionId session) {
            byte[] bytes = announcement.bytes;
            return new SessionClient(
                    session, host, credential, SessionClient.decodeVersion(bytes), SessionClient.decodeRisks(bytes));
        }
    }

    private final Host host;

    /** The one that was seen last comes last. */
    private final Map<SessionId, Seen> latest = new LinkedHashMap<>();

    SessionClients(Host host) {
        this.host = host;
    }

    /** Remembers the version and the risks that a client has announced. The connection's sessions show them at once. */
    static void announced(WirePeer peer, byte[] request) {
        String version = SessionClient.decodeVersion(request);
        RiskReport risks = SessionClient.decodeRisks(request);
        Announcement announcement =
                Objects.requireNonNullElseGet(peer.attachment(Announcement.class), Announcement::new);
        announcement.bytes =
                risks == null ? SessionClient.encodeVersion(version) : SessionClient.encodeVersion(version, risks);
        peer.attach(Announcement.class, announcement);
    }

    /** Notes that the group has accepted this peer as the session's process. */
    synchronized void seen(SessionId session, WirePeer peer) {
        Seen before = latest.remove(session);
        Announcement announcement = peer.attachment(Announcement.class);
        if (announcement == null) {
            announcement = before == null ? new Announcement() : before.announcement;
        }
        String address = peer.remote();
        int port = address.lastIndexOf(':');
        String from = port < 0 ? address : address.substring(0, port);
        long nowNs = host.nanoTime();
        latest.put(session, new Seen(from, peer.credential().name(), announcement, nowNs));
        Iterator<Seen> oldest = latest.values().iterator();
        while (nowNs - oldest.next().atNs > KEPT_NS || latest.size() > CLIENTS_MAX) {
            oldest.remove();
        }
    }

    /** Returns the processes of those of these sessions that are known. */
    synchronized List<SessionClient> of(List<SessionId> sessions) {
        return sessions.stream()
                .flatMap(session -> Stream.ofNullable(latest.get(session)).map(seen -> seen.client(session)))
                .toList();
    }
}
