package io.nemcon.server.forward;

import io.nemcon.wire.WireCall;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.access.AccessRole;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.server.Credentials;
import io.nemcon.wire.server.ForwardingCall;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of forwarding, for the connection of one other node. It passes each request to the ledger's service
 * as if the client had sent it directly, so the same permissions apply. Used on that connection's event loop.
 */
final class ForwardedClients {

    /** Limit of the clients that one node forwards for. */
    private static final int CLIENTS_MAX = 100_000;

    private final WireService ledger;
    private final Supplier<Credentials> credentials;
    private final Map<Long, ForwardedPeer> clients = new HashMap<>();

    ForwardedClients(WireService ledger, Supplier<Credentials> credentials) {
        this.ledger = ledger;
        this.credentials = credentials;
    }

    void serve(WireCall call) {
        ForwardedRequest request = ForwardedRequest.fromBytes(call.payload());
        Credential credential = credentialNamed(request.credential());
        ForwardedPeer client = clients.get(request.client());
        if (credential == null) {
            call.fail(WireStatus.UNAVAILABLE, "the leader does not know the credential " + request.credential(), "");
            return;
        }
        if (client == null) {
            if (clients.size() >= CLIENTS_MAX) {
                call.fail(WireStatus.BUSY, "limit forwardedClientsMax of " + CLIENTS_MAX + " reached", "");
                return;
            }
            client = new ForwardedPeer(call.peer(), request, credential);
            clients.put(request.client(), client);
            ledger.peerOpened(client);
        }
        client.credential(credential);
        ledger.handle(new ClientCall(call, client, request.method(), request.payload()));
    }

    /** The leader's own credentials file decides what the client may do. */
    private @Nullable Credential credentialNamed(String name) {
        if (name.isEmpty()) {
            return Credential.SHARED;
        }
        return credentials.get().named().stream()
                .filter(one -> one.name().equals(name) && one.role() != AccessRole.NODE)
                .findFirst()
                .orElse(null);
    }

    void end(ForwardedRequest.End end) {
        ForwardedPeer client = clients.remove(end.client());
        if (client != null) {
            client.ended(end.lost());
            ledger.peerClosed(client);
        }
    }

    /** The forwarding node is gone. That says nothing about its clients. */
    void endAll() {
        List.copyOf(clients.keySet()).forEach(client -> end(new ForwardedRequest.End(client, false)));
    }

    private record ClientCall(WireCall call, WirePeer peer, int method, byte[] payload) implements ForwardingCall {

        /** To the client, UNKNOWN_METHOD means that the node in between cannot forward at all. */
        @Override
        public void fail(WireStatus status, String why, String leaderHint) {
            call.fail(status == WireStatus.UNKNOWN_METHOD ? WireStatus.REFUSED : status, why, leaderHint);
        }
    }
}
