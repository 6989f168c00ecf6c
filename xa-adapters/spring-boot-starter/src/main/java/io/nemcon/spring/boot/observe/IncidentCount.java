package io.nemcon.spring.boot.observe;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.IncidentAdvice;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The number of open incidents in the ledger. Never blocks: returns the last answer, and asks for a newer one every ten
 * seconds at most. The number is NaN while it is not known, as for a role that may not read incidents. Thread-safe.
 */
final class IncidentCount {

    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Nemcon nemcon;
    private final AtomicLong askedNanos = new AtomicLong(System.nanoTime() - ASK_EVERY_NANOS);

    /** Null until the group has answered, and while it does not. */
    private volatile @Nullable List<Answer.IncidentInfo> open;

    IncidentCount(Nemcon nemcon) {
        this.nemcon = nemcon;
    }

    double open() {
        return count(any -> true);
    }

    /** Counts either the minor incidents, or all others. */
    double open(boolean minor) {
        return count(one -> IncidentAdvice.isMinor(one) == minor);
    }

    private double count(Predicate<Answer.IncidentInfo> counted) {
        refresh();
        List<Answer.IncidentInfo> known = open;
        return known == null
                ? Double.NaN
                : (double) known.stream().filter(counted).count();
    }

    /** Asks for a newer answer if that is due. */
    void refresh() {
        long asked = askedNanos.get();
        long now = System.nanoTime();
        if (now - asked >= ASK_EVERY_NANOS && askedNanos.compareAndSet(asked, now)) {
            nemcon.agentPort()
                    .query(Query.Incidents.open())
                    .whenComplete((answer, failure) ->
                            open = answer instanceof Answer.Incidents known ? known.incidents() : null);
        }
    }
}
