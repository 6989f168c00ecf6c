package io.nemcon.simulation.check;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Databases that decide, according to the log: for which sessions they do, which transactions that the group calls
 * aborted they are being asked about, and the results.
 */
final class DecidersRead {

    /** Gets the branches that remain when a database has committed a transaction. */
    interface Left {
        void left(Gtrid gtrid, List<DecidedBranch> branches);
    }

    private final Predicate<SessionId> alive;
    private final Predicate<SessionId> forgotten;
    private final BiPredicate<SessionId, Long> over;
    private final Function<Gtrid, Outcome> outcome;
    private final Left left;
    private final Map<SessionId, Set<ResourceName>> deciders = new HashMap<>();

    /** Databases that have not answered yet, by transaction. */
    private final Map<Gtrid, Set<ResourceName>> silent = new HashMap<>();

    /**
     * Databases that have said that they did not commit a transaction. They may have been asked for the sake of its
     * locks, which the log does not show.
     */
    private final Map<Gtrid, Set<ResourceName>> answered = new HashMap<>();

    private final Set<SessionId> keepLocks = new HashSet<>();
    private final Set<Gtrid> committed = new HashSet<>();
    private final Set<Gtrid> abortedForGood = new HashSet<>();

    /** An operator's rollback is final. If a database reports its commit afterwards, that only opens an incident. */
    private final Set<Gtrid> rolledBackByOperator = new HashSet<>();

    DecidersRead(
            Predicate<SessionId> alive,
            Predicate<SessionId> forgotten,
            BiPredicate<SessionId, Long> over,
            Function<Gtrid, Outcome> outcome,
            Left left) {
        this.over = over;
        this.alive = alive;
        this.forgotten = forgotten;
        this.outcome = outcome;
        this.left = left;
    }

    /** Whether databases may decide transactions of this session under locks of their own. */
    boolean keepsLocks(SessionId session) {
        return keepLocks.contains(session);
    }

    boolean decidesAnywhere(SessionId session) {
        return !deciders.getOrDefault(session, Set.of()).isEmpty();
    }

    /** Whether a database was reported to have committed it. */
    boolean isCommitted(Gtrid gtrid) {
        return committed.contains(gtrid);
    }

    /** Whether a database is being asked about a transaction of this session. */
    boolean isAsked(SessionId session) {
        return silent.keySet().stream().anyMatch(gtrid -> gtrid.session().equals(session));
    }

    boolean isAsked(Gtrid gtrid) {
        return silent.containsKey(gtrid);
    }

    void asked(SessionId sender, DeciderCommand command) {
        if (command instanceof DeciderCommand.DecidesIn where && alive.test(sender)) {
            Set<ResourceName> known = deciders.computeIfAbsent(sender, of -> new TreeSet<>());
            if (where.sequence() == 0 || !over.test(sender, where.sequence())) {
                known.addAll(where.resources());
            }
        } else if (command instanceof DeciderCommand.Settle settle && alive.test(sender)) {
            for (int i = 0; i < settle.gtrids().size(); i++) {
                ask(settle.gtrids().get(i));
                askOnly(settle.gtrids().get(i), settle.deciderOf(i));
            }
        } else if (command instanceof DeciderCommand.DecidesNoMore withdrawn && alive.test(sender)) {
            deciders.getOrDefault(sender, new TreeSet<>()).remove(withdrawn.resource());
        } else if (command instanceof DeciderCommand.Settled settled) {
            settled.committed().forEach(gtrid -> committed(gtrid, List.of()));
            settled.not().forEach(gtrid -> notThere(gtrid, settled.decider()));
        } else if (command instanceof DeciderCommand.KeepsLocks) {
            keepLocks.add(sender);
        } else if (command instanceof DeciderCommand.Committed told) {
            told.transactions().forEach(one -> committed(one.gtrid(), one.left()));
        }
    }

    private Set<ResourceName> decidersOf(Gtrid gtrid) {
        return forgotten.test(gtrid.session()) ? Set.of() : deciders.getOrDefault(gtrid.session(), Set.of());
    }

    /** Records that the databases are being asked about the transaction, if it is aborted and that is not final. */
    void ask(Gtrid gtrid) {
        Set<ResourceName> where = decidersOf(gtrid);
        if (outcome.apply(gtrid) == Outcome.ABORTED && !where.isEmpty() && !abortedForGood.contains(gtrid)) {
            Set<ResourceName> waitedFor = new TreeSet<>(where);
            waitedFor.removeAll(answered.getOrDefault(gtrid, Set.of()));
            silent.putIfAbsent(gtrid, waitedFor);
        }
    }

    /** A database that could not have decided the transaction counts as one that has said no. */
    private void askOnly(Gtrid gtrid, DeciderTag decider) {
        for (ResourceName other : List.copyOf(silent.getOrDefault(gtrid, Set.of()))) {
            if (!decider.includes(other)) {
                notThere(gtrid, other);
            }
        }
    }

    private void notThere(Gtrid gtrid, ResourceName decider) {
        Set<ResourceName> before = answered.computeIfAbsent(gtrid, of -> new TreeSet<>());
        before.add(decider);
        Set<ResourceName> waitedFor = silent.getOrDefault(gtrid, new TreeSet<>(decidersOf(gtrid)));
        waitedFor.removeAll(before);
        if (waitedFor.isEmpty()) {
            silent.remove(gtrid);
            abortedForGood(gtrid);
        }
    }

    private void committed(Gtrid gtrid, List<DecidedBranch> branches) {
        if (!forgotten.test(gtrid.session()) && !rolledBackByOperator.contains(gtrid)) {
            silent.remove(gtrid);
            committed.add(gtrid);
            left.left(gtrid, branches);
        }
    }

    /** Called when a transaction is aborted by its owner or for it, with these branches left. */
    void aborted(Gtrid gtrid, List<DecidedBranch> branches) {
        if (branches.stream().anyMatch(branch -> branch.id(gtrid).mayBeDecidedElsewhere())) {
            ask(gtrid);
        }
    }

    /**
     * Called when an abort is final: no database could decide the transaction, since others have joined it or it relied
     * on locks, or every database was asked.
     */
    void abortedForGood(Gtrid gtrid) {
        if (!forgotten.test(gtrid.session())) {
            abortedForGood.add(gtrid);
        }
    }

    /** Called when an operator decides without waiting for a database. */
    void resolved(Gtrid gtrid, Decision decision) {
        if (decision == Decision.COMMIT) {
            committed(gtrid, List.of());
        } else {
            rolledBackByOperator.add(gtrid);
            silent.remove(gtrid);
            abortedForGood(gtrid);
        }
    }
}
