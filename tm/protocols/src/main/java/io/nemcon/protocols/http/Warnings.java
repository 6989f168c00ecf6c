package io.nemcon.protocols.http;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Logs warnings that clients can cause, but not each one of a flood. Thread-safe. */
public final class Warnings {
    private final Logger log;
    private final String kind;
    private long minuteBeganNanos = System.nanoTime();
    private int count;

    public Warnings(Logger log) {
        this(log, "warnings of this kind");
    }

    /** @param kind how the notice of a flood calls these warnings */
    public Warnings(Logger log, String kind) {
        this.log = log;
        this.kind = kind;
    }

    public void warn(String message) {
        if (mayWarn()) {
            log.warn("{}", message);
        } else {
            log.debug("{}", message);
        }
    }

    private synchronized boolean mayWarn() {
        if (System.nanoTime() - minuteBeganNanos >= TimeUnit.MINUTES.toNanos(1)) {
            minuteBeganNanos = System.nanoTime();
            count = 0;
        }
        if (++count == HttpLimits.WARNINGS_PER_MINUTE_MAX + 1) {
            log.warn("further {} in this minute are logged at the level DEBUG", kind);
        }
        return count <= HttpLimits.WARNINGS_PER_MINUTE_MAX;
    }
}
