package io.nemcon.server.tree.mirror;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.server.registry.FittedLabels;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the JSON of Curator's service discovery, which Spring Cloud Zookeeper and Dubbo write, into an instance.
 * The name and the id are taken from the node's path, because that is how their own clients find it.
 */
final class CuratorPayload {

    private static final String DUBBO_PACKAGE = "org.apache.dubbo.";
    private static final List<String> TAGS = List.of("zookeeper");

    /** The default of Nemcon's own client, so that both kinds of instances of a service get equal shares. */
    private static final int WEIGHT = 100;

    private static final int PORT_MAX = 65_535;

    /** @param omitted see {@link FittedLabels#omitted} */
    record Converted(Instance instance, String omitted) {}

    private CuratorPayload() {}

    /** @throws IllegalArgumentException if the node can't be mirrored; the message says why */
    static Converted parse(Place place, byte @Nullable [] data, Life life) {
        if (data == null || data.length == 0) {
            throw new IllegalArgumentException("it has no data");
        }

        Map<?, ?> json = object(JsonValues.parse(new String(data, StandardCharsets.UTF_8)));
        Map<?, ?> payload = object(json.get("payload"));
        Map<?, ?> metadata = object(payload.get("metadata"));
        FittedLabels labels = FittedLabels.of(TAGS, metadata);
        Instance instance = new Instance(
                new InstanceKey(service(place, payload), place.id()),
                address(json),
                WEIGHT,
                labels.zone(),
                labels.tags(),
                labels.metadata(),
                health(json, metadata),
                life,
                0);
        return new Converted(instance, labels.omitted());
    }

    private static Map<?, ?> object(@Nullable Object value) {
        return value instanceof Map<?, ?> object ? object : Map.of();
    }

    private static ServiceName service(Place place, Map<?, ?> payload) {
        if (payload.get("@class") instanceof String type && type.startsWith(DUBBO_PACKAGE)) {
            return new ServiceName(Place.DUBBO_PREFIX + place.service());
        }
        if (place.service().startsWith(Place.DUBBO_PREFIX)) {
            throw new IllegalArgumentException("the prefix " + Place.DUBBO_PREFIX + " is reserved for Dubbo");
        }
        return new ServiceName(place.service());
    }

    private static String address(Map<?, ?> json) {
        if (!(json.get("address") instanceof String host) || host.isBlank()) {
            throw new IllegalArgumentException("its JSON has no address");
        }
        String authority = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        int sslPort = port(json.get("sslPort"));
        if (sslPort != 0) {
            return "https://" + authority + ":" + sslPort;
        }
        int port = port(json.get("port"));
        if (port == 0) {
            throw new IllegalArgumentException("its JSON has no port between 1 and " + PORT_MAX);
        }
        return authority + ":" + port;
    }

    /** Returns 0 if the value is not a port. */
    private static int port(@Nullable Object value) {
        return value instanceof Double number && number >= 1 && number <= PORT_MAX && number % 1 == 0
                ? number.intValue()
                : 0;
    }

    private static Health health(Map<?, ?> json, Map<?, ?> metadata) {
        if (json.get("enabled") instanceof Boolean enabled && !enabled) {
            return Health.DRAINING;
        }
        if (!(metadata.get("instance_status") instanceof String status) || status.isEmpty()) {
            return Health.UP;
        }
        if (status.equalsIgnoreCase("OUT_OF_SERVICE")) {
            return Health.DRAINING;
        }
        return status.equalsIgnoreCase("UP") ? Health.UP : Health.DOWN;
    }
}
