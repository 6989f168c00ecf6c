package io.nemcon.node;

import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Confirms for many heartbeats at once that this node leads. Each confirmation is a question to the other nodes, and a
 * thousand clients beat hundreds of times a second. The first heartbeat after a pause is confirmed without delay.
 * Thread-safe.
 */
final class SharedConfirmation implements AutoCloseable {

    /** Time between two questions. No client waits for the answer to its heartbeat. */
    static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private record Waiting(CompletableFuture<?> answer, Runnable action) {}

    private final Host host;
    private final Host.Timer timer;
    private final LedgerReads reads;
    private final Asked asked;

    // The remaining fields are guarded by this object's monitor.
    private List<Waiting> waiting = new ArrayList<>();
    private long askedNs;
    private boolean timed;

    SharedConfirmation(Host host, Host.Timer timer, LedgerReads reads, Asked asked) {
        this.host = host;
        this.timer = timer;
        this.reads = reads;
        this.asked = asked;
        this.askedNs = host.nanoTime() - PAUSE_NS;
    }

    /** Runs the action on the apply thread once the group has confirmed, after this call, that this node leads. */
    void confirm(CompletableFuture<?> answer, Runnable action) {
        synchronized (this) {
            waiting.add(new Waiting(answer, action));
            long leftNs = askedNs + PAUSE_NS - host.nanoTime();
            timed = timed || leftNs > 0 && timer.schedule(this::ask, leftNs);
            if (timed) {
                return;
            }
        }
        ask();
    }

    private void ask() {
        List<Waiting> all;
        synchronized (this) {
            all = waiting;
            waiting = new ArrayList<>();
            askedNs = host.nanoTime();
            timed = false;
        }
        if (all.isEmpty()) {
            return;
        }
        CompletableFuture<Void> confirmed = new CompletableFuture<>();
        confirmed.whenComplete((done, failure) -> {
            if (failure != null) {
                all.forEach(one -> one.answer.completeExceptionally(failure));
            }
        });
        reads.confirm(
                confirmed,
                () -> all.forEach(one -> asked.run(one.answer, GroupException.Knowledge.UNKNOWN, one.action)));
    }

    /** Asks for those that wait, since the timer no longer will. To be called after the timer is closed. */
    @Override
    public void close() {
        ask();
    }
}
