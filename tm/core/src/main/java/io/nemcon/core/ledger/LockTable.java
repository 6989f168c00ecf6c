package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Topics;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All locks with their holders and waiters. Whatever frees a lock grants it to the next claim in the same step, and
 * only that one is told.
 *
 * <p>A commit relies on tokens. In one entry they are checked, the decision is written and the claims become
 * COMMITTING, so nobody commits under a lost lock. The locks pass on once every branch of the transaction is finished:
 * the next holder reads what was written under them, in every database.
 */
final class LockTable {

    private static final long TOKENS_PER_MS = 1_000;

    /** Locks by name. The keys are text, because the prefix of a name need not be a valid name. */
    private final TreeMap<String, Lock> byName = new TreeMap<>();

    private final TreeMap<Long, SessionClaims> bySession = new TreeMap<>();

    /** Indexes that are only looked up, never iterated: byToken, byThread, committing and byJoined. */
    final Map<Long, LedgerClaim> byToken = new HashMap<>();

    private final Map<ClaimingThread, ThreadClaims> byThread = new HashMap<>();
    private final Map<Gtrid, List<LedgerClaim>> committing = new HashMap<>();

    /** Claims that sessions made for transactions which they have joined, in no particular order. */
    private final Map<Gtrid, List<LedgerClaim>> byJoined = new HashMap<>();

    /** Claims with a reservation that ends in time. */
    private final List<LedgerClaim> reserved = new ArrayList<>();

    /** Called for each grant to a claim that had waited. */
    private final Consumer<LedgerClaim> granted;

    /** Called when the first claim begins to wait for a lock, and when none waits any more. */
    private final Consumer<Lock> wanted;

    /** Called with the new leader of an election; null for none. */
    private final BiConsumer<LockName, @Nullable LedgerClaim> led;

    /** The latest token of all locks. One count for all, so that an unused lock takes no memory. */
    private long lastToken;

    private int size;

    /** The {@link Footprint} of all claims. */
    private long bytes;

    /** Number of deadlock searches so far; not part of the state. */
    private long searches;

    private final WaitingOrder order = new WaitingOrder(this);

    LockTable(Consumer<LedgerClaim> granted, Consumer<Lock> wanted, BiConsumer<LockName, @Nullable LedgerClaim> led) {
        this.granted = granted;
        this.wanted = wanted;
        this.led = led;
    }

    /** Whether there never was a claim, and no token was skipped. */
    boolean isUntouched() {
        return lastToken == 0 && size == 0;
    }

    int size() {
        return size;
    }

    long bytes() {
        return bytes;
    }

    long bytesOf(SessionId session) {
        SessionClaims claims = bySession.get(session.index());
        return claims == null ? 0 : claims.bytes;
    }

    private void count(SessionClaims claims, long change) {
        claims.bytes += change;
        bytes += change;
    }

    long lastToken() {
        return lastToken;
    }

    void restoreLastToken(long token) {
        lastToken = token;
    }

    /**
     * Makes all later tokens greater than this time in microseconds. No ledger grants a million locks a second, so they
     * exceed all that other ledgers have given out before. They stay below 2^53 until the year 2255.
     */
    void skipTokensUntil(long timeMs) {
        lastToken = Math.max(lastToken, timeMs * TOKENS_PER_MS);
    }

    @Nullable
    Lock find(LockName name) {
        return byName.get(name.value());
    }

    /** Returns the locks from this name on, in order. */
    NavigableMap<String, Lock> from(String start, boolean inclusive) {
        return byName.tailMap(start, inclusive);
    }

    NavigableMap<String, Lock> all() {
        return byName;
    }

    @Nullable
    LedgerClaim find(SessionId session, long number) {
        SessionClaims claims = bySession.get(session.index());
        return claims == null ? null : claims.byNumber.get(number);
    }

    /** Visits all claims in the order of sessions and requests. */
    void each(Consumer<LedgerClaim> visitor) {
        bySession.values().forEach(claims -> claims.byNumber.values().forEach(visitor));
    }

