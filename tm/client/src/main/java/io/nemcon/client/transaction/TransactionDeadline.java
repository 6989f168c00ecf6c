package io.nemcon.client.transaction;

import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The time at which a transaction times out. Immutable.
 *
 * @param host provides the clock
 * @param timeoutMs the length of the timeout
 * @param expiresAtNanos when the timeout expires, by {@link Host#nanoTime}
 */
public record TransactionDeadline(Host host, long timeoutMs, long expiresAtNanos) {

    public static TransactionDeadline fromNow(long timeoutMs, Host host) {
        return new TransactionDeadline(host, timeoutMs, host.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    long startedAtNanos() {
        return expiresAtNanos - TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    public long nanosLeft() {
        return expiresAtNanos - host.nanoTime();
    }

    /**
     * Waits for a response from the coordinator until the given {@link Host#nanoTime}. An interrupt does not end the
     * wait, because a request cannot be withdrawn from the log; the interrupt flag is restored afterwards.
     */
    public <T> T awaitUninterruptibly(CompletableFuture<T> response, long untilNanos)
            throws ExecutionException, TimeoutException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return host.await(response, Math.max(0, untilNanos - host.nanoTime()));
                } catch (InterruptedException deferred) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Pauses until the given {@link Host#nanoTime}, in spite of interrupts. */
    public void sleepUntil(long untilNanos) {
        try {
            awaitUninterruptibly(new CompletableFuture<Void>(), untilNanos);
        } catch (ExecutionException | TimeoutException elapsed) {
            return; // Nothing completes that future.
        }
    }

    /** Describes the timeout, for messages; follows a colon. */
    public String describe() {
        return "it timed out after " + Durations.exact(timeoutMs);
    }
}
