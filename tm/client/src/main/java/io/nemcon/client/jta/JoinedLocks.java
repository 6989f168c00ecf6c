package io.nemcon.client.jta;

import io.nemcon.client.lock.Claiming;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The locks that this process takes for a transaction that it has joined. The ledger ties them to the transaction: it
 * checks them at the decision and releases them, so nothing is sent from here at the end. Thread-safe.
 */
final class JoinedLocks {

    private final SessionId session;
    private final TransactionParts parts;

    /**
     * Stands for all threads that serve calls of the transaction. Their own numbers would not do: the next call may
     * run on another thread, and the same thread may serve another transaction, which has to wait.
     */
    private final long claimant;

    private final List<LockClaim> claims = new CopyOnWriteArrayList<>();

    /** @param session the one that has joined */
    JoinedLocks(SessionId session, TransactionParts parts) {
        this.session = session;
        this.parts = parts;
        this.claimant = parts.environment().holds().unusedNumber();
    }

    /** Like {@link TransactionLocks#lock}. */
    boolean lock(List<LockWant> wants, long nanos) throws InterruptedException {
        List<LockWant> missing = wants.stream()
                .filter(want -> !TransactionLocks.isCovered(want, claims))
                .toList();
        if (missing.isEmpty()) {
            return true;
        }
        Gtrid gtrid = parts.transaction().gtrid();
        TransactionLocks.refuseIfRowsMayBeOld(gtrid, parts.branches(), missing);
        refuseIfHeldByThread(gtrid, missing);
        if (claims.size() >= CommandCodec.TOKENS_MAX) {
            throw new LockException(
                    LockException.Kind.REFUSED,
                    "lock " + missing.get(0).lock() + ": limit tokensMax of " + CommandCodec.TOKENS_MAX
                            + " locks of tx " + gtrid + " reached in this process: lock several names in one call");
        }
        LockCommand.AcquireJoined command = new LockCommand.AcquireJoined(
                gtrid, new LockCommand.Acquire(claimant, 0, missing, nanos > 0, 0, "for the joined tx " + gtrid));
        long timeout = nanos > 0
                ? Math.min(nanos, parts.deadline().nanosLeft())
                : parts.deadline().nanosLeft();
        Environment environment = parts.environment();
        LockClaim claim = Claiming.awaitOnce(
                environment.host(),
                missing,
                () -> parts.transaction()
                        .waits()
                        .onLockRequest(environment.sessions().joinRequests().claim(session, command)),
                timeout);
        if (claim == null) {
            return false;
        }
        environment.holds().granted(claim);
        claims.add(claim);
        parts.transaction().whenOver(claim::endedWithTransaction);
        return true;
    }

    /** The commit does not depend on a lock of the thread, and the transaction would wait for it until its timeout. */
    private void refuseIfHeldByThread(Gtrid gtrid, List<LockWant> wants) {
        ThreadHolds holds = parts.environment().holds();
        List<LockClaim> held = new ArrayList<>(holds.ofThisThread());
        held.addAll(holds.keptBy(gtrid));
        for (LockWant want : wants) {
            if (TransactionLocks.isCovered(LockWant.shared(want.lock()), held)) {
                throw new LockException(
                        LockException.Kind.REFUSED,
                        "lock " + want.lock() + " was already taken as a thread's lock, which the joined tx " + gtrid
                                + " can't depend on: take it only through the transaction");
            }
        }
    }

    /** Whether any lock was granted. */
    boolean any() {
        return !claims.isEmpty();
    }
}
