package io.nemcon.agent.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for a driver's call on another thread as if it ran on this one, where an interrupt would not end it. */
public final class Uninterruptible {

    private Uninterruptible() {}

    /** Waits for the result. An interrupt does not end the wait; the thread stays interrupted. */
    public static <C> C await(CompletableFuture<C> call, long nanos) throws TimeoutException, ExecutionException {
        long start = System.nanoTime();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return call.get(Math.max(0, nanos - (System.nanoTime() - start)), TimeUnit.NANOSECONDS);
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
}
