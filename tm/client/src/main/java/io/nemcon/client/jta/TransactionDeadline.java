package io.nemcon.client.jta;

import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The time at which a transaction times out. Immutable.
 *
 * @param host has the clock that counts
 * @param timeoutMs the whole timeout
 * @param atNanos when it is over, by {@link Host#nanoTime}
 */
record TransactionDeadline(Host host, long timeoutMs, long atNanos) {

    static TransactionDeadline in(long timeoutMs, Host host) {
        return new TransactionDeadline(host, timeoutMs, host.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    long begunNanos() {
        return atNanos - TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    long nanosLeft() {
        return atNanos - host.nanoTime();
    }

    /**
     * Waits for an answer of the group until this time, by {@link Host#nanoTime}. An interrupt is kept for later: what
     * is handed to the log can't be taken back.
     */
    <T> T await(CompletableFuture<T> answer, long untilNanos) throws ExecutionException, TimeoutException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return host.await(answer, Math.max(0, untilNanos - host.nanoTime()));
                } catch (InterruptedException later) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Describes the timeout, for messages; follows a colon. */
    String describe() {
        return "it timed out after " + Durations.exact(timeoutMs);
    }
}
