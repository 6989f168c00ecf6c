package io.nemcon.benchmarks.idle;

import io.nemcon.node.host.Host;
import io.nemcon.torture.clock.ForwardingHost;

/** A host whose timers all share one thread, so that thousands of clients fit into one process. Thread-safe. */
final class CrowdedHost extends ForwardingHost implements AutoCloseable {

    private final Timer shared = Host.real().timer("clients");

    CrowdedHost() {
        super(Host.real());
    }

    @Override
    public Timer timer(String name) {
        return new Timer() {
            @Override
            public boolean schedule(Runnable task, long delayNanos) {
                return shared.schedule(task, delayNanos);
            }

            @Override
            public void repeat(Runnable task, long intervalNanos) {
                shared.repeat(task, intervalNanos);
            }

            @Override
            public void close() {} // the shared one is closed with the host
        };
    }

    @Override
    public void close() {
        shared.close();
    }
}
