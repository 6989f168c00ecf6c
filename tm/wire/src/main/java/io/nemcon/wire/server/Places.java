package io.nemcon.wire.server;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the connections of one server. Only clients that have completed their handshake count for
 * {@code connectionsMax}, so that strangers that connect and say nothing keep nobody out. Handshakes have a limit of
 * their own, at which the oldest gives way to the next, because a handshake takes only a moment. Thread-safe.
 */
final class Places {

    /** Smallest limit of handshakes at a time. Otherwise it is a quarter of {@code connectionsMax}. */
    static final int HANDSHAKES_LEAST = 64;

    private static final int HANDSHAKES_SHARE = 4;

    /** Connections beyond {@code connectionsMax}, so that applications cannot keep nodes and operators out. */
    static final int RESERVED = 64;

    private final int connectionsMax;
    private final int handshakesMax;
    private final Set<ServerHandshake> handshakes = new LinkedHashSet<>();
    private int connections;

    Places(int connectionsMax) {
        this.connectionsMax = connectionsMax;
        this.handshakesMax = Math.max(HANDSHAKES_LEAST, connectionsMax / HANDSHAKES_SHARE);
    }

    void begun(ServerHandshake handshake) {
        ServerHandshake oldest = null;
        synchronized (this) {
            handshakes.add(handshake);
            if (handshakes.size() > handshakesMax) {
                Iterator<ServerHandshake> inOrder = handshakes.iterator();
                oldest = inOrder.next();
                inOrder.remove();
            }
        }
        if (oldest != null) {
            oldest.giveWay("was disconnected to make room for a newer connection: limit handshakesMax of "
                    + handshakesMax + " reached");
        }
    }

    synchronized void ended(ServerHandshake handshake) {
        handshakes.remove(handshake);
    }

    /** Takes a place for a connection. Returns empty, or the limit's name if there is none. */
    synchronized String take(boolean mayUseReserve) {
        if (connections - (mayUseReserve ? RESERVED : 0) >= connectionsMax) {
            return "can't be accepted: limit connectionsMax of " + connectionsMax + " reached";
        }
        connections++;
        return "";
    }

    synchronized void leave() {
        connections--;
    }

    synchronized int taken() {
        return connections;
    }
}
