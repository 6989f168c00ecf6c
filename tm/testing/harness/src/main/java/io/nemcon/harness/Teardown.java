package io.nemcon.harness;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends everything that a run has started, the last thing first, however the run ends. Thread-safe.
 *
 * <p>It is its own shutdown hook, so that Ctrl-C leaves nothing behind either.
 */
public final class Teardown implements AutoCloseable {

    /** Ends something; throws an exception if that fails. */
    @FunctionalInterface
    public interface Ending {
        void end() throws Exception;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Teardown.class);

    private final Deque<Ending> endings = new ArrayDeque<>();
    private final Thread hook = new Thread(this::endAll, "teardown");
    private volatile boolean byHook;

    public Teardown() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Adds something that is to be ended. Ends it at once if the process is shutting down. */
    public <T extends AutoCloseable> T add(T started) {
        addEnding(started::close);
        return started;
    }

    public void addEnding(Ending ending) {
        boolean tooLate;
        synchronized (endings) {
            tooLate = byHook;
            if (!tooLate) {
                endings.push(ending);
            }
        }
        if (tooLate) {
            end(ending);
        }
    }

    /** Whether the process is being ended from outside, so that failures from now on mean nothing. */
    public boolean interrupted() {
        return byHook;
    }

    private void endAll() {
        if (Thread.currentThread() == hook) {
            synchronized (endings) {
                byHook = true;
            }
        }
        for (Ending next = next(); next != null; next = next()) {
            end(next);
        }
    }

    private @Nullable Ending next() {
        synchronized (endings) {
            return endings.poll();
        }
    }

    /** Logs a failure, so that the others are ended too. */
    private static void end(Ending ending) {
        try {
            ending.end();
        } catch (Exception e) {
            LOG.warn("a part of this run did not end cleanly", e);
        }
    }

    @Override
    public void close() {
        endAll();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The hook is running, and does the same.
        }
    }
}
