package io.nemcon.client.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls several databases on one thread and waits for their answers side by side: while one call waits, the next one
 * begins. The connection says when it waits, by {@link #waiting}.
 *
 * <p>A second thread would do that too. But to wake it, and to be woken by it, costs a transaction 0.08 ms of processor
 * time, a sixth of all, and takes up to 0.2 ms in each phase.
 *
 * <p>A call goes on only when those that began after it have ended. So it should have one message to send, before its
 * first wait: a second one would wait for the other databases too.
 */
public final class Overlap<T> {

    /** Most calls that should overlap, because each runs on the stack of the one before. */
    public static final int CALLS_MAX = 8;

    private static final ThreadLocal<@Nullable Overlap<?>> CURRENT = new ThreadLocal<>();

    /** False as long as no calls have overlapped, as in an application with one database: reads then skip the rest. */
    private static volatile boolean used;

    private final List<Supplier<T>> calls;
    private final List<@Nullable T> results;
    private int begun;
    private @Nullable Throwable failure;

    private Overlap(List<Supplier<T>> calls) {
        this.calls = calls;
        this.results = new ArrayList<>(calls.size());
        calls.forEach(call -> results.add(null));
    }

    /**
     * Runs the calls and returns their results, in the same order. Each begins when the one before waits or, at the
     * latest, has ended. If some throw, the first exception is thrown when all have ended.
     */
    @SuppressWarnings("NullAway") // each call has left its result, or an exception
    public static <T> List<T> all(List<Supplier<T>> calls) {
        if (!used) {
            used = true;
        }
        Overlap<T> overlap = new Overlap<>(calls);
        Overlap<?> outer = CURRENT.get();
        CURRENT.set(overlap);
        try {
            while (overlap.begun < calls.size()) {
                overlap.next();
            }
        } finally {
            CURRENT.set(outer);
        }
        if (overlap.failure instanceof Error error) {
            throw error;
        } else if (overlap.failure instanceof RuntimeException exception) {
            throw exception;
        }
        return overlap.results;
    }

    /** Whether {@link #waiting} may have something to do on some thread. */
    public static boolean isUsed() {
        return used;
    }

    /**
     * The calling thread is about to wait for an answer: first begins its next call, if there is one. Returns whether
     * there was.
     */
    public static boolean waiting() {
        Overlap<?> current = CURRENT.get();
        if (current == null || current.begun == current.calls.size()) {
            return false;
        }
        current.next();
        return true;
    }

    private void next() {
        int index = begun++;
        try {
            results.set(index, calls.get(index).get());
        } catch (RuntimeException | Error thrown) { // must not reach the driver that waits, in the midst of an answer
            if (failure == null) {
                failure = thrown;
            } else if (failure != thrown) {
                failure.addSuppressed(thrown);
            }
        }
    }
}
