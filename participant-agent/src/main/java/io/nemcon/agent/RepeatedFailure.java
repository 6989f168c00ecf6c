package io.nemcon.agent;

import io.nemcon.node.host.Host;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Logs a recurring failure when it begins, then once a minute with a count, and once when it is over. */
final class RepeatedFailure {

    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Host host;
    private final Logger log;
    private final String what;
    private int count;
    private long loggedNs;

    RepeatedFailure(Host host, Logger log, String what) {
        this.host = host;
        this.log = log;
        this.what = what;
    }

    void happened(Exception failure) {
        long nowNs = host.nanoTime();
        count++;
        if (count == 1 || nowNs - loggedNs >= REPEAT_NS) {
            loggedNs = nowNs;
            log.warn("{} failed {} times, trying again: {}", what, count, message(failure));
        }
    }

    static String message(Exception failure) {
        Throwable cause = failure.getCause();
        return failure.getMessage() + (cause == null ? "" : ": " + cause.getMessage());
    }

    void over() {
        if (count > 0) {
            log.info("{} works again after {} failures", what, count);
            count = 0;
        }
    }
}
