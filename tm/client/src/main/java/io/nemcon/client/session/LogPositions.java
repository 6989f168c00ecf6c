package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DeciderCommand.Reached;
import io.nemcon.node.host.NeededTimer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Tells the group, about once a second, where the write-ahead log of each database stood at this process's newest
 * commit. So every process notices a standby that lacks the commit, also if this one is idle or gone. Thread-safe.
 */
public final class LogPositions {

    private static final long INTERVAL_MS = 1_000;

    private final Sessions sessions;
    private final Map<ResourceName, Reached> unreported = new ConcurrentHashMap<>();
    private final NeededTimer timer;
    private final AtomicBoolean dueBeforeFinishing = new AtomicBoolean();

    /** The last messages. No others are sent while the group has not answered them. */
    private volatile CompletableFuture<Void> underWay = CompletableFuture.completedFuture(null);

    LogPositions(Sessions sessions) {
        this.sessions = sessions;
        this.timer = sessions.whileNeeded(INTERVAL_MS, () -> !unreported.isEmpty(), this::sendUnlessUnderWay);
    }

    /** Never blocks. */
    public void add(Reached position) {
        unreported.put(position.resource(), position);
        timer.wake();
    }

    /** Like {@link #add}, and has the position sent by the next {@link #beforeFinishing} at the latest. */
    public void addBeforeFinishing(Reached position) {
        add(position);
        dueBeforeFinishing.set(true);
    }

    /** Called before branches are reported as finished. */
    void beforeFinishing() {
        if (dueBeforeFinishing.getAndSet(false)) {
            var unused = send();
        }
    }

    private void sendUnlessUnderWay() {
        if (underWay.isDone()) {
            underWay = send();
        }
    }

    /** Sends all that is not acknowledged. Completes when that is answered, or has failed. */
    public CompletableFuture<Void> send() {
        return CompletableFuture.allOf(unreported.values().stream()
                .map(position -> sessions.request(position)
                        .handle((result, failure) ->
                                isOver(failure) && unreported.remove(position.resource(), position)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** A group that is still being upgraded refuses the command, and would do so again. */
    private static boolean isOver(@Nullable Throwable failure) {
        return failure == null || Sessions.isRefusal(failure);
    }
}
