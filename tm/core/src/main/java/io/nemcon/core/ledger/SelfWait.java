package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a transaction that spans several sessions from waiting for a lock that only its own end would free. The search
 * for deadlocks does not find that, because it knows only threads.
 *
 * <p>Two sessions of one transaction exclude each other like any others. Each has its own database connections, so the
 * second one would not see what the first one wrote under the lock, and the lock would not protect what it reads.
 *
 * @param claim a new claim of that transaction, neither granted nor queued
 */
record SelfWait(Ledger ledger, Gtrid gtrid, LedgerClaim claim) {

    /**
     * Returns the answer if the claim must not be made, and otherwise null.
     *
     * @param others claims of the same transaction, in any order
     */
    @Nullable
    Result refusal(List<LedgerClaim> others, boolean waits) {
        Set<LockName> wanted = new HashSet<>();
        claim.wants.forEach(want -> wanted.add(want.lock()));
        List<LedgerClaim> byTicket = new ArrayList<>(others); // the answer is part of the state
        byTicket.sort(Comparator.comparingLong(other -> other.ticket));
        for (LedgerClaim other : byTicket) {
            for (LockWant want : other.wants) {
                Lock lock = wanted.contains(want.lock()) ? ledger.locks.find(want.lock()) : null;
                Result refusal = lock == null ? null : refusal(lock, other, waits, others);
                if (refusal != null) {
                    return refusal;
                }
            }
        }
        return null;
    }

    private @Nullable Result refusal(Lock lock, LedgerClaim other, boolean waits, List<LedgerClaim> others) {
        if (other.lost) {
            return new Result.Refused("tx " + gtrid + " has lost lock " + lock.name + ", and can only roll back");
        }
        boolean sameSession = other.session.equals(claim.session);
        if (!sameSession && lock.isInTheWay(other, claim)) {
            return new Result.Refused("another process of tx " + gtrid + ", '" + ledger.nameOf(other.session) + "' ("
                    + other.session + "), " + (other.token == 0 ? "is waiting for" : "holds") + " lock " + lock.name
                    + ". The processes of a transaction do not see each other's uncommitted changes, so only one of"
                    + " them may take a lock. Take it only in the process that uses the data, and send all calls that"
                    + " need it to the same instance");
        }
        boolean skipsTheQueue = sameSession && other.token != 0;
        LedgerClaim last = waits && !skipsTheQueue ? lock.before(claim) : null;
        if (last != null && !others.contains(last)) {
            return new Result.LockDeadlock("tx " + gtrid + " has requested lock " + lock.name
                    + " before, and would wait behind a request of " + last.session + " that may wait for that one");
        }
        return null;
    }
}
