package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.SessionException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.internal.CallLocks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that each numbered service call is served only once. The process that serves a call holds a distributed lock
 * named after it until the transaction completes, so a duplicate finds the lock taken, whichever instance of the
 * service it reaches. If the lock is lost with its session, the end of that session also aborts the transaction.
 * Thread-safe.
 *
 * <p>It serves the calls without a join key, which older releases send and serve. The others get an {@link Admission}.
 */
final class DuplicateCallGuard {

    private static final String CHECK_FAILED_MESSAGE =
            "Nemcon can't check whether this is a repeated call, or one for another instance: ";

    private final Environment environment;

    /**
     * Generates the ids that take the place of a thread id in lock requests. Each request needs its own, because the
     * requests of one thread do not exclude each other. Real threads count up from 1, and semaphores and elections down
     * from -1.
     */
    private final AtomicLong lockOwnerIds = new AtomicLong(Long.MIN_VALUE / 2);

    DuplicateCallGuard(Environment environment) {
        this.environment = environment;
    }

    /** Returns the name of a call's lock. The target is part of it, because a redirected call keeps its number. */
    static LockName lockNameOf(NumberedCall call, String target) {
        return lockNameOf(call.context().gtrid(), call.numberHeader() + "-" + Integer.toHexString(target.hashCode()));
    }

    /** Returns the name of a lock that any process may take if it is allowed to join the transaction. */
    static LockName lockNameOf(Gtrid gtrid, String suffix) {
        return new LockName("nemcon-call/" + gtrid + "/" + suffix);
    }

    /**
     * Requests locks without waiting for the response, so that the request travels to the coordinator together with the
     * join request.
     *
     * @param queueIfTaken whether the request stays queued if the locks are taken
     * @param batchWithNext whether another command follows at once, whose log entry this request should share
     */
    LockClaim requestLocks(List<LockName> locks, boolean queueIfTaken, boolean batchWithNext) {
        String note = batchWithNext ? CallLocks.SHARES_NEXT_ENTRY : "";
        List<LockWant> wants = locks.stream().map(LockWant::exclusive).toList();
        try {
            return environment
                    .sessions()
                    .claims()
                    .claim(new LockCommand.Acquire(lockOwnerIds.incrementAndGet(), 0, wants, queueIfTaken, 0, note));
        } catch (SessionException noSession) {
            throw new JoinRefusedException(Kind.UNREACHABLE, CHECK_FAILED_MESSAGE + noSession.getMessage(), noSession);
        }
    }

    /**
     * Waits for the lock that proves that a call is not a duplicate.
     *
     * @throws JoinRefusedException if the lock is not granted
     */
    void rejectIfDuplicate(LockClaim claim, NemconTransaction transaction, NumberedCall call, String target) {
        Result result = awaitLockResponse(claim, JoinedTransactions.cappedRemainingMs(call.context()));
        if (result instanceof Result.LockTaken) {
            throw JoinRefusals.repeated(transaction, target);
        }
        requireLockHeld(claim, result);
    }

    /**
     * Throws {@link JoinRefusedException} unless the lock is held.
     *
     * @param result the coordinator's response; null if it did not arrive in time
     */
    static void requireLockHeld(LockClaim claim, @Nullable Result result) {
        if (result == null) {
            throw new JoinRefusedException(
                    Kind.UNREACHABLE, CHECK_FAILED_MESSAGE + "the group has not answered in time");
        }
        if (result instanceof Result.Refused refused) {
            throw new JoinRefusedException(Kind.REFUSED, CHECK_FAILED_MESSAGE + refused.why());
        }
        if (!claim.isHeld()) {
            throw new JoinRefusedException(Kind.UNREACHABLE, CHECK_FAILED_MESSAGE + "the session has ended");
        }
    }

    /**
     * Releases the lock of a call that did no work, so that another instance does not reject that call as a duplicate.
     */
    void releaseAndWait(LockClaim claim, NumberedCall call) {
        claim.release();
        awaitOrNull(claim.removed(), JoinedTransactions.cappedRemainingMs(call.context()));
    }

    /** Waits for the response to a lock request. Returns null if the request fails or times out. */
    @Nullable
    Result awaitLockResponse(LockClaim claim, long timeoutMs) {
        return awaitOrNull(claim.answer(), timeoutMs);
    }

    private <T> @Nullable T awaitOrNull(CompletableFuture<T> response, long timeoutMs) {
        try {
            return environment.host().await(response, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        } catch (ExecutionException | TimeoutException unanswered) {
            return null;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new JoinRefusedException(
                    Kind.UNREACHABLE, CHECK_FAILED_MESSAGE + "the thread was interrupted", interrupted);
        }
    }
}
