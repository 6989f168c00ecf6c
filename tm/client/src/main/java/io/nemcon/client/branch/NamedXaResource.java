package io.nemcon.client.branch;

import io.nemcon.core.id.ResourceName;
import javax.transaction.xa.XAResource;

/**
 * An XAResource that names its resource, so that the recovery agent of that name recovers its branches. {@link NamedXa}
 * adds a name to any XAResource. An unnamed XAResource is enlisted under a name derived from its class, and is
 * recovered only if an agent is registered under that name.
 */
public interface NamedXaResource extends XAResource {

    /** Returns the name by which the coordinator knows the resource. */
    ResourceName resourceName();

    /**
     * Whether the resource is a message broker. Its branches commit after those of all other resources, so that the
     * receiver of a message finds the rows that it announces.
     */
    default boolean isBroker() {
        return false;
    }
}
