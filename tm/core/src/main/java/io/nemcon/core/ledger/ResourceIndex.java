package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the transactions that concern one resource, in the order in which they were added, so that an agent's question
 * does not walk those of all resources. Derived from other state: it is in no snapshot and no hash.
 *
 * @param <T> what is kept about a transaction
 */
final class ResourceIndex<T> {

    /** Never iterated. */
    private final Map<ResourceName, Map<Gtrid, T>> byResource = new HashMap<>();

    void add(ResourceName resource, Gtrid gtrid, T value) {
        byResource.computeIfAbsent(resource, first -> new LinkedHashMap<>()).put(gtrid, value);
    }

    void remove(ResourceName resource, Gtrid gtrid) {
        Map<Gtrid, T> ofResource = byResource.get(resource);
        if (ofResource != null && ofResource.remove(gtrid) != null && ofResource.isEmpty()) {
            byResource.remove(resource);
        }
    }

    Collection<T> of(ResourceName resource) {
        Map<Gtrid, T> ofResource = byResource.get(resource);
        return ofResource == null ? List.of() : ofResource.values();
    }
}