    /** Returns all claims of this claim's thread. */
    ThreadClaims ofThread(LedgerClaim one) {
        if (one.ofThread == null) {
            throw new IllegalStateException(
                    "internal error: lock request " + one.number + " of " + one.session + " is not in the lock table");
        }
        return one.ofThread;
    }

    /** Returns the lock of one of the claim's wants; null if there is none. The claim must be held or queued. */
    @Nullable
    Lock lockOf(LedgerClaim claim, LockWant want) {
        return claim.onlyLock == null ? find(want.lock()) : claim.onlyLock;
    }

    /** Returns a number for a new search through the threads. */
    long newSearch() {
        return ++searches;
    }

    /** Returns the order of waiting threads. */
    WaitingOrder order() {
        return order;
    }

    /** Whether the whole claim can be granted now without passing over an earlier one. */
    boolean isFree(LedgerClaim claim) {
        for (LockWant want : claim.wants) {
            Lock lock = find(want.lock());
            if (lock != null && !(lock.isTurnOf(claim) && lock.hasRoomFor(claim))) {
                return false;
            }
        }
        return true;
    }

    /** Grants a claim whose locks are all free. */
    void grant(LedgerClaim claim, long newId, long nowMs) {
        lastToken = Math.max(lastToken + 1, newId); // one entry may grant a lock again and again
        claim.token = lastToken;
        claim.grantedMs = nowMs;
        enter(claim);
        tellElections(claim, claim);
    }

    /** Queues the claim. */
    void enqueue(LedgerClaim claim) {
        for (int i = 0; i < claim.wants.size(); i++) {
            LockWant want = claim.wants.get(i);
            if (lock(want).isHeldByThreadOf(claim)) {
                claim.upgrades |= 1L << i;
            }
        }
        enter(claim);
    }

    /** Enters a claim, new or from a snapshot, into all indexes. Those with tokens come in the order of tokens. */
    void enter(LedgerClaim claim) {
        SessionClaims claims = bySession.computeIfAbsent(claim.session.index(), session -> new SessionClaims());
        boolean isNew = claims.add(claim);
        if (isNew) {
            size++;
            count(claims, claim.bytes());
            claim.ofThread = byThread.computeIfAbsent(ClaimingThread.of(claim), thread -> new ThreadClaims());
            claim.ofThread.all.add(claim);
            if (claim.joined != null) {
                byJoined.computeIfAbsent(claim.joined, key -> new ArrayList<>(1))
                        .add(claim);
            }
        }
        for (LockWant want : claim.wants) {
            Lock lock = lock(want);
            claim.onlyLock = claim.wants.size() == 1 ? lock : null;
            if (claim.token == 0) {
                enqueue(lock, claim);
            } else {
                dequeue(lock, claim);
                lock.hold(claim);
            }
        }
        if (claim.token != 0) {
            byToken.put(claim.token, claim);
            claim.committing.forEach(gtrid ->
                    committing.computeIfAbsent(gtrid, key -> new ArrayList<>(1)).add(claim));
        }
        if (claim.reservedUntilMs != 0) {
            reserved.add(claim);
        }
        order.entered(claim, isNew);
    }

    private void enqueue(Lock lock, LedgerClaim claim) {
        boolean first = lock.waiting() == 0;
        lock.enqueue(claim);
        if (first) {
            wanted.accept(lock);
        }
    }

    private void dequeue(Lock lock, LedgerClaim claim) {
        if (lock.waiting() > 0) {
            lock.dequeue(claim);
            if (lock.waiting() == 0) {
                wanted.accept(lock);
            }
        }
    }

    private Lock lock(LockWant want) {
        return byName.computeIfAbsent(want.lock().value(), name -> new Lock(want.lock(), want.capacity()));
    }

    /**
     * Removes claims, and grants what that frees. Those that are kept for transactions stay until these are finished.
     */
    void drop(Collection<LedgerClaim> dropped, long newId, long nowMs) {
        if (dropped.isEmpty()) {
            return; // as with most transactions
        }
        ArrayDeque<Lock> freed = new ArrayDeque<>();
        for (LedgerClaim claim : inOrderOfTickets(dropped)) {
            if (claim.token != 0 && !claim.lost) {
                claim.lost = true;
                tellElections(claim, null);
            }
            if (claim.committing.isEmpty()) {
                remove(claim, freed);
            }
        }
        grantNext(freed, newId, nowMs);
    }

