package io.nemcon.server.forward;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.forward.ForwardRequest;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.client.WireClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the requests of clients to the leader, and its notifications to them. All clients share one connection,
 * which is open while there are any. Thread-safe; nothing blocks.
 */
final class Forwarder implements AutoCloseable {

    private static final Duration END_TIMEOUT = Duration.ofSeconds(3);

    /** An election or a pause of the leader makes clients use this node for a shorter time than this. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final int NAMES_MAX = 20;

    private static final class Client {
        private final long number;
        private final WirePeer peer;
        private volatile @Nullable Long firstAnswerNanos;

        private Client(long number, WirePeer peer) {
            this.number = number;
            this.peer = peer;
        }
    }

    private final Host host;
    private final Supplier<WireClient> network;
    private final Supplier<LogState> state;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Client> clients = new ConcurrentHashMap<>();

    /** Both are created when they are first needed. Guarded by this. */
    private @Nullable WireClient dialer;

    private @Nullable WireConnection connection;
    private boolean closed;

    Forwarder(Host host, Supplier<WireClient> network, Supplier<LogState> state) {
        this.host = host;
        this.network = network;
        this.state = state;
    }

    /** Called on the event loop of the client's connection. */
    void forward(WireCall call) {
        ForwardRequest request = ForwardRequest.fromBytes(call.payload());
        LogState now = state.get();
        if (now.role() == Role.LEADER || now.leader().isEmpty() || !now.leader().equalsIgnoreCase(request.leader())) {
            call.fail(WireStatus.NOT_LEADER, "this node does not follow " + request.leader(), now.leader());
            return;
        }
        Client client = clientOf(call.peer());
        WirePeer peer = client.peer;
        String credential = peer.credential().role() == AccessRole.NODE
                ? ""
                : peer.credential().name();
        byte[] forwarded = new ForwardedRequest(
                        client.number, credential, peer.name(), peer.remote(), request.method(), request.payload())
                .toBytes();
        WireConnection leader = connectionTo(WireEndpoint.parse(now.leader()));
        if (leader == null || !leader.isUp()) {
            call.fail(WireStatus.UNAVAILABLE, "this node has no connection to the leader " + now.leader(), "");
            return;
        }
        Duration timeout = Duration.ofNanos(Math.max(1, call.deadlineNanosLeft()));
        leader.call(ForwardRequest.SERVICE, ForwardedRequest.REQUEST, forwarded, timeout)
                .whenComplete((answer, failure) -> answer(call, client, answer, failure));
    }

    private void answer(WireCall call, Client client, byte @Nullable [] answer, @Nullable Throwable failure) {
        if (answer != null) {
            if (client.firstAnswerNanos == null) {
                client.firstAnswerNanos = host.nanoTime();
            }
            call.reply(answer);
        } else if (failure instanceof WireException known) {
            // This node can forward again as soon as a node of its own release leads.
            WireStatus status = known.status() == WireStatus.UNKNOWN_METHOD ? WireStatus.UNAVAILABLE : known.status();
            call.fail(status, String.valueOf(known.getMessage()), known.leaderHint());
        } else {
            call.fail(WireStatus.UNKNOWN_OUTCOME, "forwarding to the leader failed: " + failure, "");
        }
    }

    private Client clientOf(WirePeer peer) {
        Client client = peer.attachment(Client.class);
        if (client == null) {
            client = new Client(numbers.incrementAndGet(), peer);
            peer.attach(Client.class, client);
            clients.put(client.number, client);
        }
        return client;
    }

    /**
     * Stops forwarding for a client. Called on the event loop of its connection. Completes when the leader knows.
     *
     * @param lost whether its process may have died
     */
    CompletableFuture<?> stop(WirePeer peer, boolean lost) {
        Client client = peer.attachment(Client.class);
        if (client == null) {
            return CompletableFuture.completedFuture(null);
        }
        peer.attach(Client.class, null);
        clients.remove(client.number);
        WireConnection leader = current();
        if (leader == null) {
            return CompletableFuture.completedFuture(null);
        }
        byte[] end = new ForwardedRequest.End(client.number, lost).toBytes();
        return leader.call(ForwardRequest.SERVICE, ForwardedRequest.END, end, END_TIMEOUT)
                .handle((done, failure) -> {
                    if (failure != null || clients.isEmpty()) {
                        disconnect(leader); // the leader then forgets all clients of this node
                    }
                    return done;
                });
    }

    /** Returns the names of some clients that have needed this node for a while. */
    List<String> lastingClients() {
        long now = host.nanoTime();
        return clients.values().stream()
                .filter(client -> {
                    Long first = client.firstAnswerNanos;
                    return first != null && now - first >= LASTING_NANOS;
                })
                .map(client -> client.peer.name() + " at " + client.peer.remote())
                .sorted()
                .limit(NAMES_MAX)
                .toList();
    }

    private void onPush(int service, int method, byte[] payload) {
        if (service == ForwardRequest.SERVICE && method == ForwardedRequest.NOTIFICATION) {
            ForwardedRequest.Notification notification = ForwardedRequest.Notification.fromBytes(payload);
            Client client = clients.get(notification.client());
            if (client != null) {
                client.peer.push(LedgerProtocol.SERVICE, notification.method(), notification.payload());
            }
        }
    }

    private synchronized @Nullable WireConnection current() {
        return connection;
    }

    private @Nullable WireConnection connectionTo(WireEndpoint leader) {
        WireConnection before = current();
        if (before != null && !before.endpoint().equals(leader)) {
            disconnect(before);
        }
        synchronized (this) {
            if (connection == null && !closed) {
                if (dialer == null) {
                    dialer = network.get();
                }
                connection = dialer.connect(leader, this::onPush, (up, why) -> {});
            }
            return connection;
        }
    }

    private void disconnect(WireConnection leader) {
        synchronized (this) {
            if (connection == leader) {
                connection = null;
            }
        }
        leader.close();
    }

    @Override
    public void close() {
        WireClient open;
        synchronized (this) {
            closed = true;
            open = dialer;
        }
        if (open != null) {
            open.close();
        }
    }
}
