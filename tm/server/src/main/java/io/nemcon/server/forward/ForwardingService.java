package io.nemcon.server.forward;

import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.node.forward.ForwardRequest;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogState;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.server.Credentials;
import java.util.List;
import java.util.function.Supplier;

/** The service by which clients reach the leader through another node. It has the parts of both nodes. Thread-safe. */
public final class ForwardingService implements WireService, AutoCloseable {

    private final Forwarder forwarder;
    private final WireService ledger;
    private final Supplier<Credentials> credentials;
    private volatile boolean closing;

    /**
     * @param network creates the client for the connection to the leader
     * @param ledger the ledger's service, including its checks of permissions
     */
    public ForwardingService(
            Host host,
            Supplier<WireClient> network,
            Supplier<LogState> state,
            WireService ledger,
            Supplier<Credentials> credentials) {
        this.forwarder = new Forwarder(host, network, state);
        this.ledger = ledger;
        this.credentials = credentials;
    }

    @Override
    public int number() {
        return ForwardRequest.SERVICE;
    }

    @Override
    public void handle(WireCall call) {
        try {
            switch (call.method()) {
                case ForwardRequest.FORWARD -> forwarder.forward(call);
                case ForwardRequest.STOP -> forwarder.stop(call.peer(), false).thenRun(() -> call.reply(new byte[0]));
                default -> handleAsLeader(call);
            }
        } catch (MalformedBytesException | IllegalArgumentException bad) {
            call.fail(WireStatus.REFUSED, "the request is invalid: " + bad.getMessage(), "");
        }
    }

    private void handleAsLeader(WireCall call) {
        WirePeer node = call.peer();
        if (node.credential().role() != AccessRole.NODE) {
            call.fail(WireStatus.REFUSED, node.credential().denial("send requests in the name of others"), "");
            return;
        }
        ForwardedClients clients = node.attachment(ForwardedClients.class);
        if (clients == null) {
            clients = new ForwardedClients(ledger, credentials);
            node.attach(ForwardedClients.class, clients);
        }
        if (call.method() == ForwardedRequest.REQUEST) {
            clients.serve(call);
        } else if (call.method() == ForwardedRequest.END) {
            clients.end(ForwardedRequest.End.fromBytes(call.payload()));
            call.reply(new byte[0]);
        } else {
            call.fail(WireStatus.UNKNOWN_METHOD, "this node's version does not support the request", "");
        }
    }

    @Override
    public void peerClosed(WirePeer peer) {
        forwarder.stop(peer, !peer.isRevoked() && !closing);
        ForwardedClients clients = peer.attachment(ForwardedClients.class);
        if (clients != null) {
            clients.endAll();
        }
    }

    /** Returns the names of some clients that have been unable to reach the leader for a while. */
    public List<String> lastingClients() {
        return forwarder.lastingClients();
    }

    /** Call this before the node's port is closed, so that the leader does not take the clients for dead. */
    @Override
    public void close() {
        closing = true;
        forwarder.close();
    }
}
