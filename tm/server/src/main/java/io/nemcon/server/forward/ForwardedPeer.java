package io.nemcon.server.forward;

import io.nemcon.node.forward.ForwardRequest;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.access.Credential;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A client whose requests another node forwards, as the leader's services see it. Thread-safe. */
final class ForwardedPeer implements WirePeer {

    private final WirePeer node;
    private final long client;
    private final String name;
    private final String remote;
    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();
    private volatile Credential credential;
    private volatile boolean open = true;
    private volatile boolean mayReturn;

    ForwardedPeer(WirePeer node, ForwardedRequest first, Credential credential) {
        this.node = node;
        this.client = first.client();
        this.name = first.name();
        this.remote = first.remote();
        this.credential = credential;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String remote() {
        return remote;
    }

    @Override
    public Credential credential() {
        return credential;
    }

    void credential(Credential current) {
        credential = current;
    }

    /** @param lost whether its process may have died */
    void ended(boolean lost) {
        mayReturn = !lost;
        open = false;
    }

    /** Like a revoked client, one that has only lost its route is alive, so its sessions keep their whole leases. */
    @Override
    public boolean isRevoked() {
        return mayReturn;
    }

    @Override
    public boolean push(int service, int method, byte[] payload) {
        return open
                && node.push(
                        ForwardRequest.SERVICE,
                        ForwardedRequest.NOTIFICATION,
                        new ForwardedRequest.Notification(client, method, payload).toBytes());
    }

    @Override
    public <T> @Nullable T attachment(Class<T> type) {
        return type.cast(attachments.get(type));
    }

    @Override
    public <T> void attach(Class<T> type, @Nullable T value) {
        attachments.compute(type, (same, before) -> value);
    }

    @Override
    public void close(String why) {
        node.close(why);
    }

    @Override
    public boolean isOpen() {
        return open && node.isOpen();
    }
}