    private void tellElections(LedgerClaim claim, @Nullable LedgerClaim leader) {
        for (LockWant want : claim.wants) {
            if (want.lock().value().startsWith(Topics.ELECTIONS)) {
                led.accept(want.lock(), leader);
            }
        }
    }

    /** Sorts claims by ticket: the order in an index may differ after a restart from a snapshot. */
    private static List<LedgerClaim> inOrderOfTickets(Collection<LedgerClaim> claims) {
        List<LedgerClaim> sorted = new ArrayList<>(claims);
        sorted.sort(Comparator.comparingLong(claim -> claim.ticket));
        return sorted;
    }

    private void remove(LedgerClaim claim, Collection<Lock> freed) {
        for (LockWant want : claim.wants) {
            Lock lock = find(want.lock());
            if (lock != null) {
                dequeue(lock, claim);
                lock.letGo(claim);
                freed.add(lock);
            }
        }
        SessionClaims claims = bySession.get(claim.session.index());
        if (claims != null && claims.remove(claim)) {
            size--;
            count(claims, -claim.bytes());
            if (claims.byNumber.isEmpty()) {
                bySession.remove(claim.session.index());
            }
        }
        ThreadClaims ofThread = ofThread(claim);
        if (ofThread.all.remove(claim) && ofThread.all.isEmpty()) {
            byThread.remove(ClaimingThread.of(claim));
        }
        List<LedgerClaim> ofJoined = claim.joined == null ? null : byJoined.get(claim.joined);
        if (ofJoined != null && ofJoined.remove(claim) && ofJoined.isEmpty()) {
            byJoined.remove(claim.joined);
        }
        byToken.remove(claim.token);
        reserved.remove(claim);
        order.left(claim);
    }

    /** Grants each changed lock to its next claims, as far as these get all that they want. */
    private void grantNext(ArrayDeque<Lock> changed, long newId, long nowMs) {
        Lock lock;
        while ((lock = changed.poll()) != null) {
            LedgerClaim next = lock.first();
            while (next != null && isFree(next)) {
                grant(next, newId, nowMs);
                granted.accept(next);
                for (LockWant want : next.wants) {
                    if (!want.lock().equals(lock.name)) {
                        changed.add(lock(want));
                    }
                }
                next = lock.first();
            }
            if (lock.isUnused()) {
                byName.remove(lock.name.value(), lock);
            }
        }
    }

    /** Returns all claims of the session: held, waiting or kept for its transactions. */
    List<LedgerClaim> ofSession(SessionId session) {
        SessionClaims claims = bySession.get(session.index());
        return claims == null ? List.of() : List.copyOf(claims.byNumber.values());
    }

    /**
     * Ends the session's claims. Held locks stay reserved for the rest of their minimum time and, if the session
     * expired, for the delay that it asked for.
     */
    void sessionEnded(SessionId session, EndReason reason, long newId, long nowMs) {
        List<LedgerClaim> dropped = new ArrayList<>();
        for (LedgerClaim claim : ofSession(session)) {
            int delayMs = reason == EndReason.EXPIRED ? claim.delayMs : 0;
            if (claim.token != 0 && !claim.lost && (delayMs > 0 || claim.minimumUntilMs > nowMs)) {
                claim.lost = true;
                tellElections(claim, null);
                claim.delayMs = delayMs;
                claim.reservedUntilMs = claim.reservationEndMs(nowMs);
                reserved.add(claim);
            } else {
                dropped.add(claim);
            }
        }
        drop(dropped, newId, nowMs);
    }

    /**
     * Begins all delays anew under a new leader, whose clock may be ahead. Minimum times do not begin anew, or each
     * start of an embedded ledger would extend them. Those that are over end here, before anybody asks for their locks.
     */
    void renewDelays(long newId, long nowMs) {
        reserved.forEach(claim -> claim.reservedUntilMs = claim.reservationEndMs(nowMs));
        endDelays(newId, nowMs);
    }

