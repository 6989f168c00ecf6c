package io.nemcon.server.raft;

import io.nemcon.server.raft.rpc.PeerLinks;
import io.nemcon.server.raft.rpc.WirePeerLinks;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The real wire on loopback, and what may happen to it. */
final class Network implements AutoCloseable {

    private final Set<WireEndpoint> cutOff = ConcurrentHashMap.newKeySet();
    private final Map<WireEndpoint, WireServer> servers = new ConcurrentHashMap<>();
    private final Map<WireEndpoint, WireClient> clients = new ConcurrentHashMap<>();
    private final Map<WireEndpoint, Links> links = new ConcurrentHashMap<>();
    private final Map<List<WireEndpoint>, Set<Thread>> receivers = new ConcurrentHashMap<>();
    private final Map<WireEndpoint, AtomicLong> sent = new ConcurrentHashMap<>();

    /** Returns the count of bytes in the requests that were handed to the wire for this node. */
    AtomicLong bytesSentTo(WireEndpoint node) {
        return sent.computeIfAbsent(node, first -> new AtomicLong());
    }

    /** Returns the threads on which the peer's answers have arrived at the caller. */
    Set<Thread> receivers(WireEndpoint caller, WireEndpoint peer) {
        return receivers.computeIfAbsent(List.of(caller, peer), first -> ConcurrentHashMap.newKeySet());
    }

    PeerLinks linksOf(WireEndpoint self) {
        WireClient client = WirePeerLinks.newClient(self.toString(), WireSecurity.none());
        clients.put(self, client);
        Links made = new Links(self, new WirePeerLinks(client));
        links.put(self, made);
        return made;
    }

    /** Whether one has a line to the other. */
    boolean isLinked(WireEndpoint one, WireEndpoint other) {
        return links.get(one).isUp(other);
    }

    /** Offers the service at the endpoint. */
    void listen(WireEndpoint self, WireService service) {
        WireServer server = new WireServer(
                new WireServerConfig(
                        self.toString(), self.host(), self.port(), "", WireSecurity.none(), WireLimits.defaults()),
                List.of(service));
        servers.put(self, server);
        server.start();
    }

    /** As if the node's process had ended. */
    void gone(WireEndpoint self) {
        if (servers.containsKey(self)) {
            servers.remove(self).close();
        }
        if (clients.containsKey(self)) {
            clients.remove(self).close();
        }
    }

    /** Nothing gets to or from the node any more, and nobody is told. */
    void cutOff(WireEndpoint node) {
        cutOff.add(node);
    }

    void heal() {
        cutOff.clear();
    }

    @Override
    public void close() {
        Set.copyOf(servers.keySet()).forEach(this::gone);
    }

    private final class Links implements PeerLinks {

        private final WireEndpoint self;
        private final PeerLinks real;

        private Links(WireEndpoint self, PeerLinks real) {
            this.self = self;
            this.real = real;
        }

        private boolean reaches(WireEndpoint peer) {
            return !cutOff.contains(self) && !cutOff.contains(peer);
        }

        @Override
        public void open(WireEndpoint peer, Consumer<Boolean> states) {
            real.open(peer, states);
        }

        @Override
        public boolean isUp(WireEndpoint peer) {
            return real.isUp(peer);
        }

        @Override
        public CompletableFuture<byte[]> call(WireEndpoint peer, int method, byte[] payload, Duration deadline) {
            Thread caller = Thread.currentThread();
            CompletableFuture<byte[]> outcome = new CompletableFuture<>();
            if (reaches(peer)) {
                bytesSentTo(peer).addAndGet(payload.length);
                real.call(peer, method, payload, deadline).whenComplete((answer, failure) -> {
                    if (answer != null && Thread.currentThread() != caller) {
                        receivers(self, peer).add(Thread.currentThread());
                    }
                    if (!reaches(peer)) {
                        return;
                    }
                    if (failure == null) {
                        outcome.complete(answer);
                    } else {
                        outcome.completeExceptionally(failure);
                    }
                });
            }
            CompletableFuture.delayedExecutor(deadline.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> outcome.completeExceptionally(
                            new WireException(WireStatus.UNKNOWN_OUTCOME, "no answer in time")));
            return outcome;
        }

        @Override
        public void close(WireEndpoint peer) {
            real.close(peer);
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
