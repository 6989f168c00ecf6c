package io.nemcon.protocols.registry;

import io.nemcon.core.id.FreeName;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts a registration into what Nemcon's own clients see of it. */
public final class Instances {
    /** The default of Nemcon's own client, so that all kinds of instances of a service get equal shares. */
    private static final int WEIGHT = 100;

    private Instances() {}

    /**
     * Tags and metadata that an {@link Instance} cannot take are left out.
     *
     * @throws IllegalArgumentException if the location is too long
     */
    public static Instance of(
            InstanceKey key, Location location, List<String> tags, Map<String, String> metadata, Health health) {
        String zone = metadata.getOrDefault("zone", "");
        return new Instance(
                key,
                location.address(),
                WEIGHT,
                fits(zone, Instance.ZONE_LENGTH_MAX) ? zone : "",
                tags.stream()
                        .filter(tag -> fits(tag, Instance.TAG_LENGTH_MAX))
                        .limit(Instance.TAGS_MAX)
                        .toList(),
                asMuchAsFits(metadata),
                health,
                Life.PERSISTENT,
                0);
    }

    private static boolean fits(String text, int lengthMax) {
        return text.length() <= lengthMax && !FreeName.hasControlCharacter(text);
    }

    private static Map<String, String> asMuchAsFits(Map<String, String> metadata) {
        Map<String, String> kept = new TreeMap<>();
        int room = Instance.METADATA_LENGTH_MAX;
        for (Map.Entry<String, String> entry : metadata.entrySet()) {
            int length = entry.getKey().length() + entry.getValue().length();
            if (kept.size() < Instance.METADATA_ENTRIES_MAX && length <= room) {
                kept.put(entry.getKey(), entry.getValue());
                room -= length;
            }
        }
        return kept;
    }

    /** Returns the metadata with the instance's zone, which is where Spring Cloud looks for it. */
    public static Map<String, String> metadataWithZone(Instance instance) {
        Map<String, String> metadata = new TreeMap<>(instance.metadata());
        if (!instance.zone().isEmpty()) {
            metadata.put("zone", instance.zone());
        }
        return metadata;
    }
}
