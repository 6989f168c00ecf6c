package io.nemcon.client.lock;

import io.nemcon.core.id.Gtrid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Locks that open transactions keep after their owners gave them back. Otherwise the next holder could read rows before
 * they are committed. Each is kept until its transaction has ended. Thread-safe.
 */
final class KeptGrants {

    /** The lists are immutable. */
    private final Map<Gtrid, List<Grant>> kept = new ConcurrentHashMap<>();

    void keep(OpenTransaction transaction, Grant grant) {
        List<Grant> all =
                kept.compute(transaction.gtrid(), (id, before) -> with(before == null ? List.of() : before, grant));
        if (all.size() == 1) {
            transaction.whenOver(() -> over(transaction.gtrid()));
        }
    }

    private static List<Grant> with(List<Grant> before, Grant grant) {
        if (before.contains(grant)) {
            return before;
        }
        grant.retain();
        List<Grant> all = new ArrayList<>(before);
        all.add(grant);
        return List.copyOf(all);
    }

    private void over(Gtrid transaction) {
        List<Grant> all = kept.remove(transaction);
        if (all != null) {
            all.forEach(Grant::releaseRetained);
        }
    }

    List<Grant> of(Gtrid transaction) {
        return kept.getOrDefault(transaction, List.of()); // not isEmpty() first: that errs while others change the map
    }
}
