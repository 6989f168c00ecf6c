package io.nemcon.spring.boot.observe;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.IncidentAdvice;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The number of open incidents in the ledger. Never blocks: returns the last answer, and asks for a newer one every ten
 * seconds at most. Thread-safe.
 */
final class IncidentCount {

    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Nemcon nemcon;
    private final AtomicLong askedNanos = new AtomicLong(System.nanoTime() - ASK_EVERY_NANOS);
    private volatile List<Answer.IncidentInfo> open = List.of();

    IncidentCount(Nemcon nemcon) {
        this.nemcon = nemcon;
    }

    int open() {
        return latest().size();
    }

    /** Counts either the minor incidents, or all others. */
    int open(boolean minor) {
        return (int) latest().stream()
                .filter(one -> IncidentAdvice.isMinor(one) == minor)
                .count();
    }

    private List<Answer.IncidentInfo> latest() {
        long asked = askedNanos.get();
        long now = System.nanoTime();
        if (now - asked >= ASK_EVERY_NANOS && askedNanos.compareAndSet(asked, now)) {
            nemcon.agentPort().query(Query.Incidents.open()).thenAccept(answer -> {
                if (answer instanceof Answer.Incidents known) {
                    open = known.incidents();
                }
            });
        }
        return open;
    }
}
