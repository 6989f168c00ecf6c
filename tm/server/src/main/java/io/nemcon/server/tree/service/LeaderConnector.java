package io.nemcon.server.tree.service;

import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import org.jspecify.annotations.Nullable;

/** Opens a tree's connections to the leader, so that a simulation can be the network. Used by one thread at a time. */
public interface LeaderConnector {

    /** Begins to connect, in the background. */
    WireConnection connect(WireEndpoint leader);

    /** Closes every connection. */
    default void close() {}

    /** Returns a connector that has no thread before its first connection. */
    static LeaderConnector overSockets(WireClientConfig config) {
        return new LeaderConnector() {

            private @Nullable WireClient client;

            @Override
            public WireConnection connect(WireEndpoint leader) {
                if (client == null) {
                    client = new WireClient(config);
                }
                return client.connect(leader);
            }

            @Override
            public void close() {
                if (client != null) {
                    client.close();
                }
            }
        };
    }
}
