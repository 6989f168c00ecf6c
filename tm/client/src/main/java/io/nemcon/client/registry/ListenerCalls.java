package io.nemcon.client.registry;

import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.node.host.Host;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls one listener, with one change after another, on threads that it may block. Thread-safe.
 *
 * <p>Keeps only what the listener is still to be told, no copy of the state: a process may watch a large service a
 * thousand times.
 */
final class ListenerCalls {

    /**
     * Limit of changes that wait for a slow listener. Beyond it they are dropped, and the listener is told the whole
     * state.
     */
    static final int WAITING_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ListenerCalls.class);

    private final Host.Workforce threads;
    private final ServiceListener listener;
    private final Runnable stateWanted;

    /** The whole state, to be told before {@link #waiting}; null if there is none to tell. */
    private @Nullable List<RegisteredInstance> state;

    private final Queue<Change> waiting = new ArrayDeque<>();

    private enum Missing {
        NOTHING,
        /** Changes were dropped. The whole state is needed, and is asked for once the listener has returned. */
        STATE,
        STATE_ASKED_FOR
    }

    private Missing missing = Missing.NOTHING;
    private boolean running;
    private boolean closed;

    /** @param stateWanted has the whole state sent again, soon; called on the listener's thread */
    ListenerCalls(Host.Workforce threads, ServiceListener listener, Runnable stateWanted) {
        this.threads = threads;
        this.listener = listener;
        this.stateWanted = stateWanted;
    }

    synchronized void told(boolean fresh, List<Change> changes) {
        if (fresh) {
            waiting.clear();
            state = instancesOf(changes);
            missing = Missing.NOTHING;
        } else if (missing == Missing.NOTHING && waiting.size() + changes.size() > WAITING_MAX) {
            waiting.clear();
            state = null;
            missing = Missing.STATE;
        } else if (missing == Missing.NOTHING) {
            waiting.addAll(changes);
        }
        if (!running && !closed && missing != Missing.STATE_ASKED_FOR) {
            running = threads.execute(this::run); // no thread took it: the next change tries again
        }
    }

    private static List<RegisteredInstance> instancesOf(List<Change> state) {
        List<RegisteredInstance> instances = new ArrayList<>(state.size());
        for (Change change : state) {
            if (change instanceof Change.InstanceChanged there) {
                instances.add(there.instance());
            }
        }
        return List.copyOf(instances);
    }

    synchronized void close() {
        closed = true;
    }

    private void run() {
        Runnable call;
        while ((call = next()) != null) {
            try {
                call.run();
            } catch (RuntimeException failed) { // a failing listener is told the next change too
                LOG.error("a service registry listener threw an exception", failed);
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        if (closed) {
            return null;
        }
        if (missing == Missing.STATE) {
            missing = Missing.STATE_ASKED_FOR;
            return stateWanted;
        }
        List<RegisteredInstance> all = state;
        if (all != null) {
            state = null;
            return () -> listener.state(all);
        }
        Change change = waiting.poll();
        running = change != null;
        return change == null ? null : () -> tell(change);
    }

    private void tell(Change change) {
        if (change instanceof Change.InstanceChanged changed) {
            listener.changed(changed.instance());
        } else if (change instanceof Change.InstanceRemoved removed) {
            listener.removed(removed.instance(), removed.reason());
        }
    }
}
