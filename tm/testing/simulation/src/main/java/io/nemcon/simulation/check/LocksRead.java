package io.nemcon.simulation.check;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Locks according to the log and to the notices of nodes: the log says which claims are over, the notices which ones
 * were granted. Independent of queues, and of how a ledger finds the next holder.
 */
final class LocksRead {

    private record Key(SessionId session, long number) {}

    private static final class Claim {
        final Key key;
        final LockCommand.Acquire asked;

        /** The transaction that its session has joined and claimed it for; otherwise null. */
        final @Nullable Gtrid joined;

        /** Whether it was released or taken away. */
        boolean givenUp;

        /** Whether it was released while its transaction was undecided. */
        boolean releasedBeforeDecision;

        /** The token of the grant; 0 until somebody was told of it. */
        long token;

        /** Transactions that were committed relying on it, or whose changes are visible before that. */
        final Set<Gtrid> under = new HashSet<>();

        Claim(Key key, LockCommand.Acquire asked, @Nullable Gtrid joined) {
            this.joined = joined;
            this.key = key;
            this.asked = asked;
        }

        /**
         * Whether the other claim has to end before this one is granted. Claims that the same thread holds are no
         * obstacle; those that it has given up are, like anybody else's.
         */
        boolean excludes(Claim other, LockName lock) {
            LockWant mine = want(lock);
            LockWant others = other.want(lock);
            boolean bothShare = mine.permits() == 1 && others.permits() == 1;
            return !mine.isSemaphore() && !bothShare && (other.givenUp || !isOfSameThread(other));
        }

        boolean isOfSameThread(Claim other) {
            return key.session.equals(other.key.session) && asked.thread() == other.asked.thread();
        }

