package io.nemcon.protocols.http;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.channel.Channel;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * The connections of a port, with the limits that they share. At a limit the connection that has been silent longest
 * makes room, so silent clients cannot lock others out. Used on the event loop; the counters may be read by any thread.
 */
final class OpenConnections {
    /** The node's log and its other ports need file descriptors too. */
    private static final int SHARE_OF_FILES = 4;

    final AtomicInteger count = new AtomicInteger();
    final AtomicLong requests = new AtomicLong();
    final AtomicLong refusals = new AtomicLong();

    private final Warnings warnings = new Warnings(LoggerFactory.getLogger(ClientPort.class));
    private final String protocol;
    private final int connectionsMax;

    /** This and the next map have the time since which each connection is in that state, the oldest first. */
    private final Map<Channel, Long> receiving = new LinkedHashMap<>();

    private final Map<Channel, Long> idle = new LinkedHashMap<>();
    private long unsentBytes;

    OpenConnections(String protocol, int connectionsMax) {
        this.protocol = protocol;
        this.connectionsMax = connectionsMax;
    }

    static int limitOfThisProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? (int) Math.min(HttpLimits.CONNECTIONS_MAX, unix.getMaxFileDescriptorCount() / SHARE_OF_FILES)
                : HttpLimits.CONNECTIONS_MAX;
    }

    /** Returns false if there is no room, because all other connections wait for responses. */
    boolean admit(Channel channel) {
        channel.closeFuture().addListener(closed -> {
            count.decrementAndGet();
            waiting(channel);
        });
        if (count.incrementAndGet() > connectionsMax) {
            String why = "limit connectionsMax of " + connectionsMax + " reached";
            if (!closeOldest(receiving, why) && !closeOldest(idle, why)) {
                refuse(channel, why);
                return false;
            }
        }
        receiving(channel);
        return true;
    }

    /** Notes that a request has begun to arrive. */
    void receiving(Channel channel) {
        idle.remove(channel);
        receiving.putIfAbsent(channel, System.nanoTime());
        if (receiving.size() > HttpLimits.INCOMPLETE_REQUESTS_MAX) {
            closeOldest(receiving, "limit incompleteRequestsMax of " + HttpLimits.INCOMPLETE_REQUESTS_MAX + " reached");
        }
    }

    /** Notes that the client waits for a response, which its route has to limit. */
    void waiting(Channel channel) {
        receiving.remove(channel);
        idle.remove(channel);
    }

    void idle(Channel channel) {
        if (channel.isOpen()) {
            receiving.remove(channel);
            idle.put(channel, System.nanoTime());
        }
    }

    /** Counts a large response until {@link #sent}. Returns false if there is no room for it. */
    boolean reserve(int bytes) {
        boolean fits = unsentBytes + bytes <= HttpLimits.UNSENT_BYTES_MAX;
        unsentBytes += fits ? bytes : 0;
        return fits;
    }

    void sent(int bytes) {
        unsentBytes -= bytes;
    }

    void closeLateOnes() {
        closeOlderThan(receiving, HttpLimits.REQUEST_TIMEOUT);
        closeOlderThan(idle, HttpLimits.IDLE_TIMEOUT);
    }

    private static void closeOlderThan(Map<Channel, Long> connections, Duration timeout) {
        long nowNanos = System.nanoTime();
        connections.entrySet().stream()
                .takeWhile(since -> nowNanos - since.getValue() > timeout.toNanos())
                .map(Map.Entry::getKey)
                .toList()
                .forEach(Channel::close);
    }

    private boolean closeOldest(Map<Channel, Long> connections, String why) {
        if (connections.isEmpty()) {
            return false;
        }
        Channel oldest = connections.keySet().iterator().next();
        connections.remove(oldest);
        refusals.incrementAndGet();
        warnings.warn("the silent " + protocol + " connection from " + oldest.remoteAddress() + " to "
                + oldest.localAddress() + " is closed to make room: " + why);
        oldest.close();
        return true;
    }

    void refuse(Channel channel, String why) {
        logRefusal(channel, why);
        channel.close();
    }

    void logRefusal(Channel channel, String why) {
        refusals.incrementAndGet();
        warnings.warn("the " + protocol + " client at " + channel.remoteAddress() + " is refused: " + why);
    }
}
