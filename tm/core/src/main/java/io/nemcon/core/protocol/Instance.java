package io.nemcon.core.protocol;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.FreeName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An instance of a service, as it describes itself. Immutable. To register one, use the client's {@code Registration}.
 *
 * @param key the service, and which of its instances this is
 * @param address where it is reached, as its clients understand it: a URI or {@code host:port}
 * @param weight its share of the requests beside other instances; with 0 it gets some only where all have 0
 * @param zone where it runs, such as a data center; empty if that does not matter
 * @param tags for its clients
 * @param metadata for its clients; kept in the order of the keys
 * @param health whether it takes work
 * @param life on what condition it stays registered
 * @param ttlMs with {@link Life#TTL}: how long it stays without being renewed; else 0
 */
public record Instance(
        InstanceKey key,
        String address,
        int weight,
        String zone,
        List<String> tags,
        Map<String, String> metadata,
        Health health,
        Life life,
        int ttlMs) {

    /** Characters in the address of a service instance. */
    public static final int ADDRESS_LENGTH_MAX = 300;

    /** Weight of a service instance. */
    public static final int WEIGHT_MAX = 10_000;
    /** Characters in the name of a zone. */
    public static final int ZONE_LENGTH_MAX = 100;
    /** Tags of a service instance. */
    public static final int TAGS_MAX = 32;
    /** Characters in a tag. */
    public static final int TAG_LENGTH_MAX = 100;
    /** Metadata entries of a service instance. */
    public static final int METADATA_ENTRIES_MAX = 64;

    /** Characters in all metadata keys and values of a service instance. */
    public static final int METADATA_LENGTH_MAX = 4_096;

    /** Shortest time to live of a service instance, in milliseconds. */
    public static final int TTL_MS_MIN = 1_000;
    /** Longest time to live of a service instance, in milliseconds. */
    public static final int TTL_MS_MAX = 86_400_000;

    public Instance {
        tags = List.copyOf(tags);
        metadata = metadata.isEmpty()
                ? Collections.emptyMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
        requireText("address", address, ADDRESS_LENGTH_MAX);
        requireText("zone", zone, ZONE_LENGTH_MAX);
        tags.forEach(tag -> requireText("tag", tag, TAG_LENGTH_MAX));
        metadata.forEach((name, value) -> {
            requireWhole("metadata", name);
            requireWhole("metadata", value);
        });
        if (address.isBlank()) {
            throw new IllegalArgumentException("instance " + key + " has no address");
        }
        require("weight", weight, 0, WEIGHT_MAX);
        require("number of tags", tags.size(), 0, TAGS_MAX);
        require("number of metadata entries", metadata.size(), 0, METADATA_ENTRIES_MAX);
        require("length of metadata", lengthOf(metadata), 0, METADATA_LENGTH_MAX);
        if (life == Life.TTL) {
            require("ttl in ms", ttlMs, TTL_MS_MIN, TTL_MS_MAX);
        } else {
            require("ttl in ms, which only Life.TTL uses,", ttlMs, 0, 0);
        }
    }

    /** Returns the number of characters of all its texts but the key. */
    public int textLength() {
        int length = address.length() + zone.length() + lengthOf(metadata);
        for (String tag : tags) {
            length += tag.length();
        }
        return length;
    }

    private static int lengthOf(Map<String, String> metadata) {
        int length = 0;
        for (var entry : metadata.entrySet()) {
            length += entry.getKey().length() + entry.getValue().length();
        }
        return length;
    }

    static void requireText(String what, String text, int lengthMax) {
        if (text.length() > lengthMax) {
            throw new IllegalArgumentException(
                    "an instance's " + what + " has " + text.length() + " characters, but the limit is " + lengthMax);
        }
        if (FreeName.hasControlCharacter(text)) {
            throw new IllegalArgumentException("an instance's " + what + " has a control character");
        }
        requireWhole(what, text);
    }

    private static void requireWhole(String what, String text) {
        if (!ForeignText.isWhole(text)) {
            throw new IllegalArgumentException(
                    "an instance's " + what + " is not valid Unicode: it has an unpaired surrogate");
        }
    }

    private static void require(String what, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(
                    "an instance's " + what + " is " + value + ", but must be from " + least + " to " + most);
        }
    }

    /** Returns the same instance with this health. */
    public Instance withHealth(Health now) {
        return new Instance(key, address, weight, zone, tags, metadata, now, life, ttlMs);
    }
}
