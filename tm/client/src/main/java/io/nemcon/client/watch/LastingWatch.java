package io.nemcon.client.watch;

import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Topics;
import io.nemcon.core.retry.Backoff;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.host.Host;
import io.nemcon.node.watch.Watch;
import io.nemcon.node.watch.WatchListener;
import io.nemcon.node.watch.WatchNews;
import io.nemcon.node.watch.WatchPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A watch that outlasts its node: if the node falls silent or its connection breaks, the watch goes on at another node,
 * from the point that it had reached. Thread-safe.
 */
public final class LastingWatch implements AutoCloseable {

    /**
     * Receives changes in the order of the log, all of one entry together. Called by one thread at a time; must not
     * block.
     */
    public interface Listener {

        /** @param event complete */
        void told(WatchNews event);
    }

    /** Silence after which a node is given up. A node that can be reached sends something every second. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long BACKOFF_FIRST_MS = 20;
    private static final long BACKOFF_LONGEST_MS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(LastingWatch.class);

    private final Host host;
    private final Host.Timer timer;
    private final GroupChannel group;
    private final Topics topics;
    private final Listener listener;
    private final Object lock = new Object();

    private @Nullable Attempt current;
    private WatchPoint point = WatchPoint.NOWHERE;
    private final Backoff backoff;
    private boolean closed;
    private volatile long heardNs;

    private LastingWatch(Host host, Host.Timer timer, GroupChannel group, Topics topics, Listener listener) {
        this.host = host;
        this.timer = timer;
        this.group = group;
        this.topics = topics;
        this.listener = listener;
        this.backoff = new Backoff(host::randomLong, BACKOFF_FIRST_MS, BACKOFF_LONGEST_MS);
        this.heardNs = host.nanoTime();
    }

    /** Begins to watch. The timer stays the caller's, who closes it. */
    public static LastingWatch begin(
            Host host, Host.Timer timer, GroupChannel group, Topics topics, Listener listener) {
        LastingWatch watch = new LastingWatch(host, timer, group, topics, listener);
        timer.schedule(watch::attempt, 0);
        timer.schedule(watch::look, SILENCE_NS);
        return watch;
    }

    /** Nanoseconds since a node last confirmed that nothing is missing. */
    public long ageNanos() {
        return host.nanoTime() - heardNs;
    }

    private void attempt() {
        Attempt attempt = new Attempt();
        WatchPoint from;
        synchronized (lock) {
            if (closed) {
                return;
            }
            current = attempt;
            from = point;
        }
        attempt.begin(from);
    }

    /** Has the whole state sent again, for the listener has lost changes. */
    public void beginAnew() {
        Attempt last;
        synchronized (lock) {
            point = WatchPoint.NOWHERE;
            last = current;
            current = null;
        }
        if (last != null) { // else the next attempt is scheduled already
            last.end();
            timer.schedule(this::attempt, 0);
        }
    }

    /**
     * Gives up a node that has been silent for too long. Runs when that could be so, not every second: a process may
     * have thousands of watches.
     */
    private void look() {
        Attempt silent = null;
        long leftNs = SILENCE_NS;
        synchronized (lock) {
            if (closed) {
                return;
            }
            if (current != null) {
                leftNs -= host.nanoTime() - current.heardNs;
            }
            if (leftNs <= 0) {
                silent = current;
                leftNs = SILENCE_NS;
            }
        }
        if (silent != null) {
            silent.lost("the node has sent nothing for " + Durations.exact(SILENCE_NS / 1_000_000), false);
        }
        timer.schedule(this::look, leftNs);
    }

    @Override
    public void close() {
        Attempt last;
        synchronized (lock) {
            closed = true;
            last = current;
            current = null;
        }
        if (last != null) {
            last.end();
        }
    }

    /** The watch at one node. */
    private final class Attempt implements WatchListener {

        private final List<Change> parts = new ArrayList<>();
        private boolean fresh;
        private long heardNs = host.nanoTime();
        private @Nullable Watch watch;
        private boolean over;

        @Override
        public boolean told(WatchNews event) {
            synchronized (lock) {
                if (current == this) {
                    heardNs = host.nanoTime();
                    take(event);
                }
            }
            return true;
        }

        private void take(WatchNews event) {
            if (event.fresh()) {
                parts.clear();
                fresh = true;
            }
            parts.addAll(event.changes());
            if (!event.complete()) {
                return;
            }
            point = event.point();
            LastingWatch.this.heardNs = heardNs;
            backoff.reset();
            if (fresh || !parts.isEmpty()) {
                listener.told(new WatchNews(fresh, true, point, parts));
            }
            parts.clear();
            fresh = false;
        }

        @Override
        public void lost(String why, boolean refused) {
            long pauseMs;
            synchronized (lock) {
                if (current != this) {
                    return;
                }
                current = null;
                pauseMs = refused ? BACKOFF_LONGEST_MS : backoff.nextMillis();
            }
            end();
            if (refused) {
                LOG.warn("the subscription to changes of {} was refused, and will be retried: {}", topics, why);
            } else {
                LOG.debug("the watch of {} was interrupted, and continues at another node: {}", topics, why);
            }
            timer.schedule(LastingWatch.this::attempt, TimeUnit.MILLISECONDS.toNanos(pauseMs));
        }

        /** Opens the channel's watch. The attempt may have ended before the channel returns it. */
        void begin(WatchPoint from) {
            Watch begun = group.watch(topics, from, this);
            boolean already;
            synchronized (lock) {
                watch = begun;
                already = over;
            }
            if (already) {
                begun.close();
            }
        }

        void end() {
            Watch ending;
            synchronized (lock) {
                over = true;
                ending = watch;
            }
            if (ending != null) {
                ending.close();
            }
        }
    }
}
