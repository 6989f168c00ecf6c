package io.nemcon.xa.spi;

import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Time limit of one verification, with pauses between its attempts that grow. Not thread-safe. */
public final class Deadline {

    private static final long PAUSE_FIRST_MS = 5;
    private static final long PAUSE_MAX_MS = 200;

    private final Host host;
    private final long startNanos;
    private final long lengthNanos;
    private long pauseMs = PAUSE_FIRST_MS;

    public Deadline(Duration length) {
        this(length, Host.real());
    }

    /** @param host has the clock that counts */
    public Deadline(Duration length, Host host) {
        this.host = host;
        this.startNanos = host.nanoTime();
        this.lengthNanos = length.toNanos();
    }

    public long millisLeft() {
        return TimeUnit.NANOSECONDS.toMillis(lengthNanos - (host.nanoTime() - startNanos));
    }

    /**
     * Waits a little, longer each time; returns false if the time is over. An interrupt does not end the short wait;
     * the thread stays interrupted.
     */
    public boolean pause() {
        long left = millisLeft();
        if (left <= 0) {
            return false;
        }
        sleepUninterruptibly(TimeUnit.MILLISECONDS.toNanos(Math.min(pauseMs, left)));
        pauseMs = Math.min(pauseMs * 2, PAUSE_MAX_MS);
        return true;
    }

    private void sleepUninterruptibly(long nanos) {
        long untilNanos = host.nanoTime() + nanos;
        boolean interrupted = false;
        for (long leftNanos = nanos; leftNanos > 0; leftNanos = untilNanos - host.nanoTime()) {
            try {
                host.sleep(leftNanos);
                break;
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