    /** Returns when the next reservation ends; {@link Long#MAX_VALUE} if there is none. */
    long delaysDueMs() {
        return reserved.stream().mapToLong(claim -> claim.reservedUntilMs).min().orElse(Long.MAX_VALUE);
    }

    boolean hasDelays() {
        return !reserved.isEmpty();
    }

    void endDelays(long newId, long nowMs) {
        List<LedgerClaim> due = reserved.stream()
                .filter(claim -> claim.reservedUntilMs <= nowMs)
                .toList();
        due.forEach(claim -> {
            claim.reservedUntilMs = 0;
            reserved.remove(claim);
        });
        drop(due, newId, nowMs);
    }

    /** Returns the claims of a transaction: those of its owner, and those of sessions that have joined it. */
    List<LedgerClaim> ofTransaction(Gtrid gtrid) {
        SessionClaims claims = bySession.get(gtrid.session().index());
        List<LedgerClaim> ofOwner =
                claims == null ? List.of() : claims.bySequence.getOrDefault(gtrid.sequence(), List.of());
        List<LedgerClaim> joined = ofJoined(gtrid);
        if (joined.isEmpty()) {
            return ofOwner;
        }
        List<LedgerClaim> all = new ArrayList<>(ofOwner);
        all.addAll(joined);
        return all;
    }

    /** Returns the claims that joined sessions made for a transaction, in no particular order. */
    List<LedgerClaim> ofJoined(Gtrid gtrid) {
        return byJoined.isEmpty() ? List.of() : byJoined.getOrDefault(gtrid, List.of());
    }

    /** Whether locks are kept until this transaction is finished. */
    boolean areKeptFor(Gtrid gtrid) {
        return committing.containsKey(gtrid);
    }

    /** Whether a lock was taken away that a joined session held for this undecided transaction. */
    boolean isLostByJoined(Gtrid gtrid) {
        for (LedgerClaim claim : ofJoined(gtrid)) {
            if (claim.lost) {
                return true;
            }
        }
        return false;
    }

    /** Keeps the locks that joined sessions hold for a transaction: others see its work before the decision. */
    void keepOfJoined(Gtrid gtrid) {
        for (LedgerClaim claim : ofJoined(gtrid)) {
            if (claim.token != 0) {
                keep(claim, gtrid);
            }
        }
    }

    /** Frees the claims of an aborted transaction. */
    void aborted(Gtrid gtrid, long newId, long nowMs) {
        drop(ofTransaction(gtrid), newId, nowMs);
    }

    /** Frees the claims of all transactions of this session below that sequence: they are decided. */
    void decidedBelow(SessionId session, long sequence, long newId, long nowMs) {
        SessionClaims claims = bySession.get(session.index());
        if (claims != null && claims.anyBelow(sequence)) {
            List<LedgerClaim> over = new ArrayList<>();
            claims.bySequence.headMap(sequence).values().forEach(over::addAll);
            drop(over, newId, nowMs);
        }
    }

    /** Whether none of these is lost. */
    boolean areHeld(List<Long> tokens) {
        for (long token : tokens) {
            LedgerClaim claim = byToken.get(token);
            if (claim == null || claim.lost) {
                return false;
            }
        }
        return true;
    }

    /** Returns the locks that were granted with this token; empty if they are no longer held or kept. */
    List<LockWant> withToken(long token) {
        LedgerClaim claim = byToken.get(token);
        return claim == null ? List.of() : claim.wants;
    }

    /**
     * Keeps the claims that a committed transaction relied on until it is finished. Those that belonged to it are lost
     * to its session.
     *
     * @param finished whether every branch is finished already
     */
    void committed(Gtrid gtrid, List<Long> tokens, boolean finished, long newId, long nowMs) {
        List<LedgerClaim> its = ofTransaction(gtrid);
        if (!finished && !(tokens.isEmpty() && its.isEmpty())) {
            tokens.forEach(token -> keep(Objects.requireNonNull(byToken.get(token)), gtrid));
            keepOwn(gtrid);
        }
        drop(its, newId, nowMs);
        if (finished) {
            retired(gtrid, newId, nowMs); // it may have announced branches, and locks were kept for them
        }
    }

