package io.nemcon.spring.boot.observe;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.IncidentAdvice;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The number of open incidents in the ledger. Never blocks: returns the last answer, and asks for a newer one every ten
 * seconds at most. The number is NaN while it is not known. A group is asked for its status, because an application may
 * not list its incidents. Thread-safe.
 */
final class IncidentCount {

    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Nemcon nemcon;
    private final AtomicLong askedNanos = new AtomicLong(System.nanoTime() - ASK_EVERY_NANOS);

    /** Null until the ledger has answered, and while it does not. */
    private volatile @Nullable Answer last;

    IncidentCount(Nemcon nemcon) {
        this.nemcon = nemcon;
    }

    double open() {
        refresh();
        Answer known = last;
        if (known instanceof Answer.Incidents listed) {
            return listed.incidents().size();
        }
        return known instanceof Answer.Status status ? status.incidentsOpen() : Double.NaN;
    }

    /** Counts either the minor incidents of an embedded ledger, or all its others. */
    double open(boolean minor) {
        refresh();
        return last instanceof Answer.Incidents listed
                ? (double) listed.incidents().stream()
                        .filter(one -> IncidentAdvice.isMinor(one) == minor)
                        .count()
                : Double.NaN;
    }

    /** Asks for a newer answer if that is due. */
    void refresh() {
        long asked = askedNanos.get();
        long now = System.nanoTime();
        if (now - asked >= ASK_EVERY_NANOS && askedNanos.compareAndSet(asked, now)) {
            Query query = nemcon.agentPort().isEmbedded() ? Query.Incidents.open() : new Query.Status();
            nemcon.agentPort().query(query).whenComplete((answer, failure) -> last = answer);
        }
    }
}
