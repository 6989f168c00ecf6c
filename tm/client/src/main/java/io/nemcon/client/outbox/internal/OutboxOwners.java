package io.nemcon.client.outbox.internal;

import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Determines who owns the messages that one client sends. Thread-safe. */
public final class OutboxOwners {

    private final String application;
    private final Map<ResourceName, OwnerTag> byResource = new ConcurrentHashMap<>();

    /** For data sources that have no resource name, or another one than their delivery. */
    private final Map<DataSource, OwnerTag> byDataSource = Collections.synchronizedMap(new WeakHashMap<>());

    /** The owner of all other messages; null if they have their default owners. */
    private volatile @Nullable OwnerTag general;

    /** Whether the messages of every resource are exclusive, because this client will start a delivery for each. */
    private volatile boolean exclusive;

    OutboxOwners(String application) {
        this.application = application;
    }

    /** Reserves the messages of all databases without an owner of their own; with null, for their default owners. */
    public void assignAll(@Nullable String owner) {
        general = owner == null ? null : new OwnerTag(owner, true);
        exclusive = true;
    }

    /** Reserves the messages that are sent to this database from now on for one owner. */
    public void assign(ResourceName resource, DataSource database, String owner) {
        OwnerTag tag = new OwnerTag(owner, true);
        byResource.put(resource, tag);
        byDataSource.put(database, tag);
    }

    /** @param connected the resource that the message's connection came from; null if that is unknown */
    OwnerTag of(DataSource database, @Nullable ResourceName connected) {
        ResourceName resource = connected == null ? nameOf(database) : connected;
        OwnerTag assigned = resource == null ? null : byResource.get(resource);
        if (assigned == null) {
            assigned = byDataSource.getOrDefault(database, general);
        }
        if (assigned != null) {
            return assigned;
        }
        return resource == null
                ? OwnerTag.NONE
                : new OwnerTag(OwnerTag.defaultName(application, resource.value()), exclusive);
    }

    /** Needed for a wrapper that hands out a connection which it has taken earlier. */
    private static @Nullable ResourceName nameOf(DataSource database) {
        try {
            return database.isWrapperFor(ResourceName.class) ? database.unwrap(ResourceName.class) : null;
        } catch (SQLException | RuntimeException doesNotUnwrap) {
            return null;
        }
    }
}
