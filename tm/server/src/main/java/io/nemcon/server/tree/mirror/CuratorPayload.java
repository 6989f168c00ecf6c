package io.nemcon.server.tree.mirror;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.FreeName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    private CuratorPayload() {}

    /** @throws IllegalArgumentException if the node can't be mirrored; the message says why */
    static Instance parse(Place place, byte @Nullable [] data, Life life) {
        if (data == null || data.length == 0) {
            throw new IllegalArgumentException("it has no data");
        }
        if (data.length > MirrorLimits.PAYLOAD_BYTES_MAX) {
            throw new IllegalArgumentException("its " + data.length + " bytes are over the limit payloadBytesMax of "
                    + MirrorLimits.PAYLOAD_BYTES_MAX);
        }
        Map<?, ?> json = object(JsonParser.parse(new String(data, StandardCharsets.UTF_8)));
        Map<?, ?> payload = object(json.get("payload"));
        Map<?, ?> metadata = object(payload.get("metadata"));
        return new Instance(
                new InstanceKey(service(place, payload), place.id()),
                address(json),
                WEIGHT,
                zone(metadata),
                TAGS,
                asMuchAsFits(metadata),
                health(json, metadata),
                life,
                0);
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

    private static String zone(Map<?, ?> metadata) {
        return metadata.get("zone") instanceof String zone
                        && zone.length() <= Instance.ZONE_LENGTH_MAX
                        && !FreeName.hasControlCharacter(zone)
                        && ForeignText.isWhole(zone)
                ? zone
                : "";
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

    /** Returns the entries with text values, without those that would exceed the limits of an instance. */
    private static Map<String, String> asMuchAsFits(Map<?, ?> metadata) {
        Map<String, String> kept = new TreeMap<>();
        int room = Instance.METADATA_LENGTH_MAX;
        for (Map.Entry<?, ?> entry : metadata.entrySet()) {
            if (entry.getKey() instanceof String key
                    && entry.getValue() instanceof String value
                    && kept.size() < Instance.METADATA_ENTRIES_MAX
                    && key.length() + value.length() <= room
                    && ForeignText.isWhole(key)
                    && ForeignText.isWhole(value)) {
                kept.put(key, value);
                room -= key.length() + value.length();
            }
        }
        return kept;
    }
}