    /** Keeps the claim until that transaction is finished, whatever happens to its session. */
    private void keep(LedgerClaim claim, Gtrid gtrid) {
        if (!claim.committing.contains(gtrid)) {
            claim.committing.add(gtrid);
            committing.computeIfAbsent(gtrid, key -> new ArrayList<>(1)).add(claim);
        }
    }

    /**
     * Keeps the locks that belong to this transaction until {@link #retired}, whatever becomes of its session. Returns
     * whether it has any.
     */
    boolean keepOwn(Gtrid gtrid) {
        List<LedgerClaim> held =
                ofTransaction(gtrid).stream().filter(claim -> claim.token != 0).toList();
        held.forEach(claim -> keep(claim, gtrid));
        return !held.isEmpty();
    }

    /** Whether locks are kept for this transaction. */
    boolean isKeptFor(Gtrid gtrid) {
        return committing.containsKey(gtrid);
    }

    /** Returns the transactions of this session below that sequence that have claims of their own. */
    List<Long> sequencesBelow(SessionId session, long sequence) {
        SessionClaims claims = bySession.get(session.index());
        return claims != null && claims.anyBelow(sequence)
                ? List.copyOf(claims.bySequence.headMap(sequence).keySet())
                : List.of();
    }

    /** Keeps the locks that a transaction relies on: others see its work before the decision. */
    void announced(Gtrid gtrid, List<Long> tokens) {
        for (long token : tokens) {
            LedgerClaim claim = byToken.get(token);
            if (claim != null) {
                keep(claim, gtrid);
            }
        }
    }

    /**
     * Keeps all locks that a transaction may rely on: a joined session announces branches, and does not know the locks.
     */
    void announcedByJoined(Gtrid gtrid) {
        for (LedgerClaim claim : ofSession(gtrid.session())) {
            if (mayRelyOn(claim, gtrid)) {
                keep(claim, gtrid);
            }
        }
    }

    /** Whether a transaction that the claim's session has begun or joined may be committed under it. */
    private static boolean mayRelyOn(LedgerClaim claim, Gtrid gtrid) {
        boolean covers = claim.joined == null
                ? claim.sequence == 0 || claim.sequence == gtrid.sequence()
                : claim.joined.equals(gtrid);
        return claim.token != 0 && !claim.lost && covers;
    }

    /** Keeps a claim that is about to be taken away for undecided transactions that other sessions have joined. */
    void keepForJoined(LedgerClaim claim, List<Gtrid> joined) {
        Set<Gtrid> known = new HashSet<>(claim.committing); // a session may have very many
        for (Gtrid gtrid : joined) {
            if (mayRelyOn(claim, gtrid) && known.add(gtrid)) {
                claim.committing.add(gtrid);
                committing.computeIfAbsent(gtrid, key -> new ArrayList<>(1)).add(claim);
            }
        }
    }

    /** Releases the claims kept for a finished transaction: lost ones pass on, others are free for new work. */
    void retired(Gtrid gtrid, long newId, long nowMs) {
        List<LedgerClaim> relied = committing.remove(gtrid);
        if (relied == null) {
            return;
        }
        List<LedgerClaim> over = new ArrayList<>();
        ArrayDeque<Lock> returned = new ArrayDeque<>();
        for (LedgerClaim claim : inOrderOfTickets(relied)) {
            claim.committing.remove(gtrid);
            if (claim.committing.isEmpty() && claim.reservedUntilMs == 0) {
                if (claim.lost) {
                    over.add(claim);
                } else {
                    granted.accept(claim);
                    claim.wants.forEach(want -> returned.add(lock(want))); // its own thread may wait for more of it
                }
            }
        }
        grantNext(returned, newId, nowMs);
        drop(over, newId, nowMs);
    }

    /** Returns all claims in the order in which {@link #enter} takes them. */
    List<LedgerClaim> inOrder() {
        List<LedgerClaim> claims = new ArrayList<>(size);
        each(claims::add);
        claims.sort(
                Comparator.<LedgerClaim>comparingLong(claim -> claim.token).thenComparingLong(claim -> claim.ticket));
        return claims;
    }

    void hashInto(StateHash hash) {
        hash.add(lastToken).add(size);
        each(claim -> claim.hashInto(hash));
    }
}
