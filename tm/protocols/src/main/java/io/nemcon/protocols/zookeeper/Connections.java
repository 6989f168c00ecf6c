package io.nemcon.protocols.zookeeper;

import io.nemcon.server.access.PortRights;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.service.TreeListener;
import io.nemcon.server.tree.service.TreeService;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The connections of a port. It passes the tree's changes on to them, and renews their sessions in batches. */
final class Connections implements TreeListener {

    private final TreeService tree;
    private final Traffic traffic;
    private final Logins logins;
    private final boolean throttles;
    private final Runnable closePort;
    private final SecureRandom random = new SecureRandom();
    private final PortRights rights;
    private final Watches<Connection> watches;
    private final PortCapacity capacity;
    private final CommitDelays delays = new CommitDelays();
    private final Throttle<Connection> throttle = new Throttle<>(PortLimits.THROTTLED_REQUESTS_PER_PROCESSOR_MAX
            * Runtime.getRuntime().availableProcessors());
    private final Map<Long, Connection> byId = new HashMap<>();
    private final Map<Long, Connection> bySession = new HashMap<>();
    private final Set<Connection> toFlush = new LinkedHashSet<>();
    private final Set<Connection> toRenew = new LinkedHashSet<>();

    /** Whether a renewal is under way, or has failed since the last tick. */
    private boolean renewing;

    private boolean renewalFailed;
    private boolean heldBack;
    private volatile int watchCount;

    Connections(
            TreeService tree,
            Traffic traffic,
            Logins logins,
            PortRights rights,
            boolean throttles,
            Runnable closePort) {
        this.rights = rights;
        this.watches = new Watches<>(traffic.limits::watchBytesMax);
        this.capacity = new PortCapacity(tree, traffic);
        this.throttles = throttles;
        this.tree = tree;
        this.traffic = traffic;
        this.logins = logins;
        this.closePort = closePort;
    }

    PortCapacity capacity() {
        return capacity;
    }

    Watches<Connection> watches() {
        return watches;
    }

    Throttle<Connection> throttle() {
        return throttle;
    }

    Traffic traffic() {
        return traffic;
    }

    /** Returns the number of watches as of a moment ago. For any thread. */
    int watchCount() {
        return watchCount;
    }

    /** Returns the connections that have a session. */
    Collection<Connection> attached() {
        return bySession.values();
    }

    ClientRights rightsOf(InetAddress newClient) {
        return new ClientRights(logins, rights, newClient);
    }

    void credentialsChanged() {
        List.copyOf(byId.values()).forEach(Connection::credentialsChanged);
    }

    /** Whether requests have to wait until clients have read more of their replies. The next tick tries them again. */
    boolean holdsBackRequests() {
        boolean congested = traffic.isCongested();
        heldBack |= congested;
        return congested;
    }

    byte[] newPassword() {
        byte[] password = new byte[Handshake.PASSWORD_BYTES];
        random.nextBytes(password);
        return password;
    }

    /** Returns the connection's new id. */
    long register(Connection connection) {
        long id = random.nextLong();
        byId.put(id, connection);
        return id;
    }

    void attached(Connection connection) {
        bySession.put(connection.session(), connection);
    }

    void remove(Connection connection) {
        byId.remove(connection.id(), connection);
        bySession.remove(connection.session(), connection);
        toRenew.remove(connection);
        watches.removeAll(connection);
        throttle.forget(connection);
    }

    void flushSoon(Connection connection) {
        toFlush.add(connection);
    }

    void renewSoon(Connection connection) {
        toRenew.add(connection);
    }

    /** Notifications go out before any reply that shows the change, because clients rely on that order. */
    @Override
    public void applied(@Nullable TreeCommand command, Outcome outcome) {
        if (outcome.code() == Code.OK) {
            closeFormerConnection(command);
        }
        long zxid = tree.tree().zxid();
        for (Outcome.Change change : outcome.changes()) {
            watches.trigger(change).forEach(watching -> watching.notifyOf(change, zxid));
        }
        if (command instanceof TreeCommand.FromClient fromClient) {
            Connection sender = byId.get(fromClient.connection());
            if (sender != null) {
                sender.applied(fromClient, outcome);
            }
        }
    }

