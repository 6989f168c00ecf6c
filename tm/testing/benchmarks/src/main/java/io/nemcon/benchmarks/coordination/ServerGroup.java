package io.nemcon.benchmarks.coordination;

import java.util.List;

/**
 * Servers that run and have a leader. Thread-safe.
 *
 * @param endpoints addresses of those that vote, for clients
 * @param observer address of one server that answers reads from what it has: an observer, or a follower of a system
 *     without such
 * @param jvms process ids of the servers if these are JVMs, else none
 * @param ending ends all of them
 */
public record ServerGroup(String endpoints, String observer, List<Long> jvms, Runnable ending)
        implements AutoCloseable {

    @Override
    public void close() {
        ending.run();
    }
}
