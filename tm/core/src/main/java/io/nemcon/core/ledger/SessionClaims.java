package io.nemcon.core.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The claims of one session on locks. */
final class SessionClaims {

    final TreeMap<Long, LedgerClaim> byNumber = new TreeMap<>();

    /** Claims of transactions, by their sequences. */
    final TreeMap<Long, List<LedgerClaim>> bySequence = new TreeMap<>();

    /** The {@link Footprint} of its claims. */
    long bytes;

    /** Adds the claim; false if it was there. */
    boolean add(LedgerClaim claim) {
        boolean isNew = byNumber.put(claim.number, claim) == null;
        if (isNew && claim.sequence > 0) {
            bySequence
                    .computeIfAbsent(claim.sequence, sequence -> new ArrayList<>(1))
                    .add(claim);
        }
        return isNew;
    }

    /** Removes the claim; false if it was not there. */
    boolean remove(LedgerClaim claim) {
        List<LedgerClaim> ofTransaction = bySequence.get(claim.sequence);
        if (ofTransaction != null && ofTransaction.remove(claim) && ofTransaction.isEmpty()) {
            bySequence.remove(claim.sequence);
        }
        return byNumber.remove(claim.number) != null;
    }

    /** Whether any transaction below this sequence has claims. */
    boolean anyBelow(long sequence) {
        return !bySequence.isEmpty() && bySequence.firstKey() < sequence;
    }
}
