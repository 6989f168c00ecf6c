package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.SessionException;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes claims on locks, and blocks the calling thread until they are granted. Thread-safe. */
public final class Claiming {

    private static final Logger LOG = LoggerFactory.getLogger(Claiming.class);

    /** A longer list of names would hide the reason that follows it in a message. */
    private static final int NAMES_SHOWN_MAX = 8;

    /** Makes a claim. */
    @FunctionalInterface
    public interface Maker {
        LockClaim make() throws SessionException;
    }

    /** How long {@link #confirm} waits for the group. */
    private static final long CONFIRM_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long CONFIRM_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Host host;
    private final Sessions sessions;
    private final AtomicLong others = new AtomicLong();

    Claiming(Host host, Sessions sessions) {
        this.host = host;
        this.sessions = sessions;
    }

    /**
     * Returns a new number in place of a thread's, for a claim that belongs to no thread. To the ledger each such claim
     * is another thread's, so it waits for all others.
     */
    long numberOfItsOwn() {
        return -others.incrementAndGet();
    }

    long nanoTime() {
        return host.nanoTime();
    }

    LockCommand.Acquire acquire(long thread, List<LockWant> wants, boolean waits, Duration delay, String note) {
        return new LockCommand.Acquire(thread, 0, wants, waits, (int) delay.toMillis(), note);
    }

    LockClaim claim(LockCommand.Acquire acquire) throws SessionException {
        sessions.claims().requireAllowed();
        return sessions.claims().claim(acquire);
    }

    /**
     * Whether a granted claim is certainly still held. While the session's lease lasts, this is known without a
     * request. After a long pause or an outage the group may have ended the session without this process having heard
     * of it, so a heartbeat is sent and its answer is awaited.
     *
     * @return false if the claim is lost, if the group did not answer in time, or if the thread is interrupted first
     */
    boolean confirm(LockClaim claim) {
        if (isUncertain(claim)) {
            sessions.renewSoon();
            long untilNanos = host.nanoTime() + CONFIRM_TIMEOUT_NANOS;
            try {
                while (isUncertain(claim) && host.nanoTime() - untilNanos < 0) {
                    host.sleep(CONFIRM_POLL_NANOS);
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        return claim.leftNanos(host.nanoTime()) >= 0;
    }

    /**
     * Tells the group the minimum time of a granted claim, and waits for its answer. If none comes in time, the request
     * is repeated in the background. After an interrupt the claim is released.
     */
    void reserve(LockClaim claim, Duration minimum, long nanos) throws InterruptedException {
        long minimumMs = Math.min(TimeUnit.MILLISECONDS.convert(minimum), LockCommand.Reserve.MINIMUM_MS_MAX);
        if (minimumMs == 0) {
            return;
        }
        String names = names(claim.acquire().wants());
        CompletableFuture<Void> answered = claim.reserve(minimumMs).thenAccept(result -> {
            if (result instanceof Result.Refused refused) {
                LOG.warn(
                        "{}: the group has refused the minimum time, so it ends when this application shuts down, and a"
                                + " job may then run twice: {}",
                        names,
                        refused.why());
            }
        });
        try {
            host.await(answered, nanos);
        } catch (TimeoutException | ExecutionException unanswered) {
            LOG.warn("{}: the group has not confirmed the minimum time yet; it may end with this process", names);
        } catch (InterruptedException interrupted) {
            claim.release();
            throw interrupted;
        }
    }

    private boolean isUncertain(LockClaim claim) {
        return claim.isHeld() && claim.leftNanos(host.nanoTime()) < 0;
    }

    /**
     * Makes a claim and waits until it is granted. If its session ends meanwhile, it is made again under the next one.
     *
     * @return the granted claim; null if the time is over, or if it was not to wait and the lock is taken
     * @throws LockException if it will never be granted
     */
    @Nullable
    LockClaim await(List<LockWant> wants, Maker maker, long nanos) throws InterruptedException {
        long untilNanos = host.nanoTime() + nanos;
        while (true) {
            LockClaim claim = make(wants, maker);
            Result result = answer(host, claim, untilNanos - host.nanoTime());
            if (!(result instanceof Result.SessionEnded)) {
                return granted(wants, claim, result);
            }
            if (host.nanoTime() - untilNanos >= 0) {
                return null;
            }
        }
    }

    /** Like {@link #await}, for a claim that can be made under one session only, such as a transaction's. */
    public static @Nullable LockClaim awaitOnce(Host host, List<LockWant> wants, Maker maker, long nanos)
            throws InterruptedException {
        LockClaim claim = make(wants, maker);
        return granted(wants, claim, answer(host, claim, nanos));
    }

    private static @Nullable LockClaim granted(List<LockWant> wants, LockClaim claim, @Nullable Result result) {
        if (result instanceof Result.LockGranted) {
            return claim;
        } else if (result == null || result instanceof Result.LockTaken) {
            return null;
        }
        throw refused(wants, result);
    }

    private static LockClaim make(List<LockWant> wants, Maker maker) {
        try {
            return maker.make();
        } catch (SessionException noSession) {
            throw new LockException(
                    LockException.Kind.UNREACHABLE, names(wants) + ": " + noSession.getMessage(), noSession);
        }
    }

    /**
     * Waits for the claim's answer; null if none comes in time. Then, and after an interrupt, the claim is released,
     * whether it is granted meanwhile or not.
     */
    private static @Nullable Result answer(Host host, LockClaim claim, long nanos) throws InterruptedException {
        try {
            return host.await(claim.answer(), Math.max(0, nanos));
        } catch (TimeoutException over) {
            claim.release();
            return null;
        } catch (ExecutionException never) {
            throw new IllegalStateException("internal error: a lock request failed unexpectedly", never);
        } catch (InterruptedException interrupted) {
            claim.release();
            throw interrupted;
        }
    }

    /** Explains a result with which the group has refused these locks. */
    public static LockException refused(List<LockWant> wants, Result result) {
        return switch (result) {
            case Result.LockDeadlock deadlock ->
                new LockException(LockException.Kind.DEADLOCK, names(wants) + ": deadlock: " + deadlock.cycle());
            case Result.Refused refused ->
                new LockException(LockException.Kind.REFUSED, names(wants) + ": " + refused.why());
            case Result.Decided decided ->
                new LockException(
                        LockException.Kind.TRANSACTION_OVER,
                        names(wants) + ": the transaction is " + decided.outcome() + " (" + decided.reason() + ")");
            case Result.SessionEnded ended ->
                new LockException(
                        LockException.Kind.TRANSACTION_OVER,
                        names(wants) + ": session " + ended.session() + " has ended, and its transactions with it");
            default ->
                new LockException(
                        LockException.Kind.LOST,
                        names(wants)
                                + ": the waiting request was cancelled by an operator, or because its transaction ended");
        };
    }

    static String names(List<LockWant> wants) {
        List<String> shown = wants.stream()
                .limit(NAMES_SHOWN_MAX)
                .map(want -> want.lock().value())
                .toList();
        int others = wants.size() - shown.size();
        return (wants.size() == 1 ? "lock " : "locks ")
                + String.join(", ", shown)
                + (others > 0 ? " and " + others + " more" : "");
    }
}
