package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lets a database in local mode decide a transaction that took its locks before the group had promised to keep them.
 * The group could have passed such a lock on without asking the database. So the promise is awaited, and then the group
 * is asked whether the locks are still held. If they are, its state is the same as if the promise had come first. Used
 * by one thread.
 */
record LateLockKeeping(Sessions sessions, ClientSession session, long untilNanos) {

    /** The agents of a process that has just started register within this many pauses. */
    private static final int PAUSES_MAX = 20;

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Returns why the locks are not kept, if they are not. The database has to be registered as a last resource. */
    Optional<String> keep(List<ResourceName> resources, List<LockClaim> claims) {
        try {
            if (!awaitPromise(resources)) {
                return Optional.of("the transaction relies on a lock, which needs a recovery agent for each of the"
                        + " resources " + resources + "; register one for every enlisted XAResource");
            }
            return claims.isEmpty() || areHeld(claims)
                    ? Optional.empty()
                    : Optional.of("the transaction has lost one of its locks");
        } catch (ExecutionException | TimeoutException silent) {
            return Optional.of("the group has not confirmed the transaction's locks: " + silent);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.of("the thread was interrupted before the group had confirmed the transaction's locks");
        }
    }

    private boolean awaitPromise(List<ResourceName> resources)
            throws ExecutionException, TimeoutException, InterruptedException {
        for (int pauses = 0; !session.locksKept().keySet().containsAll(resources); pauses++) {
            Result answer = await(sessions.deciders().haveLocksKept(session, resources));
            if (answer instanceof Result.NotApplicable && pauses < PAUSES_MAX) {
                pause();
            } else if (!(answer instanceof Result.Done)) {
                return false;
            }
        }
        return true;
    }

    private boolean areHeld(List<LockClaim> claims) throws ExecutionException, TimeoutException, InterruptedException {
        List<Long> numbers = claims.stream().map(LockClaim::requestNumber).toList();
        return await(sessions.deciders().claims(session, numbers)) instanceof LockAnswer.Claims answer
                && answer.claims().stream().allMatch(claim -> claim.state() == LockAnswer.ClaimState.HELD);
    }

    private <T> T await(CompletableFuture<T> answer) throws ExecutionException, TimeoutException, InterruptedException {
        return sessions.host()
                .await(answer, Math.max(0, untilNanos - sessions.host().nanoTime()));
    }

    private void pause() throws ExecutionException, InterruptedException {
        try {
            sessions.host().await(new CompletableFuture<>(), PAUSE_NANOS);
        } catch (TimeoutException over) {
            // The pause is over.
        }
    }
}
