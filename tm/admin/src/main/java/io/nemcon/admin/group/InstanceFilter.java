package io.nemcon.admin.group;

import io.nemcon.core.protocol.RegisteredInstance;
import java.util.List;
import java.util.Locale;

/**
 * Selects instances of a service. An empty text selects all.
 *
 * @param search a part of the id or the address, in any case
 * @param health one of {@link #HEALTHS}, in any case
 */
public record InstanceFilter(String search, String health, String zone) {

    public static final InstanceFilter ALL = new InstanceFilter("", "", "");

    /** A suspect instance counts as that alone, whatever health it has reported last. */
    private static final List<String> HEALTHS = List.of("UP", "SUSPECT", "DRAINING", "DOWN", "UNKNOWN");

    public InstanceFilter {
        health = health.toUpperCase(Locale.ROOT);
        if (!health.isEmpty() && !HEALTHS.contains(health)) {
            throw new IllegalArgumentException("'health' must be one of " + HEALTHS + ", not '" + health + "'");
        }
    }

    boolean selects(RegisteredInstance row) {
        return (Listings.contains(row.key().id(), search)
                        || Listings.contains(row.instance().address(), search))
                && (health.isEmpty()
                        || health.equals(
                                row.suspect()
                                        ? "SUSPECT"
                                        : row.instance().health().name()))
                && (zone.isEmpty() || zone.equals(row.instance().zone()));
    }
}
