package io.nemcon.client.group;

import io.nemcon.wire.WireEndpoint;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Configuration of a {@link RemoteGroup}. Immutable.
 *
 * @param endpoints some nodes of the group; the client learns of the others from them
 * @param requestTimeout how long one request is tried
 * @param attemptTimeout how long one node may take to answer before another one is asked
 * @param heartbeatTimeout how long one heartbeat is tried
 * @param readFrom nodes that are preferred for reads at a level, in this order
 */
public record RemoteGroupConfig(
        String name,
        List<WireEndpoint> endpoints,
        Duration requestTimeout,
        Duration attemptTimeout,
        Duration heartbeatTimeout,
        List<WireEndpoint> readFrom) {

    public RemoteGroupConfig {
        endpoints = List.copyOf(endpoints);
        readFrom = List.copyOf(readFrom);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("at least one endpoint of the group must be given");
        }
    }

    /** All configured nodes, each once. */
    List<WireEndpoint> allEndpoints() {
        return Stream.concat(endpoints.stream(), readFrom.stream()).distinct().toList();
    }
}
