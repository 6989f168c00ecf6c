package io.nemcon.server.tree.mirror;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Logs the current problem when it has changed, but at most once a minute. One that has to wait is logged later if it
 * still exists. Not thread-safe.
 */
final class ProblemLog {

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Consumer<String> log;
    private String current = "";
    private String logged = "";
    private long loggedNanos;

    ProblemLog(Consumer<String> log, long nowNanos) {
        this.log = log;
        this.loggedNanos = nowNanos - INTERVAL_NANOS;
    }

    /** @param problem empty if there is none any more */
    void set(String problem) {
        current = problem;
        logged = problem.isEmpty() ? "" : logged;
    }

    void tick(long nowNanos) {
        if (!current.equals(logged) && nowNanos - loggedNanos >= INTERVAL_NANOS) {
            logged = current;
            loggedNanos = nowNanos;
            log.accept(current);
        }
    }
}
