package io.nemcon.protocols.zookeeper;

import io.nemcon.protocols.http.Warnings;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The counters that all connections of a port share, for its limits and its statistics. Thread-safe. */
final class Traffic {

    private static final Logger LOG = LoggerFactory.getLogger(ZooKeeperPort.class);
    private static final int SUBJECTS_PER_HOUR_MAX = 100;

    final PortLimits limits;
    final AtomicInteger connections = new AtomicInteger();
    final AtomicInteger unanswered = new AtomicInteger();
    final AtomicLong requestBytes = new AtomicLong();
    final AtomicLong unsentBytes = new AtomicLong();
    final AtomicLong received = new AtomicLong();
    final AtomicLong sent = new AtomicLong();
    final AtomicLong refusals = new AtomicLong();
    final AtomicLong throttled = new AtomicLong();

    private final Warnings warnings = new Warnings(LOG, "refusals of ZooKeeper clients");

    /** When each subject was last logged. Guarded by this object's monitor. */
    private final Map<String, Long> loggedNanos = new HashMap<>();

    Traffic(PortLimits limits) {
        this.limits = limits;
    }

    /** Logs a warning, unless one on this subject was logged within the last hour. */
    synchronized void warnHourly(String subject, Supplier<String> warning) {
        long nowNanos = System.nanoTime();
        loggedNanos.values().removeIf(atNanos -> nowNanos - atNanos > TimeUnit.HOURS.toNanos(1));
        if (loggedNanos.size() < SUBJECTS_PER_HOUR_MAX && loggedNanos.putIfAbsent(subject, nowNanos) == null) {
            LOG.warn("{}", warning.get());
        }
    }

    /** Whether clients have so much left to read that no further requests should be answered for now. */
    boolean isCongested() {
        boolean congested = unsentBytes.get() > limits.unsentBytesTotalMax() / 2;
        if (congested) {
            warnHourly(
                    "replies",
                    () -> "requests of ZooKeeper's clients have to wait, because unread replies take half of the limit"
                            + " unsentBytesTotalMax of " + limits.unsentBytesTotalMax() + ". If that lasts, "
                            + PortLimits.MORE_HEAP);
        }
        return congested;
    }

    /** Counts a refusal. The protocol has no room for the reason, so it is logged, but not for each one of a flood. */
    void refused(SocketAddress client, String why) {
        refusals.incrementAndGet();
        warnings.warn("the ZooKeeper client at " + client + " is refused or disconnected: " + why);
    }

    /** Always logs it, so that a flood of refusals cannot hide it. */
    void superuserLoggedIn(SocketAddress client) {
        LOG.warn("the ZooKeeper client at {} has logged in as the superuser, and passes every ACL", client);
    }

    static String limit(String name, long value) {
        return "limit " + name + " of " + value + " reached";
    }
}
