package io.nemcon.node;

import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clock that a leader stamps its entries with, which is the ledger's only time.
 *
 * <p>It starts from the time of the leader before, as seen in its entries ({@link LeadersTime}), or else from the wall
 * clock at the start of the process, and advances with the monotonic clock. The wall clock corrects it only slowly. If
 * the ledger's time stood still because somebody sets the leader's clock back by an hour, agents would wait an hour
 * longer for owners to finish. If it followed a clock that is set a week ahead for a moment, outcomes would be
 * forgotten too early.
 *
 * <p>So it never goes back or stands still. While the wall clock is ahead, it catches up by a tenth of the time that
 * passes, as clocks are slewed. While the wall clock is behind, because this time began with a clock that was weeks
 * ahead, it runs at half speed until both agree; timeouts measured by it take twice as long meanwhile. Thread-safe.
 */
final class EntryTime {

    private static final Logger LOG = LoggerFactory.getLogger(EntryTime.class);

    /** Milliseconds that pass for each one that is caught up. */
    static final long SLEW = 10;

    /** Milliseconds that pass for each one that is held back. */
    static final long WAIT = 2;

    /** The wall clock has an effect only after it was behind for this long. */
    private static final long BEHIND_MIN_NS = TimeUnit.MINUTES.toNanos(1);

    /** Difference between the ledger's time and the wall clock from which a warning is logged. */
    private static final long WARNED_MS = TimeUnit.HOURS.toMillis(1);

    /** Largest correction at one reading: weeks may have passed since the last one. */
    private static final long ALLOWED_MAX_NS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Time of the ledger at one reading of the monotonic clock, and the correction that is still allowed.
     *
     * @param lookedNanos when the wall clock was last compared
     * @param allowedNs by how much the time may be moved now, forward or back
     * @param behindNs for how long the wall clock has been behind
     */
    private record Reading(long millis, long atNanos, long lookedNanos, long allowedNs, long behindNs) {

        static Reading of(long millis, long nanos) {
            return new Reading(millis, nanos, nanos, 0, 0);
        }

        long at(long nanos) {
            return millis + TimeUnit.NANOSECONDS.toMillis(nanos - atNanos);
        }

        Reading towards(long wallMillis, long nanos) {
            long aheadMs = wallMillis - at(nanos);
            return aheadMs < 0 ? waiting(-aheadMs, nanos) : caughtUp(aheadMs, nanos);
        }

        private Reading caughtUp(long aheadMs, long nanos) {
            if (aheadMs == 0) {
                return new Reading(millis, atNanos, nanos, 0, 0);
            }
            long before = behindNs == 0 ? allowedNs : 0;
            long nowAllowedNs = Math.min(before + (nanos - lookedNanos) / SLEW, ALLOWED_MAX_NS);
            long stepMs = Math.min(aheadMs, TimeUnit.NANOSECONDS.toMillis(nowAllowedNs));
            return new Reading(
                    millis + stepMs, atNanos, nanos, nowAllowedNs - TimeUnit.MILLISECONDS.toNanos(stepMs), 0);
        }

        private Reading waiting(long behindMs, long nanos) {
            long passedNs = nanos - lookedNanos;
            long nowBehindNs = behindNs + Math.min(passedNs, BEHIND_MIN_NS);
            if (behindNs < BEHIND_MIN_NS) {
                return new Reading(millis, atNanos, nanos, 0, nowBehindNs);
            }
            long nowAllowedNs = Math.min(allowedNs + passedNs / WAIT, BEHIND_MIN_NS);
            long passedMs = at(nanos) - at(lookedNanos); // the time may slow down, but never goes back
            long stepMs = Math.min(Math.min(behindMs, passedMs), TimeUnit.NANOSECONDS.toMillis(nowAllowedNs));
            return new Reading(
                    millis - stepMs,
                    atNanos,
                    nanos,
                    nowAllowedNs - TimeUnit.MILLISECONDS.toNanos(stepMs),
                    BEHIND_MIN_NS);
        }
    }

    private final Host host;
    private final LeadersTime leaders = new LeadersTime();
    private final AtomicReference<Reading> reading;

    EntryTime(Host host) {
        this.host = host;
        this.reading = new AtomicReference<>(Reading.of(host.currentTimeMillis(), host.nanoTime()));
    }

    /** The current time for an entry, in milliseconds since 1970. */
    long millis() {
        long wallMillis = host.currentTimeMillis();
        long nanos = host.nanoTime();
        return reading.updateAndGet(last -> last.towards(wallMillis, nanos)).at(nanos);
    }

    /** Notes the time of an entry from another leader. Apply thread only, as is {@link #lead}. */
    void heard(long entryMs) {
        leaders.heard(entryMs, host.nanoTime());
    }

    /**
     * Continues the time of the leader before, now that this node leads. Returns the current time.
     *
     * @param newestMs time of the newest entry
     */
    long lead(long newestMs) {
        long nanos = host.nanoTime();
        leaders.at(nanos).ifPresent(millis -> goOnFrom(millis, nanos));
        leaders.forget();
        return atLeast(newestMs);
    }

    private void goOnFrom(long millis, long nanos) {
        long aheadMs = host.currentTimeMillis() - millis;
        if (aheadMs > WARNED_MS) {
            LOG.warn(
                    "this machine's clock is {} ahead of the previous leader's: the ledger's time runs 10 % faster"
                            + " until it has caught up; check the clocks",
                    Durations.rounded(aheadMs));
        }
        reading.set(Reading.of(millis, nanos));
    }

    /**
     * Moves the time forward to that of the newest entry if it is behind, whatever the clocks here say. Returns the
     * current time.
     */
    private long atLeast(long millis) {
        long nanos = host.nanoTime();
        long aheadMs = millis - host.currentTimeMillis();
        if (aheadMs > WARNED_MS) {
            LOG.warn(
                    "this machine's clock is {} behind the time of the newest log entry: the ledger's time runs at"
                            + " half speed until the clock has caught up; check the clocks",
                    Durations.rounded(aheadMs));
        }
        return reading.updateAndGet(last -> last.at(nanos) >= millis ? last : Reading.of(millis, nanos))
                .at(nanos);
    }
}
