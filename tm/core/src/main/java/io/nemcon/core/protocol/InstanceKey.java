package io.nemcon.core.protocol;

import io.nemcon.core.id.ServiceName;
import java.util.Comparator;

/**
 * Identifies an instance: its service, and an id within the service.
 *
 * @param service the service's name
 * @param id tells the instances of one service apart: 1 to 200 characters without control characters. If it stays the
 *     same when the process is started anew, the new instance takes the old one's place
 */
public record InstanceKey(ServiceName service, String id) implements Comparable<InstanceKey> {

    /** Characters in the id of a service instance. */
    public static final int ID_LENGTH_MAX = 200;

    private static final Comparator<InstanceKey> ORDER =
            Comparator.comparing(InstanceKey::service).thenComparing(InstanceKey::id);

    public InstanceKey {
        Instance.requireText("id", id, ID_LENGTH_MAX);
        if (id.isBlank()) {
            throw new IllegalArgumentException("an instance of " + service + " has no id");
        }
    }

    @Override
    public int compareTo(InstanceKey other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return service + "/" + id;
    }
}
