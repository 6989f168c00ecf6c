package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LockWant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks that each thread holds, and those that open transactions keep after they were given back. Thread-safe: a
 * thread sees only its own.
 */
public final class ThreadHolds {

    /** One thread's hold of a lock, with its hold count. Used by that thread alone. */
    static final class Hold {
        final Grant grant;
        final LockClaim claim;

        /** Whether it belongs to a {@link TimedLock}. */
        final boolean timed;

        int count = 1;

        /** Whether the holder has read the fencing token or the lock's validity, to protect its writes by that. */
        boolean holderChecks;

        Hold(Grant grant, boolean timed) {
            this.timed = timed;
            this.grant = grant;
            this.claim = grant.claim();
        }
    }

    /** Not static: each client has its own locks. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Map<List<LockWant>, Hold>> own = new ThreadLocal<>();

    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Long> numbers = new ThreadLocal<>();

    private final AtomicLong threads = new AtomicLong();

    private final LastHolders lastHolders = new LastHolders();
    private final KeptGrants kept = new KeptGrants();
    private final List<Runnable> grantListeners = new CopyOnWriteArrayList<>();
    private volatile Supplier<@Nullable OpenTransaction> transactions = () -> null;

    /** Sets how the calling thread's transaction is found. Until then there is none. */
    public void withTransactions(Supplier<@Nullable OpenTransaction> ofThisThread) {
        transactions = ofThisThread;
    }

    /** The calling thread's transaction, or null. */
    @Nullable
    OpenTransaction transaction() {
        return transactions.get();
    }

    /** Tells the calling thread's transaction that the thread is about to wait for this request. Returns the request. */
    LockClaim requested(LockClaim claim) {
        OpenTransaction open = transaction();
        if (open != null) {
            open.onLockRequest(claim);
        }
        return claim;
    }

    void addGrantListener(Runnable listener) {
        grantListeners.add(listener);
    }

    /** Runs the listeners for a claim that the calling thread was just granted. Releases it if one of them fails. */
    public void granted(LockClaim claim) {
        boolean accepted = false;
        try {
            grantListeners.forEach(Runnable::run);
            accepted = true;
        } catch (LockException refusal) {
            String message = Claiming.names(claim.acquire().wants()) + ": " + refusal.getMessage();
            throw new LockException(refusal.kind(), message, Objects.requireNonNullElse(refusal.getCause(), refusal));
        } finally {
            if (!accepted) {
                claim.release();
            }
        }
    }

    /** The number by which the ledger tells this process's threads apart. */
    public long thread() {
        Long number = numbers.get();
        if (number == null) {
            number = threads.incrementAndGet();
            numbers.set(number);
        }
        return number;
    }

    /** Returns a number that no thread has, for claims that several threads make together. */
    public long unusedNumber() {
        return threads.incrementAndGet();
    }

    /**
     * Gives the calling thread a new number, so that the ledger takes it for another thread. A thread never waits for
     * its own claims. Once it has given up all its locks, and before the ledger knows, it has to wait for them like
     * anybody else.
     */
    public void becomeAnother() {
        numbers.remove();
    }

    @Nullable
    Hold find(List<LockWant> wants) {
        Map<List<LockWant>, Hold> holds = own.get();
        return holds == null ? null : holds.get(wants);
    }

    void add(List<LockWant> wants, Hold hold) {
        Map<List<LockWant>, Hold> holds = own.get();
        if (holds == null) {
            holds = new HashMap<>();
            own.set(holds);
        }
        holds.put(wants, hold);
        lastHolders.has(nameOfThisThread(), wants);
    }

    void remove(List<LockWant> wants) {
        Map<List<LockWant>, Hold> holds = own.get();
        if (holds != null && holds.remove(wants) != null) {
            lastHolders.gaveBack(nameOfThisThread(), wants);
            if (holds.isEmpty()) {
                own.remove(); // nothing stays behind on a pooled thread
            }
        }
    }

    private String nameOfThisThread() {
        String name = Thread.currentThread().getName(); // virtual threads have no name by default
        return name.isEmpty() ? "#" + thread() : name;
    }

    /** Explains why the calling thread can't unlock, and what to do. */
    String notHeld(List<LockWant> wants) {
        return lastHolders.notHeldBy(nameOfThisThread(), wants, ofThisThread());
    }

