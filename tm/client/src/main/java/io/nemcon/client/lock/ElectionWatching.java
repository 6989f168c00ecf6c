package io.nemcon.client.lock;

import io.nemcon.client.lock.Election.Leader;
import io.nemcon.client.watch.LastingWatch;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.node.watch.WatchNews;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches elections and calls their listeners, on threads of its own, which a listener may block. Thread-safe. */
final class ElectionWatching implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionWatching.class);
    private static final int LISTENERS_MAX = 1_000;

    private final Host host;
    private final GroupChannel group;
    private final Host.Timer timer;
    private final Host.Workforce threads;

    ElectionWatching(Host host, String name, GroupChannel group, Host.Timer timer) {
        this.host = host;
        this.group = group;
        this.timer = timer;
        this.threads = host.workforce("nemcon-election-listener-" + name, 2, LISTENERS_MAX);
    }

    /**
     * Tells a candidate its result, on a new thread. What the application does then may take as long as it leads. On
     * the thread that brings the result it would hold up the ledger, or run inside another thread's commit.
     */
    void tell(Runnable result) {
        try {
            host.start("nemcon-elected", result);
        } catch (OutOfMemoryError noThread) { // as the JVM says at the system's limit of threads
            result.run();
        }
    }

    AutoCloseable begin(Topics election, Consumer<@Nullable Leader> listener) {
        Calls calls = new Calls(listener);
        LastingWatch watch = LastingWatch.begin(host, timer, group, election, calls);
        return () -> {
            calls.closed = true;
            watch.close();
        };
    }

    /** Calls one listener. Only the newest leader waits to be told. */
    private final class Calls implements LastingWatch.Listener {

        private record Told(@Nullable Leader leader) {}

        private final Consumer<@Nullable Leader> listener;
        private final AtomicReference<@Nullable Told> waiting = new AtomicReference<>();
        private final AtomicBoolean running = new AtomicBoolean();
        private volatile boolean closed;

        Calls(Consumer<@Nullable Leader> listener) {
            this.listener = listener;
        }

        @Override
        public void told(WatchNews event) {
            Leader leader = null;
            for (Change change : event.changes()) {
                if (change instanceof Change.LeaderChanged changed) {
                    leader = changed.term() == 0
                            ? null
                            : new Leader(changed.process(), changed.address(), changed.term());
                }
            }
            waiting.set(new Told(leader));
            runSoon();
        }

        private void runSoon() {
            if (waiting.get() != null && running.compareAndSet(false, true) && !threads.execute(this::run)) {
                running.set(false); // no thread is free: with the next change
            }
        }

        private void run() {
            Told told;
            while ((told = waiting.getAndSet(null)) != null && !closed) {
                try {
                    listener.accept(told.leader());
                } catch (RuntimeException failed) { // a failing listener is told the next change too
                    LOG.error("a leader election listener threw an exception", failed);
                }
            }
            running.set(false);
            if (!closed) {
                runSoon(); // a change may have come meanwhile
            }
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
