package io.nemcon.xa.doctor;

import io.nemcon.core.text.Durations;
import io.nemcon.xa.diagnosis.Finding;
import java.time.Duration;

/** Time limit of an examination, by the monotonic clock. */
final class TimeLeft {

    private final long beganNanos = System.nanoTime();
    private final Duration limit;

    TimeLeft(Duration limit) {
        this.limit = limit;
    }

    long millis() {
        return limit.minus(taken()).toMillis();
    }

    Duration taken() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }

    /** Returns the finding for a check that there is no time for. */
    Finding skip(String check) {
        return Finding.skipped(check, "the time limit of " + Durations.exact(limit.toMillis()) + " was reached");
    }
}