    /** Gives back a lock, on the calling thread. It becomes free when no transaction that was open under it is left. */
    void giveBack(Grant grant) {
        giveBack(grant, null);
    }

    /** @param hadIn another transaction that was open under it, or null */
    void giveBack(Grant grant, @Nullable OpenTransaction hadIn) {
        OpenTransaction open = transaction();
        if (open != null) {
            kept.keep(open, grant);
        }
        if (hadIn != null) {
            kept.keep(hadIn, grant);
        }
        grant.giveBack();
    }

    /**
     * Takes back a lock that the calling thread's transaction keeps and nobody owns; null if there is none that
     * matches. This needs no request, and keeps a thread from waiting for itself.
     */
    @Nullable
    Grant takeBack(Predicate<LockClaim> wanted) {
        for (Grant grant : keptHere()) {
            if (wanted.test(grant.claim()) && grant.takeBack()) {
                return grant;
            }
        }
        return null;
    }

    /**
     * Call this before a claim: a transaction can't rely on more locks than its decision can name.
     *
     * @throws LockException if the calling thread's transaction has reached that limit
     */
    void refuseTooMany(List<LockWant> wants) {
        OpenTransaction open = transaction();
        if (open != null && keptBy(open.gtrid()).size() + ofThisThread().size() >= CommandCodec.TOKENS_MAX) {
            throw new LockException(
                    LockException.Kind.REFUSED,
                    Claiming.names(wants) + ": limit tokensMax of " + CommandCodec.TOKENS_MAX + " locks of tx "
                            + open.gtrid() + " reached; a transaction keeps each lock until it ends, so lock several"
                            + " names in one call, or commit more often");
        }
    }

    /**
     * Call this before a claim that the calling thread will own.
     *
     * @throws LockException if its transaction could not commit under that lock, or would read old rows under it
     */
    void checkBeforeThreadLock(List<LockWant> wants) {
        refuseTooMany(wants);
        OpenTransaction open = transaction();
        if (open != null) {
            open.checkMayDependOnThreadLock();
            wants.stream().filter(want -> !excludesWriters(want)).findFirst().ifPresent(open::checkReadsAreFresh);
        }
    }

    /** Whether the calling thread holds this lock already, so that nobody else can write under it. */
    private boolean excludesWriters(LockWant want) {
        return Stream.concat(ofThisThread().stream(), keptHere().stream().map(Grant::claim))
                .filter(LockClaim::isHeld)
                .flatMap(claim -> claim.acquire().wants().stream())
                .anyMatch(has -> has.lock().equals(want.lock()));
    }

    /** Locks that the calling thread's transaction keeps. */
    List<Grant> keptHere() {
        OpenTransaction open = transaction();
        return open == null ? List.of() : kept.of(open.gtrid());
    }

    /**
     * The calling thread leaves an open transaction. The thread's locks guard the transaction's work, so the
     * transaction keeps them until it has ended.
     */
    public void left(OpenTransaction transaction) {
        Map<List<LockWant>, Hold> holds = own.get();
        if (holds != null) {
            holds.values().forEach(hold -> kept.keep(transaction, hold.grant));
        }
    }

    /**
     * Describes a lock of the calling thread for which it has taken no precaution against writing after its loss: it has
     * not read the fencing token or the validity, and the lock has no delay. A job's timed lock does not count. Cheap.
     *
     * @return null if there is none
     */
    public @Nullable String lockWithoutPrecautions() {
        Map<List<LockWant>, Hold> holds = own.get();
        if (holds != null) {
            for (Hold hold : holds.values()) {
                if (!hold.timed && !hold.holderChecks && hold.claim.acquire().delayMs() == 0) {
                    return Claiming.names(hold.claim.acquire().wants());
                }
            }
        }
        return null;
    }

    /** Locks that the calling thread holds. */
    public List<LockClaim> ofThisThread() {
        Map<List<LockWant>, Hold> holds = own.get();
        if (holds == null) {
            return List.of();
        }
        List<LockClaim> claims = new ArrayList<>(holds.size());
        holds.values().forEach(hold -> claims.add(hold.claim));
        return claims;
    }

    /** Locks that the transaction keeps until it has ended. */
    public List<LockClaim> keptBy(Gtrid transaction) {
        List<Grant> grants = kept.of(transaction);
        return grants.isEmpty() ? List.of() : grants.stream().map(Grant::claim).toList();
    }
}
