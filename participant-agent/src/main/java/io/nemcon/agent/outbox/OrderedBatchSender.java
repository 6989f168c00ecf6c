package io.nemcon.agent.outbox;

import io.nemcon.node.host.Host;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends batches of outbox messages, one batch at a time, on as many threads as the concurrency allows. Thread-safe.
 *
 * <p>Separate threads call the target, so that the delivery thread never hangs in it. If a call is slow, the batch ends
 * and abandons that thread, and the next batch gets another one.
 *
 * <p>With a concurrency of 1, a batch waits for the call that is running. With more threads that would leave the others
 * idle, so a batch ends as soon as its time is over or it has no message for a free thread. The running calls go on,
 * the next batch skips their keys, and their threads then take its messages.
 */
final class OrderedBatchSender {

    /** Time between two checks for slow calls and for idle threads. */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * A batch that is being sent.
     *
     * @param stopping whether no further message should be sent
     * @param finished no call to the target begins for the batch once this is complete
     */
    private record Sending(OrderedBatch batch, BooleanSupplier stopping, CompletableFuture<Void> finished) {}

    /** A thread that calls the target. Guarded by the enclosing object. */
    private static final class Caller {

        /** When the thread was started, or began its latest call. */
        private long sinceNanos;

        Caller(long nowNanos) {
            sinceNanos = nowNanos;
        }
    }

    private final Host host;
    private final Host.Workforce threads;
    private final TargetCalls targetCalls;
    private final int concurrency;

    /** The threads that count towards the concurrency, which excludes those that were abandoned. */
    private final Set<Caller> callers = new HashSet<>();

    /** The callers that are about to take a message. */
    private final Set<Caller> freeCallers = new HashSet<>();

    private @Nullable Sending current;

    /** Whether a new batch may have messages for the threads that the current one leaves idle. */
    private boolean tableMayHaveMore;

    OrderedBatchSender(Host host, Host.Workforce threads, TargetCalls targetCalls, int concurrency) {
        this.host = host;
        this.threads = threads;
        this.targetCalls = targetCalls;
        this.concurrency = concurrency;
    }

    /**
     * Sends a batch, or a part of it. Messages may still be in flight when this returns, but no further call begins.
     *
     * @param stopping whether no further message should be sent
     */
    void send(List<WaitingMessage> messages, BooleanSupplier stopping) throws InterruptedException {
        Sending sending = new Sending(new OrderedBatch(messages), stopping, new CompletableFuture<>());
        try {
            start(sending);
            while (!sending.finished().isDone()) {
                try {
                    host.await(sending.finished(), CHECK_INTERVAL_NANOS);
                } catch (TimeoutException | ExecutionException notYet) {
                    check();
                }
            }
        } finally {
            finish();
        }
    }

    private synchronized void start(Sending sending) {
        abandonSlowCallers();
        current = sending;
        tableMayHaveMore = targetCalls.hasResults(); // Calls have ended while the batch was read.
        startCallersOrFinish();
    }

    private synchronized void check() {
        if (abandonSlowCallers()) {
            finish();
        } else {
            tableMayHaveMore = true;
            startCallersOrFinish();
        }
    }

    private boolean abandonSlowCallers() {
        long nowNanos = host.nanoTime();
        boolean any = callers.removeIf(caller -> nowNanos - caller.sinceNanos > TargetCalls.SLOW_CALL_NANOS);
        freeCallers.retainAll(callers);
        return any;
    }

    private synchronized void finish() {
        if (current != null) {
            current.finished().complete(null);
            current = null;
        }
    }

    /** Starts threads for the messages that are ready, or ends the batch. */
    private void startCallersOrFinish() {
        Sending sending = current;
        if (sending == null || (concurrency == 1 && !callers.isEmpty())) {
            return;
        }
        if (sending.stopping().getAsBoolean()) {
            finish();
            return;
        }
        long ready = sending.batch().countReady(targetCalls.topicsWithoutFreeThread(), concurrency);
        if (ready == 0) {
            boolean threadsIdle = concurrency > 1 && callers.size() - freeCallers.size() < concurrency;
            boolean topicsAtLimit = callers.isEmpty() && sending.batch().countReady(Set.of(), 1) > 0;
            if (sending.batch().isDone() || topicsAtLimit || (threadsIdle && tableMayHaveMore)) {
                finish();
            }
            return;
        }
        while (callers.size() < concurrency && freeCallers.size() < ready) {
            Caller caller = new Caller(host.nanoTime());
            if (!threads.execute(() -> callTarget(caller))) {
                if (callers.isEmpty()) {
                    finish(); // All threads are blocked in slow calls.
                }
                return;
            }
            callers.add(caller);
            freeCallers.add(caller);
        }
    }

    private void callTarget(Caller caller) {
        for (Runnable next = takeNextCall(caller); next != null; next = takeNextCall(caller)) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable takeNextCall(Caller caller) {
        freeCallers.remove(caller);
        Sending sending = current;
        if (sending != null && callers.contains(caller) && !sending.stopping().getAsBoolean()) {
            OrderedBatch.Taken taken = sending.batch().take(targetCalls.topicsWithoutFreeThread());
            if (taken != null) {
                Runnable call = targetCalls.registerCall(
                        taken.message(), delivered -> onResult(sending.batch(), taken, delivered));
                caller.sinceNanos = host.nanoTime();
                return call;
            }
        }
        callers.remove(caller);
        startCallersOrFinish();
        return null;
    }

    private synchronized void onResult(OrderedBatch batch, OrderedBatch.Taken taken, boolean delivered) {
        batch.onResult(taken, delivered);
        // The current batch has skipped the key of a message that an earlier batch has sent.
        tableMayHaveMore |= current != null && !current.batch().equals(batch);
        startCallersOrFinish();
    }
}
