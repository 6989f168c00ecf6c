package io.nemcon.server.raft.rpc;

import com.google.protobuf.Message;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.nio.BufferUnderflowException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connections to the peers. A peer can be called once its connection is up and the peer has answered a {@link
 * Greeting}. Thread-safe. Nothing blocks, except for greetings, which run on a thread of their own.
 */
final class GreetedPeers {

    private static final Logger LOG = LoggerFactory.getLogger(GreetedPeers.class);
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration AGAIN = Duration.ofMillis(50);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final Duration AGAIN_IF_REFUSED = Duration.ofSeconds(1);

    /** A greeting is repeated until both nodes know their group, so that the two ids are compared. */
    private static final Duration AGAIN_IF_NOT_FOUNDED = Duration.ofMillis(100);

    private final String group;
    private final PeerLinks links;
    private final LifeBook incarnations;
    private final GroupIdentity identity;
    private final ScheduledExecutorService greeter;
    private final Map<WireEndpoint, Line> lines = new ConcurrentHashMap<>();
    private final List<Consumer<WireEndpoint>> readyListeners = new CopyOnWriteArrayList<>();
    private final Set<String> older = ConcurrentHashMap.newKeySet();

    /** Uses the greeter, one thread that may block on the book of lives. The caller closes it. */
    GreetedPeers(
            String group,
            PeerLinks links,
            LifeBook incarnations,
            GroupIdentity identity,
            ScheduledExecutorService greeter) {
        this.group = group;
        this.links = links;
        this.incarnations = incarnations;
        this.identity = identity;
        this.greeter = greeter;
    }

    /** Begins to connect to a peer, if that was not done before. */
    void open(WireEndpoint peer) {
        Line line = lines.get(peer);
        if (line != null) {
            line.askedNanos = System.nanoTime();
            return;
        }
        lines.computeIfAbsent(peer, first -> {
            Line made = new Line(first);
            made.open();
            return made;
        });
    }

    /**
     * Closes the connections to all other peers that were not used lately. A node that left the group may be gone for
     * good; one that joins it is asked all the time. {@link #open} connects again.
     */
    void keep(Collection<WireEndpoint> peers) {
        for (WireEndpoint peer : lines.keySet()) {
            lines.computeIfPresent(peer, (same, line) -> {
                if (peers.contains(peer) || System.nanoTime() - line.askedNanos < IDLE.toNanos()) {
                    return line;
                }
                links.close(peer);
                return null;
            });
        }
    }

    boolean isReady(WireEndpoint peer) {
        Line line = lines.get(peer);
        return line != null && line.incarnation != 0 && links.isUp(peer);
    }

