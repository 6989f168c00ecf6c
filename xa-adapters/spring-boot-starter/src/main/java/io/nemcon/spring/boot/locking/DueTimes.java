package io.nemcon.spring.boot.locking;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.Deque;
import org.springframework.scheduling.support.CronExpression;

/**
 * The due times of a job. Immutable.
 *
 * @param catchUp how many of them may be pending
 */
record DueTimes(CronExpression cron, ZoneId zone, int catchUp) {

    static final int CATCH_UP_MAX = 10_000;

    DueTimes {
        if (catchUp < 1 || catchUp > CATCH_UP_MAX) {
            throw new IllegalArgumentException("catchUp must be between 1 and " + CATCH_UP_MAX + ", but is " + catchUp);
        }
        if (cron.next(Instant.EPOCH.atZone(zone)) == null) {
            throw new IllegalArgumentException("the schedule '" + cron + "' is never due");
        }
    }

    /** Returns the first due time after this instant. */
    Instant after(Instant instant) {
        ZonedDateTime next = cron.next(instant.atZone(zone));
        if (next == null) {
            throw new IllegalStateException("the schedule '" + cron + "' has no due time after " + instant);
        }
        return next.toInstant();
    }

    /**
     * Returns the due time to run next: the oldest pending one within the limit, or else the first in the future. The
     * search goes back from now in doubling steps, so that its cost does not depend on the length of an outage.
     */
    Instant next(Instant last, Instant now) {
        for (Duration back = Duration.ofSeconds(catchUp); ; back = back.multipliedBy(2)) {
            boolean reachesLast = !now.minus(back).isAfter(last);
            Deque<Instant> newest = newestBetween(reachesLast ? last : now.minus(back), now);
            if (reachesLast || newest.size() == catchUp) {
                return newest.isEmpty() ? after(last) : newest.getFirst();
            }
        }
    }

    private Deque<Instant> newestBetween(Instant exclusive, Instant inclusive) {
        Deque<Instant> newest = new ArrayDeque<>();
        for (Instant due = after(exclusive); !due.isAfter(inclusive); due = after(due)) {
            if (newest.size() == catchUp) {
                newest.removeFirst();
            }
            newest.addLast(due);
        }
        return newest;
    }
}
