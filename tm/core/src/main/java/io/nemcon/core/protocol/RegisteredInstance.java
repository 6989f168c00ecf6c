package io.nemcon.core.protocol;

import io.nemcon.core.id.SessionId;

/**
 * An instance in the registry.
 *
 * @param instance how it describes itself: address, weight, zone, metadata
 * @param session the session that registered it. If that has ended, the instance is suspect, or does not depend on its
 *     session. Instances of the clients of ZooKeeper, Eureka and Consul have {@code s1}, {@code s2} and {@code s3},
 *     which are no real sessions
 * @param suspect whether it should have been removed together with many others, and is kept for a while: more likely
 *     the network is broken than all of them
 * @param registeredMs time of its registration, by the ledger's time
 * @param changedIndex the entry that last changed anything of it
 */
public record RegisteredInstance(
        Instance instance, SessionId session, boolean suspect, long registeredMs, long changedIndex) {

    /** Returns the name of the service and the id of the instance. */
    public InstanceKey key() {
        return instance.key();
    }

    /** Whether it should be given new work. */
    public boolean isUp() {
        return instance.health() == Health.UP && !suspect;
    }
}