    private void closeFormerConnection(@Nullable TreeCommand command) {
        Connection former = null;
        if (command instanceof TreeCommand.AttachSession attach) {
            former = bySession.get(attach.session());
        } else if (command instanceof TreeCommand.ExpireSession expire) {
            former = bySession.get(expire.session());
        }
        if (former != null) {
            former.close();
        }
    }

    @Override
    public void replaced() {
        List.copyOf(byId.values())
                .forEach(connection -> connection.closeBecause("this node had to catch up from a snapshot"));
    }

    @Override
    public boolean isConnected(long connection) {
        return byId.containsKey(connection);
    }

    @Override
    public @Nullable String clientAddress(long session) {
        Connection connection = bySession.get(session);
        return connection == null ? null : connection.address();
    }

    @Override
    public void lost(long connection, String why) {
        Connection lost = byId.get(connection);
        if (lost != null) {
            lost.closeBecause("the leader did not confirm its request (" + why + ")");
        }
    }

    @Override
    public void tick(long nowNanos) {
        renewalFailed = false;
        watchCount = watches.count();
        List.copyOf(byId.values()).forEach(connection -> connection.checkTimeouts(nowNanos));
        capacity.tick(watches.bytes());
        if (heldBack) {
            serveHeldBack();
        }
        if (throttles) {
            tickThrottle();
        }
    }

    private void serveHeldBack() {
        heldBack = false;
        List<Connection> inTurn = new ArrayList<>(byId.values());
        Collections.rotate(inTurn, random.nextInt());
        inTurn.forEach(Connection::closeIfStalled);
        inTurn.forEach(Connection::serve);
    }

    private void probe() {
        long sentNanos = System.nanoTime();
        tree.probe().whenComplete((committed, failure) -> {
            double seconds = (System.nanoTime() - sentNanos) / 1e9;
            tree.execute(failure == null ? () -> delays.probeCommitted(seconds) : delays::probeFailed);
        });
    }

    private void tickThrottle() {
        if (!bySession.isEmpty() && delays.tick(tree.transactionCount(), throttle.isBusy())) {
            probe();
        }
        List<Connection> throttled = throttle.tick(delays.areHigh());
        if (!throttled.isEmpty()) {
            traffic.warnHourly(
                    "throttle",
                    () -> "ZooKeeper's clients are slowed down, because they delay transactions;"
                            + " zookeeper.throttle=false turns that off");
        }
        traffic.throttled.addAndGet(throttled.size());
        throttled.forEach(Connection::serve);
    }

    @Override
    public void flush() {
        toFlush.forEach(Connection::flush);
        toFlush.clear();
        if (!renewing && !renewalFailed && !toRenew.isEmpty()) {
            renew(List.copyOf(toRenew));
        }
    }

    private void renew(List<Connection> batch) {
        renewing = true;
        long sentNanos = System.nanoTime();
        tree.renew(batch.stream().map(Connection::session).toList())
                .whenComplete((expiring, failure) -> tree.execute(() -> {
                    renewing = false;
                    if (expiring == null) {
                        renewalFailed = true;
                        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                        batch.forEach(connection -> connection.notRenewed(String.valueOf(cause.getMessage())));
                    } else {
                        renewed(batch, new HashSet<>(expiring), sentNanos);
                    }
                }));
    }

    private void renewed(List<Connection> batch, Set<Long> expiring, long sentNanos) {
        for (Connection connection : batch) {
            toRenew.remove(connection);
            if (expiring.contains(connection.session())) {
                connection.close();
            } else {
                connection.renewed(sentNanos);
            }
        }
    }

    @Override
    public void stopped() {
        closePort.run();
    }
}
