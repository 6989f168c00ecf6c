package io.nemcon.core.ledger;

import io.nemcon.core.protocol.LockWant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds threads that would wait for each other for ever. A circle can only close when a thread begins to wait, so the
 * search runs then and starts there. That thread's claim is the one that is refused.
 *
 * <p>A thread waits for the holders of what it wants, and for the thread right before it in the queue. Semaphores are
 * left out, because their permits belong to no thread, and so are locks that are kept for transactions until agents
 * finish them.
 *
 * <p>In most cases {@link WaitingOrder} shows at once that there is no circle. Otherwise the search goes both ways,
 * because the thread may stand at the end of a long chain or in front of one: a little further each time, until the
 * shorter way ends. The words about a circle are part of the state, so they always come from the way ahead.
 */
final class Deadlock {

    /** Claims looked at on each way in the first step. */
    private static final int LOOKS_FIRST = 64;

    /** Result of a search. */
    enum Circle {
        NOT_KNOWN_YET,
        CLOSED,
        NONE
    }

    /**
     * Result of a search, with its cost.
     *
     * @param circle the circle of waiting threads, as text; null if there is none
     * @param looksMax about how many claims were looked at on each way
     */
    record Finding(@Nullable String circle, int looksMax) {}

    private final LockTable locks;
    private final ThreadClaims start;
    private final long number;
    private final SearchBudget looks = new SearchBudget();
    private final Deque<Step> open = new ArrayDeque<>();
    private final Deque<String> way = new ArrayDeque<>();
    private final List<ThreadClaims> seen = new ArrayList<>();

    private Deadlock(LockTable locks, LedgerClaim waiter) {
        this.locks = locks;
        this.start = locks.ofThread(waiter);
        this.number = locks.newSearch();
        open.push(new Step(null, waiter, waiter));
    }

    /** Searches for a circle that this queued claim closes. */
    static Finding closedBy(LockTable locks, LedgerClaim waiter) {
        WaitingOrder order = locks.order();
        if (order.place(waiter)) {
            return new Finding(null, order.looked());
        }
        Deadlock ahead = new Deadlock(locks, waiter);
        WaitersBehind behind = new WaitersBehind(locks, waiter);
        Circle seenBehind = Circle.NOT_KNOWN_YET;
        int more = LOOKS_FIRST;
        while (true) {
            Circle seenAhead = ahead.goOn(more);
            if (seenAhead == Circle.CLOSED) {
                return new Finding(String.join("; ", ahead.way), more);
            }
            seenBehind = seenBehind == Circle.CLOSED ? seenBehind : behind.goOn(more);
            if (seenAhead == Circle.NONE) {
                order.leadsTo(ahead.start, ahead.seen);
                return new Finding(null, more);
            }
            if (seenBehind == Circle.NONE) {
                order.isWaitedForBy(ahead.start, behind.seen());
                return new Finding(null, more);
            }
            more = more > Integer.MAX_VALUE / 2 ? Integer.MAX_VALUE : 2 * more;
        }
    }

    /** Searches on among the threads ahead for one that waits for the start. Not recursive: a queue may be long. */
    private Circle goOn(int more) {
        looks.allow(more);
        while (!open.isEmpty() && !looks.wereTooFew()) {
            Step step = open.pop();
            List<LedgerClaim> blockers = blockersOf(step.waiter);
            if (looks.wereTooFew()) {
                open.push(step); // look at all of them in the next step
                return Circle.NOT_KNOWN_YET;
            }
            for (LedgerClaim blocker : blockers) {
                ThreadClaims thread = locks.ofThread(blocker);
                if (thread == start) {
                    tell(new Step(step, step.waiter, blocker));
                    return Circle.CLOSED;
                }
                if (!thread.isNewAhead(number)) {
                    continue;
                }
                seen.add(thread);
                LedgerClaim next = thread.wait(looks);
                if (next != null) {
                    open.push(new Step(step, next, blocker));
                }
            }
        }
        return open.isEmpty() ? Circle.NONE : Circle.NOT_KNOWN_YET;
    }

    /** @param blocker the claim that led the search to the waiter's thread */
    private record Step(@Nullable Step from, LedgerClaim waiter, LedgerClaim blocker) {}

    private void tell(Step last) {
        for (Step step = last; step != null && step.from != null; step = step.from) {
            LedgerClaim waits = step.from.waiter;
            way.push("thread " + waits.thread + " of " + waits.session + " waits for " + commonLock(waits, step.blocker)
                    + ", which thread " + step.blocker.thread + " of " + step.blocker.session
                    + (step.blocker.token == 0 ? " waits for before it" : " holds"));
        }
    }

    private static String commonLock(LedgerClaim waiter, LedgerClaim blocker) {
        for (LockWant want : waiter.wants) {
            if (blocker.wants.stream().anyMatch(other -> other.lock().equals(want.lock()))) {
                return want.lock().value();
            }
        }
        return "a lock";
    }

    private List<LedgerClaim> blockersOf(LedgerClaim waiter) {
        List<LedgerClaim> blockers = new ArrayList<>();
        for (LockWant want : waiter.wants) {
            Lock lock = want.isSemaphore() ? null : locks.lockOf(waiter, want);
            if (lock == null) {
                continue;
            }
            for (LedgerClaim holder : lock.holders()) {
                if (!looks.more()) {
                    return List.of();
                }
                if (lock.keepsWaiting(holder, waiter)) {
                    blockers.add(holder);
                }
            }
            LedgerClaim before = lock.before(waiter);
            while (before != null && locks.ofThread(before).wait(looks) != before && looks.more()) {
                before = lock.before(before);
            }
            if (before != null && !looks.wereTooFew()) {
                blockers.add(before);
            }
        }
        return blockers;
    }
}
