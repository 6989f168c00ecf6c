package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.CoordinationSystem;
import io.nemcon.benchmarks.coordination.LockSession;
import io.nemcon.benchmarks.coordination.RegistrySession;
import io.nemcon.benchmarks.coordination.Subject;
import io.nemcon.benchmarks.load.LoadOptions;
import io.nemcon.benchmarks.load.Measuring;
import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of a process that measures locks or the registry. Immutable.
 *
 * @param endpoints of the servers that vote
 * @param observer one server that answers reads from what it has
 * @param jvms process ids of the servers, if these are JVMs
 * @param folder for the output of processes that it starts
 */
public record CoordinationPlan(
        Subject subject,
        CoordinationSystem system,
        String endpoints,
        String observer,
        List<Long> jvms,
        Path folder,
        LoadOptions options,
        CoordinationSizes sizes) {

    /** Warm-up with a measure's own work: a JVM that was busy with many threads compiles some of it anew for one. */
    private static final int SETTLE_SECONDS = 10;

    public CoordinationPlan {
        jvms = List.copyOf(jvms);
    }

    /** Whether there is a measure of memory to make, and heaps to look into. */
    boolean measuresHeld() {
        return sizes.held() > 0 && !jvms.isEmpty();
    }

    /** Returns the system whose client library is used. */
    private CoordinationSystem client() {
        return subject == Subject.ZOOKEEPER ? CoordinationSystem.ZOOKEEPER : system;
    }

    LockSession openLocks() throws Exception {
        return client().openLocks(endpoints, sizes.ttl());
    }

    RegistrySession openRegistry() throws Exception {
        return client().openRegistry(endpoints, sizes.ttl());
    }

    RegistrySession openRegistryOfObserver() throws Exception {
        return client().openRegistry(observer, sizes.ttl());
    }

    Measuring measuring() {
        return new Measuring(options, SETTLE_SECONDS, List.of());
    }
}