        private LockWant want(LockName lock) {
            return asked.wants().stream()
                    .filter(want -> want.lock().equals(lock))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private final Map<Key, Claim> claims = new LinkedHashMap<>();
    private final Map<Long, Claim> byToken = new HashMap<>();
    private final Map<LockName, List<Claim>> byLock = new HashMap<>();

    /** Claims that were released before their request arrived. */
    private final Set<Key> releasedBefore = new HashSet<>();

    /** Claims for which the application has sent a release, whether or not that has reached the log. */
    private final Set<Key> releasesSent = new HashSet<>();

    private final Set<SessionId> ownersOfTransactions = new HashSet<>();

    /** Transactions that have announced a last resource commit under locks of their session. */
    private final Set<Gtrid> announcedCommits = new HashSet<>();

    /** Transactions whose own locks have passed on. */
    private final Set<Gtrid> without = new HashSet<>();

    private final Predicate<SessionId> alive;
    private final Function<Gtrid, Outcome> outcome;

    private boolean formed;

    /** Gives the group's id: the last transaction with an explicit decision, and before that one that never began. */
    private Gtrid newest = new Gtrid(new GroupId(1), 1, new SessionId(1), 1);

    LocksRead(Predicate<SessionId> alive, Function<Gtrid, Outcome> outcome) {
        this.alive = alive;
        this.outcome = outcome;
    }

    void asked(SessionId sender, long number, LockCommand command) {
        if (command instanceof LockCommand.Acquire acquire) {
            if (acquire.sequence() > 0) {
                ownersOfTransactions.add(sender);
            }
            add(new Claim(new Key(sender, number), acquire, null));
        } else if (command instanceof LockCommand.AcquireJoined joined) {
            add(new Claim(new Key(sender, number), joined.acquire(), joined.gtrid()));
        } else if (command instanceof LockCommand.Announce announce
                && announce.branches().isEmpty()) {
            ownersOfTransactions.add(sender);
            if (outcome.apply(announce.gtrid()) == Outcome.PENDING && areHeld(announce.tokens())) {
                announcedCommits.add(announce.gtrid());
            }
        } else if (command instanceof LockCommand.Release release) {
            for (long released : release.claims()) {
                Claim claim = claims.get(new Key(sender, released));
                if (claim == null) {
                    releasedBefore.add(new Key(sender, released));
                } else {
                    claim.givenUp = true;
                    claim.releasedBeforeDecision |=
                            claim.asked.sequence() > 0 && outcome.apply(transactionOf(claim)) == Outcome.PENDING;
                }
            }
        }
    }

    /**
     * Notes that an application has sent a release. A transaction does that only for a request that it has stopped
     * waiting for. It then works without that lock, even if the ledger grants it before the release arrives.
     */
    void releaseSent(SessionId sender, LockCommand.Release release) {
        release.claims().forEach(number -> releasesSent.add(new Key(sender, number)));
    }

    private void add(Claim claim) {
        if (!releasedBefore.contains(claim.key) && !claims.containsKey(claim.key) && alive.test(claim.key.session)) {
            claims.put(claim.key, claim);
            claim.asked
                    .wants()
                    .forEach(want -> byLock.computeIfAbsent(want.lock(), lock -> new ArrayList<>())
                            .add(claim));
        }
    }

    /** Whether each of these locks is held, and may be relied on. */
    boolean areHeld(List<Long> tokens) {
        return tokens.stream().allMatch(token -> byToken.containsKey(token) && !isLost(byToken.get(token)));
    }

    /** A database may decide transactions before the log has any decision. Only the first of these commands counts. */
    void formed(GroupId group, int incarnation) {
        if (!formed) {
            formed = true;
            newest = new Gtrid(group, incarnation, newest.session(), newest.sequence());
        }
    }

    void decided(Gtrid gtrid) {
        newest = gtrid;
    }

    void committed(Gtrid gtrid, List<Long> tokens) {
        for (long token : tokens) {
            Claim relied = byToken.get(token);
            if (relied != null) {
                relied.under.add(gtrid);
            }
        }
        for (Claim claim : claims.values()) {
            if (gtrid.equals(claim.joined) && claim.token != 0 && !claim.givenUp) {
                claim.under.add(gtrid);
            }
        }
    }

    /**
     * Records that a transaction's changes are visible before it is decided.
     *
     * @param tokens those that it relies on; null if unknown, and then it may rely on all that its session has
     */
    void announced(Gtrid gtrid, @Nullable List<Long> tokens) {
        committed(gtrid, tokens == null ? List.of() : tokens);
        if (tokens != null) {
            return;
        }
        for (Claim claim : claims.values()) {
            boolean mayRely =
                    claim.joined == null && (claim.asked.sequence() == 0 || claim.asked.sequence() == gtrid.sequence());
            if (claim.key.session.equals(gtrid.session()) && claim.token != 0 && mayRely && !isLost(claim)) {
                claim.under.add(gtrid);
            }
        }
    }

    private boolean isLost(Claim claim) {
        return claim.givenUp
                || !alive.test(claim.key.session)
                || claim.joined != null && outcome.apply(claim.joined) != Outcome.PENDING
                || claim.asked.sequence() > 0 && outcome.apply(transactionOf(claim)) != Outcome.PENDING;
    }

    private Gtrid transactionOf(Claim claim) {
        return new Gtrid(newest.group(), newest.incarnation(), claim.key.session, claim.asked.sequence());
    }

    /** Whether a transaction of this session ever asked for a lock of its own, or had its locks kept. */
    boolean hasClaimsOfTransactions(SessionId session) {
        return ownersOfTransactions.contains(session);
    }

    /** Whether the transaction may have held locks at its abort. The log does not show which claims were granted. */
    boolean mayHaveHeldLocks(Gtrid gtrid) {
        return announcedCommits.contains(gtrid)
                || claims.values().stream()
                        .anyMatch(claim -> claim.key.session.equals(gtrid.session())
                                && claim.asked.sequence() == gtrid.sequence()
                                && !claim.releasedBeforeDecision);
    }

    /** Whether a lock that belonged to this transaction was granted to somebody else since. */
    boolean isWithout(Gtrid gtrid) {
        return without.contains(gtrid);
    }

    /**
     * Records that a claim was reported as granted. Describes who still holds the lock; empty if nobody does.
     *
     * @param finished whether no branch of a decided transaction is left prepared
     */
    String granted(SessionId session, long number, long token, Predicate<Gtrid> finished) {
        Claim granted = claims.get(new Key(session, number));
        if (granted == null || granted.token != 0) {
            return "";
        }
        granted.token = token;
        byToken.put(token, granted);
        if (isLost(granted)) {
            return ""; // the notice is late
        }
        for (LockWant want : granted.asked.wants()) {
            for (Claim other : byLock.getOrDefault(want.lock(), List.of())) {
                if (other == granted || other.token == 0 || !granted.excludes(other, want.lock())) {
                    continue;
                }
                String who = want.lock() + " is granted to claim " + number + " of " + session + " with token " + token
                        + ", and claim " + other.key.number + " of " + other.key.session + " with token " + other.token;
                if (!isLost(other)) {
                    return who + " holds it";
                }
                if (other.token > token
                        && !granted.isOfSameThread(other)) { // it may have had both, and learns late of this one
                    return who + " had it before";
                }
                if (other.asked.sequence() > 0 && !releasesSent.contains(other.key)) {
                    without.add(transactionOf(other));
                    other.under.add(transactionOf(other)); // a database may have decided it, and not the log
                }
                for (Gtrid under : other.under) {
                    if (!finished.test(under)) {
                        return who + " was relied on by " + under + ", which is not finished everywhere yet";
                    }
                }
            }
            forgetOver(byLock.getOrDefault(want.lock(), new ArrayList<>()), finished);
        }
        return "";
    }

    /**
     * Removes claims that are over, since they contradict no later one. The newest of them is kept, because its token
     * has to be below later ones.
     */
    private void forgetOver(List<Claim> ofLock, Predicate<Gtrid> finished) {
        long newestToken = ofLock.stream().mapToLong(claim -> claim.token).max().orElse(0);
        ofLock.removeIf(claim -> claim.token < newestToken
                && isLost(claim)
                && claim.under.stream().allMatch(finished));
    }
}