    Optional<PeerReport.PeerFault> faultOf(WireEndpoint peer) {
        Line line = lines.get(peer);
        if (line == null || isReady(peer)) {
            return Optional.empty();
        }
        long forMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - line.unusableSinceNanos);
        return Optional.of(new PeerReport.PeerFault(peer.toString(), line.fault, forMs));
    }

    /** Returns the latest version of the ledger that the peer knows; 0 if it is not ready. */
    int ledgerVersion(WireEndpoint peer) {
        Line line = lines.get(peer);
        return line != null && isReady(peer) ? line.ledgerVersion : 0;
    }

    /** Whether the peer's last answer to a greeting has shown that its release is too old for this node. */
    boolean isOlder(String address) {
        return older.contains(address);
    }

    /** Adds a listener that is called, on the greeter's thread, with each peer that becomes ready from now on. */
    void onReady(Consumer<WireEndpoint> listener) {
        readyListeners.add(listener);
    }

    CompletableFuture<byte[]> call(WireEndpoint peer, RaftMethod method, Message request, Duration deadline) {
        return call(peer, method.number(), incarnation -> RaftFrames.request(incarnation, request), deadline);
    }

    /** @param request makes the request for the peer of this incarnation */
    CompletableFuture<byte[]> call(WireEndpoint peer, int method, LongFunction<byte[]> request, Duration deadline) {
        Line line = lines.get(peer);
        long incarnation = line == null ? 0 : line.incarnation;
        if (line != null) {
            line.askedNanos = System.nanoTime();
        }
        if (incarnation == 0) {
            return CompletableFuture.failedFuture(
                    new WireException(WireStatus.UNAVAILABLE, "no connection to " + peer));
        }
        return links.call(peer, method, request.apply(incarnation), deadline);
    }

    /**
     * The connection to one peer. Its state is reported on an event loop; everything else happens on the greeter's
     * thread.
     */
    private final class Line {

        private final WireEndpoint peer;
        private volatile long askedNanos = System.nanoTime();
        private volatile long unusableSinceNanos = askedNanos;
        private volatile PeerReport.Kind fault = PeerReport.Kind.UNREACHABLE;
        private boolean complained;
        /** The peer's life; 0 until it has answered a greeting. */
        private volatile long incarnation;
        /** From the answer to the last greeting. */
        private volatile int ledgerVersion;
        /**
         * Counts how often the connection went up or down, so that the answer to an earlier greeting is not taken for a
         * new one.
         */
        private volatile int times;

        private Line(WireEndpoint peer) {
            this.peer = peer;
        }

        private void open() {
            try {
                links.open(peer, this::onState);
            } catch (WireException e) {
                LOG.error("no connection to {} can be opened", peer, e);
            }
        }

        @SuppressWarnings("NonAtomicOperationOnVolatileField") // written by the connection's event loop alone
        private void onState(boolean up) {
            becomeUnusable(PeerReport.Kind.UNREACHABLE);
            times++;
            if (up) {
                int now = times;
                later(Duration.ZERO, () -> greet(now));
            }
        }

        private void becomeUnusable(PeerReport.Kind why) {
            if (incarnation != 0) {
                unusableSinceNanos = System.nanoTime();
            }
            fault = why;
            incarnation = 0;
        }

        private void greet(int time) {
            if (time != times) {
                return;
            }
            byte[] greeting = new Greeting(incarnations.expected(peer), group).toBytes();
            links.call(peer, RaftMethod.GREETING, greeting, GREETING_TIMEOUT)
                    .whenComplete((answer, failure) -> later(Duration.ZERO, () -> onAnswer(time, answer, failure)));
        }

        private void onAnswer(int time, byte @Nullable [] answer, @Nullable Throwable failure) {
            if (time != times) {
                return;
            }
            if (answer == null) {
                complain(failure instanceof WireException e && e.status() == WireStatus.REFUSED, failure);
                later(AGAIN, () -> greet(time));
                return;
            }
            try {
                meet(time, Greeting.Answer.of(answer));
            } catch (BufferUnderflowException e) {
                complain(true, e);
                later(AGAIN_IF_REFUSED, () -> greet(time));
            }
        }

        private void meet(int time, Greeting.Answer said) {
            identity.peerAnswered(peer, said.founding());
            if (said.ledgerVersion() < LedgerVersions.OLDEST_PEER) {
                refuseOlder(time);
                return;
            }
            older.remove(peer.toString());
            long ours = identity.groupId();
            if (ours != 0 && said.groupId() != 0 && ours != said.groupId()) {
                refuse(
                        time,
                        PeerReport.Kind.OTHER_GROUP,
                        "belongs to group " + new GroupId(said.groupId()) + ", but this node belongs to group "
                                + new GroupId(ours) + ", so the two do not work together");
                return;
            }
            if (!incarnations.learn(peer, said.incarnation())) {
                refuse(
                        time,
                        PeerReport.Kind.OTHER_FOLDER,
                        "now has a different data folder, so it may have lost log"
                                + " entries and votes: its vote does not count until 'nemcon member replace " + peer
                                + "' is run");
                return;
            }
            boolean wasReady = incarnation != 0;
            complained = false;
            ledgerVersion = said.ledgerVersion();
            incarnation = said.incarnation();
            if (time != times) {
                incarnation = 0;
                return;
            }
            if (said.founding() != null && (ours == 0 || said.groupId() == 0)) {
                later(AGAIN_IF_NOT_FOUNDED, () -> greet(time));
            }
            if (!wasReady) {
                readyListeners.forEach(listener -> listener.accept(peer));
            }
        }

        private void refuseOlder(int time) {
            if (older.add(peer.toString())) {
                LOG.error(LedgerVersions.refusalOfOlder("node " + peer));
            }
            later(AGAIN_IF_REFUSED, () -> greet(time));
        }

        private void refuse(int time, PeerReport.Kind kind, String why) {
            if (fault != kind || incarnation != 0) {
                LOG.error("{} {}", peer, why);
            }
            becomeUnusable(kind);
            later(AGAIN_IF_REFUSED, () -> greet(time));
        }

        private void complain(boolean serious, @Nullable Throwable failure) {
            if (!serious || complained) {
                LOG.debug("the Raft handshake with {} for group {} failed", peer, group, failure);
                return;
            }
            complained = true;
            LOG.error(
                    "{} refuses the Raft handshake of this node: {}",
                    peer,
                    failure == null ? "" : failure.getMessage());
        }

        private void later(Duration delay, Runnable action) {
            try {
                greeter.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException e) {
                LOG.trace("the node is closing, so the handshake with {} is not retried", peer, e);
            }
        }
    }
}
