package io.nemcon.core.ledger;

import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.deadlock.WaitFacts;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockWant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the questions of the search for deadlocks from the current ledger. Changes nothing. */
public record LedgerWaits(Supplier<Ledger> ledger) implements WaitFacts {

    /** Requests for locks that one question follows. */
    private static final int CLAIMS_MAX = 1_000;

    @Override
    public List<SessionId> sessionsOf(Gtrid gtrid) {
        List<SessionId> sessions = new ArrayList<>(List.of(gtrid.session()));
        sessions.addAll(ledger.get().joinsOf(gtrid));
        return sessions;
    }

    @Override
    public String nameOf(SessionId session) {
        return ledger.get().nameOf(session);
    }

    /**
     * Follows the wait through the first request of each queue, and through threads that hold one lock and wait for
     * another, because those need not be in a transaction. Any holder of a semaphore may end a wait for it, so such a
     * wait has no blocker.
     */
    @Override
    public List<LockBlocker> blockersOf(LockHolder.Claim claim) {
        LockTable locks = ledger.get().locks;
        LedgerClaim start = locks.find(claim.session(), claim.number());
        if (start == null || start.token != 0) {
            return List.of();
        }
        List<LockBlocker> found = new ArrayList<>();
        List<LedgerClaim> waiters = new ArrayList<>(List.of(start));
        for (int i = 0; i < waiters.size() && found.size() < CLAIMS_MAX; i++) {
            for (LockWant want : waiters.get(i).wants) {
                Lock lock = want.isSemaphore() ? null : locks.find(want.lock());
                if (lock != null) {
                    addBlockers(lock, waiters.get(i), found, waiters);
                }
            }
        }
        return found;
    }

    private void addBlockers(Lock lock, LedgerClaim waiter, List<LockBlocker> found, List<LedgerClaim> waiters) {
        follow(lock.first(), waiters);
        for (LedgerClaim holder : lock.holders()) {
            if (found.size() >= CLAIMS_MAX || !lock.isInTheWay(holder, waiter)) {
                continue;
            }
            String name = lock.name.value();
            holder.committing.forEach(gtrid -> found.add(new LockBlocker(name, new LockHolder.Transaction(gtrid))));
            if (lock.keepsWaiting(holder, waiter)) {
                LockHolder owner = ownerOf(holder);
                found.add(new LockBlocker(name, owner));
                if (owner instanceof LockHolder.Claim) {
                    follow(ledger.get().locks.ofThread(holder).wait(new SearchBudget()), waiters);
                }
            }
        }
    }

    private static void follow(@Nullable LedgerClaim next, List<LedgerClaim> waiters) {
        if (next != null && waiters.size() < CLAIMS_MAX && !waiters.contains(next)) {
            waiters.add(next);
        }
    }

    private LockHolder ownerOf(LedgerClaim holder) {
        if (holder.joined != null) {
            return new LockHolder.Transaction(holder.joined);
        }
        Ledger now = ledger.get();
        return holder.sequence == 0
                ? new LockHolder.Claim(holder.session, holder.number)
                : new LockHolder.Transaction(new Gtrid(
                        now.requireGroup(),
                        Restoration.incarnationOf(holder.session, now),
                        holder.session,
                        holder.sequence));
    }
}
