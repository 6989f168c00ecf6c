package io.nemcon.client.jta;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.SessionException;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets each numbered call be served once in the whole group. The process that serves a call holds a lock named after it
 * until the transaction is over, so a repeat finds the lock taken, whichever instance of the service it reaches. If the
 * lock is lost with its session, the end of that session also aborts the transaction. Thread-safe.
 */
final class CallClaims {

    private final Environment environment;

    /**
     * Stands for the claiming thread. Each claim has a number of its own, because the claims of one thread don't
     * exclude each other. Threads count up from 1, semaphores and elections down from -1.
     */
    private final AtomicLong claimants = new AtomicLong(Long.MIN_VALUE / 2);

    CallClaims(Environment environment) {
        this.environment = environment;
    }

    /** Returns the name of a call's lock. The target is part of it, because a redirected call keeps its number. */
    static LockName lockOf(NumberedCall call, String target) {
        return new LockName("nemcon-call/" + call.context().gtrid() + "/" + call.numberHeader() + "-"
                + Integer.toHexString(target.hashCode()));
    }

    /** Asks for the lock without waiting, so that the request travels to the group beside that to join. */
    LockClaim claim(LockName lock, String target) {
        try {
            return environment
                    .sessions()
                    .claims()
                    .claim(new LockCommand.Acquire(
                            claimants.incrementAndGet(), 0, List.of(LockWant.exclusive(lock)), false, 0, ""));
        } catch (SessionException noSession) {
            throw new JoinRefusedException(Kind.UNREACHABLE, unchecked(target) + noSession.getMessage(), noSession);
        }
    }

    /**
     * Waits for the lock, and keeps it until the transaction is over.
     *
     * @throws JoinRefusedException if it is not granted. If the call is a repeat, the transaction is marked for
     *     rollback: its caller has not got the answer to work that may be done
     */
    void requireFirst(LockClaim claim, NemconTransaction transaction, NumberedCall call, String target) {
        Result result = await(claim, call, target);
        if (result instanceof Result.LockTaken) {
            String why = target + " was sent twice, by a library or proxy that repeats calls, and its work may have"
                    + " been done already";
            transaction.markForRollback(new RollbackCause(Reason.APPLICATION, why));
            throw new JoinRefusedException(
                    Kind.OVER, why + ": " + transaction + " can only roll back, so repeat the whole transaction");
        }
        if (result instanceof Result.Refused refused) {
            throw new JoinRefusedException(Kind.REFUSED, unchecked(target) + refused.why());
        }
        if (!claim.isHeld()) {
            throw new JoinRefusedException(Kind.UNREACHABLE, unchecked(target) + "the session has ended");
        }
        transaction.whenOver(claim::releaseLater);
    }

    private Result await(LockClaim claim, NumberedCall call, String target) {
        try {
            return environment
                    .host()
                    .await(claim.answer(), TimeUnit.MILLISECONDS.toNanos(JoinedTransactions.bounded(call.context())));
        } catch (ExecutionException | TimeoutException unanswered) {
            throw new JoinRefusedException(
                    Kind.UNREACHABLE, unchecked(target) + "the group has not answered in time", unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new JoinRefusedException(
                    Kind.UNREACHABLE, unchecked(target) + "the thread was interrupted", interrupted);
        }
    }

    private static String unchecked(String target) {
        return "Nemcon can't check whether " + target + " is a repeated call: ";
    }
}
