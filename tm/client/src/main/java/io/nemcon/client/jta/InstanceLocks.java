package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one instance of a service at a time work in a transaction. An instance holds the service's distributed lock
 * for that transaction while it serves a call, and until the transaction completes if it has written. The list of
 * participants in a call's header detects a second instance sooner, but misses concurrent calls, and older clients and
 * some proxies do not pass it on. If the lock is lost with its session, the transaction is aborted too. Thread-safe.
 *
 * <p>It serves the calls without a join key, which older releases send and serve. The others get an {@link Admission}.
 */
final class InstanceLocks {

    /**
     * Time for which a call waits for another instance of its service to leave the transaction, in milliseconds.
     */
    private static final long OTHER_INSTANCE_WAIT_MS_MAX = 1_000;

    private final Environment environment;
    private final DuplicateCallGuard callGuard;

    /** This process's lock for each transaction. Guarded by this, like the fields of the values. */
    private final Map<Gtrid, InstanceLock> locksByTransaction = new HashMap<>();

    InstanceLocks(Environment environment, DuplicateCallGuard callGuard) {
        this.environment = environment;
        this.callGuard = callGuard;
    }

    /**
     * Requests the lock without waiting, unless this process already has it, so that the request travels to the
     * coordinator together with the join request. Returns null if the service needs no lock; otherwise {@link
     * InstanceLock#releaseUnlessWritten} must follow.
     *
     * @param batchWithNext see {@link DuplicateCallGuard#requestLocks}
     */
    @Nullable
    InstanceLock requestLock(Gtrid gtrid, boolean batchWithNext) {
        return requestLock(gtrid, true, batchWithNext);
    }

    private @Nullable InstanceLock requestLock(Gtrid gtrid, boolean queueIfTaken, boolean batchWithNext) {
        InstanceLock held = addLockUser(gtrid, null);
        if (held != null || environment.inMemoryLedger() || environment.config().embeddedLedger()) {
            return held;
        }
        List<LockName> locks = environment.identity().hashesForLocks().stream()
                .map(hash -> DuplicateCallGuard.lockNameOf(gtrid, "instance-" + Integer.toHexString(hash)))
                .toList();
        if (locks.isEmpty()) {
            return null;
        }
        // The lock request may block, so it is made outside the monitor.
        InstanceLock created = new InstanceLock(gtrid, callGuard.requestLocks(locks, queueIfTaken, batchWithNext));
        held = addLockUser(gtrid, created);
        if (held != created) {
            created.claim.release();
        }
        return held;
    }

    private synchronized @Nullable InstanceLock addLockUser(Gtrid gtrid, @Nullable InstanceLock ifAbsent) {
        InstanceLock hold = locksByTransaction.computeIfAbsent(gtrid, absent -> ifAbsent);
        if (hold != null) {
            hold.userCount++;
        }
        return hold;
    }

    /**
     * Takes the lock for a transaction that began in this process, so that no other instance of this service serves a
     * call that a called service makes back to this one. The outgoing call does not wait for the lock, but the commit
     * does.
     */
    void lockForCallbacks(NemconTransaction transaction) {
        InstanceLock hold;
        try {
            hold = requestLock(transaction.gtrid(), false, true); // Batched with the called service's join.
        } catch (JoinRefusedException noSession) {
            transaction.markForRollback(
                    new RollbackCause(Reason.SESSION_ENDED, String.valueOf(noSession.getMessage())));
            return;
        }
        if (hold != null) {
            hold.holdUntilCompletion(transaction);
            transaction.outgoingCalls().setPreCommitCheck(hold.claim.answer().thenAccept(result -> {
                if (result instanceof Result.LockTaken) {
                    transaction.markForRollback(new RollbackCause(
                            Reason.APPLICATION,
                            "a call back has reached the wrong instance: " + JoinRefusals.WRONG_INSTANCE_MESSAGE));
                }
            }));
        }
    }

    /**
     * This process's hold on its service's lock for one transaction. All calls that it serves in that transaction share
     * the hold.
     */
    final class InstanceLock {

        private final Gtrid gtrid;
        private final LockClaim claim;
        private int userCount;
        private boolean heldUntilCompletion;

        private InstanceLock(Gtrid gtrid, LockClaim claim) {
            this.gtrid = gtrid;
            this.claim = claim;
        }

        /**
         * Waits for the lock, and returns false if another instance keeps it. An instance that only read releases the
         * lock just after its reply, so the next call may arrive first.
         *
         * @throws JoinRefusedException if the coordinator refuses the request or does not respond
         */
        boolean awaitGrant(TransactionContext context) {
            for (long remainingMs = JoinedTransactions.cappedRemainingMs(context);
                    ;
                    remainingMs -= OTHER_INSTANCE_WAIT_MS_MAX) {
                Result result = callGuard.awaitLockResponse(claim, Math.min(remainingMs, OTHER_INSTANCE_WAIT_MS_MAX));
                if (result instanceof Result.LockTaken || (result == null && claim.isQueued())) {
                    return false;
                }
                if (result != null || remainingMs <= OTHER_INSTANCE_WAIT_MS_MAX) {
                    DuplicateCallGuard.requireLockHeld(claim, result);
                    return true;
                }
            }
        }

        /**
         * Ends one call's use of the lock. If this process has written in the transaction, the lock is held until the
         * transaction completes.
         */
        void releaseUnlessWritten(@Nullable NemconTransaction served) {
            if (served != null && served.outgoingCalls().participants().hasWritten()) {
                holdUntilCompletion(served);
            } else if (removeUser()) {
                claim.release();
            }
        }

        /** Transfers the call's use of the lock to the transaction, unless the transaction already is a user. */
        private void holdUntilCompletion(NemconTransaction transaction) {
            boolean first;
            synchronized (InstanceLocks.this) {
                first = !heldUntilCompletion;
                heldUntilCompletion = true;
            }
            Runnable release = () -> {
                if (removeUser()) {
                    claim.releaseLater();
                }
            };
            if (first) {
                transaction.whenCompleted(release);
            } else {
                release.run();
            }
        }

        /** Removes one user of the lock, and returns whether it was the last. */
        private boolean removeUser() {
            synchronized (InstanceLocks.this) {
                userCount--;
                return userCount == 0 && locksByTransaction.remove(gtrid, this);
            }
        }
    }
}
