package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state according to the log, computed independently of the ledger's code: sessions that are alive or forgotten,
 * and the first decision of each transaction.
 */
final class LoggedDecisions {

    /** One session, alive until it is ended. */
    static final class Session {
        final SessionId id;
        final Command.OpenSession opened;
        final long openedNs;
        boolean alive = true;
        long watermark = 1;

        /** Index and ledger time of the entry that ended it. */
        long endIndex;

        long endedMs;

        /** When the group forgot it; the maximum before that. */
        long forgottenNs = Long.MAX_VALUE;

        boolean perhapsForgotten;

        /**
         * By resource, when the latest list of prepared branches was made that a scan after the session's end began
         * with. Set when the session is forgotten.
         */
        Map<ResourceName, Long> listedNs = Map.of();

        Session(SessionId id, Command.OpenSession opened, long openedNs) {
            this.id = id;
            this.opened = opened;
            this.openedNs = openedNs;
        }
    }

    /** The first decision of a transaction. */
    record Decided(Decision decision, SessionCommand.Decide command, long index, long atNs) {}

    private final DecisionListener listener;
    private final Map<SessionId, Session> sessions = new HashMap<>();
    private final Map<Gtrid, Decided> decided = new HashMap<>();

    /** Sessions that have joined each transaction, in order; also of decided ones, where they no longer matter. */
    private final Map<Gtrid, List<SessionId>> joins = new HashMap<>();

    /** Transactions that were aborted without an entry of their own. */
    private final Set<Gtrid> joinsOver = new HashSet<>();

    /** Transactions that an operator decided. That is possible even for forgotten ones, if there is an incident. */
    private final Set<Gtrid> resolved = new HashSet<>();

    private final Set<Gtrid> guessed = new HashSet<>();

    /** Branches that incidents are about, by the id that the incident would have. */
    private final Map<Long, BranchId> incidents = new HashMap<>();

    /** Branches that a decision names, and that are not reported finished. */
    private final Map<Gtrid, Set<BranchId>> unfinished = new HashMap<>();

    /** Branches of undecided transactions whose changes are visible before the decision. */
    private final Map<Gtrid, Set<BranchId>> announced = new HashMap<>();

    /** The same for aborted transactions, while the branches are unfinished. */
    private final Set<BranchId> toBeUndone = new HashSet<>();

    private final Rounds rounds;
    private final ResourcesRead resources = new ResourcesRead();
    private final LocksRead locks = new LocksRead(this::isAlive, this::outcome);
    private final DecidersRead deciders =
            new DecidersRead(this::isAlive, this::isForgotten, this::isOver, this::outcome, this::leaveCommitted);
    private final InstancesRead instances = new InstancesRead(this::isAlive);
    private long nowNs;

    /** Index of the current entry. */
    private long index;

    private long term;

    /** The ledger's time. */
    private long timeMs;

    /** The time in the newest entry. */
    private long entryTimeMs;

    LoggedDecisions(DecisionListener listener, Rounds rounds) {
        this.listener = listener;
        this.rounds = rounds;
    }

    LocksRead locks() {
        return locks;
    }

    InstancesRead instances() {
        return instances;
    }

    ResourcesRead resources() {
        return resources;
    }

    long entryTimeMs() {
        return entryTimeMs;
    }

    void observe(long entryIndex, long entryTerm, byte[] bytes, long atNs) {
        nowNs = atNs;
        index = entryIndex;
        term = entryTerm;
        Entry entry = EntryCodec.decode(bytes);
        entryTimeMs = entry.leaderTimeMs();
        timeMs = Math.max(timeMs, entryTimeMs);
        instances.entry(index, timeMs);
        int position = 0;
        for (Command command : entry.commands()) {
            observe(index * EntryCodec.COMMANDS_MAX + position, command);
            position++;
        }
    }

    private void observe(long id, Command command) {
        if (command instanceof Command.OpenSession open) {
            open(new SessionId(id), open);
        } else if (command instanceof Command.FormGroup form) {
            locks.formed(form.group(), form.incarnation());
        } else if (command instanceof Command.EndSession end) {
            end(end);
        } else if (command instanceof Command.FromSession from) {
            if (from.body() instanceof LockCommand lock) {
                locks.asked(from.header().session(), from.header().number(), lock);
            } else if (from.body() instanceof RegistryCommand word) {
                instances.asked(from.header().session(), word);
            }
            asked(from.header().session(), from.body());
            if (from.body() instanceof SessionCommand.OpenIncident incident) {
                opened(id, incident);
            }
            Session sender = sessions.get(from.header().session());
            if (sender != null && sender.alive && from.header().watermark() > sender.watermark) {
                sender.watermark = from.header().watermark();
                abortAnnounced();
            }
        } else if (command instanceof Command.ForgetExpired forget) {
            forget(forget.retentionMs());
        } else if (command instanceof Command.ExpireInstances) {
            instances.expire();
        } else if (command instanceof Command.FromOperator operator) {
            told(operator.body());
        }
    }

    private void opened(long id, SessionCommand.OpenIncident incident) {
        BranchId branch = BranchId.parse(incident.branch());
        if (branch != null) {
            incidents.put(id, branch);
        }
    }

    /** Applies an operator's command, which changes no decision. */
    private void told(OperatorCommand body) {
        if (body instanceof OperatorCommand.CloseIncident close) {
            BranchId settled = incidents.remove(close.incident());
            if (settled != null) {
                finish(settled);
            }
        } else if (body instanceof OperatorCommand.Resolve resolve) {
            resolve(resolve.gtrid(), resolve.decision());
        }
    }

    private void resolve(Gtrid gtrid, Decision decision) {
        Session owner = sessions.get(gtrid.session());
        if (deciders.keepsLocks(gtrid.session()) && locks.mayHaveHeldLocks(gtrid)) {
            deciders.ask(gtrid); // the ledger asks before it releases the locks, and no log entry shows that
        }
        if (deciders.isAsked(gtrid)) {
            resolved.add(gtrid);
            guessed.add(gtrid);
            deciders.resolved(gtrid, decision);
            listener.guessed(gtrid);
        } else if (outcome(gtrid) == Outcome.PENDING && decision == Decision.ABORT) {
            resolved.add(gtrid);
            decided(new SessionCommand.Decide(gtrid, decision, Reason.OPERATOR, List.of()));
        } else if (owner != null && (owner.perhapsForgotten || standing(owner) == Standing.FORGOTTEN)) {
            resolved.add(gtrid);
            boolean mayBeWrong = decision == Decision.COMMIT || mayBeDecidedThere(gtrid);
            if (mayBeWrong && guessed.add(gtrid)) {
                listener.guessed(gtrid);
            }
        }
    }

    /** Whether an operator decided it, so that its outcome may be known for longer than its session. */
    boolean isResolved(Gtrid gtrid) {
        return resolved.contains(gtrid);
    }

    /** Whether an operator may have decided otherwise than the group had, after it had forgotten that. */
    boolean isGuessed(Gtrid gtrid) {
        Session owner = sessions.get(gtrid.session());
        return guessed.contains(gtrid) || owner != null && owner.perhapsForgotten;
    }

    private void open(SessionId id, Command.OpenSession command) {
        if (sessions.values().stream().noneMatch(one -> one.alive && isSame(one.opened, command))) {
            listener.opened(
                    id, sessions.values().stream().filter(one -> one.alive).count());
            sessions.put(id, new Session(id, command, nowNs));
        }
    }

    private void asked(SessionId sender, SessionCommand body) {
        if (body instanceof LockCommand.Announce announce) {
            announce(sender, announce);
        } else if (body instanceof DeciderCommand word) {
            deciders.asked(sender, word);
        } else if (body instanceof SessionCommand.Decide decide) {
            decide(sender, decide);
        } else if (body instanceof SessionCommand.Join join) {
            join(sender, join);
        } else if (body instanceof SessionCommand.Finished finished) {
            finished.branches().forEach(one -> finish(one.branch()));
        } else if (body instanceof SessionCommand.RegisterAgent register) {
            resources.registered(sender, isAlive(sender), register);
        } else if (body instanceof SessionCommand.UnregisterAgent unregister) {
            resources.unregistered(sender, isAlive(sender), unregister);
        } else if (body instanceof SessionCommand.Scanned scan && isAlive(sender)) {
            resources.scanned(sender, scan, index, rounds.listedNs(sender, scan));
        }
    }

    private void announce(SessionId sender, LockCommand.Announce command) {
        Gtrid gtrid = command.gtrid();
        boolean owns = gtrid.session().equals(sender);
        boolean taken = owns
                ? locks.areHeld(command.tokens())
                : joins.getOrDefault(gtrid, List.of()).contains(sender);
        if (outcome(gtrid) == Outcome.PENDING && taken) {
            // Without branches a database is about to decide, so an abort does not become final by this.
            command.branches()
                    .forEach(branch -> announced
                            .computeIfAbsent(gtrid, of -> new HashSet<>())
                            .add(branch.id(gtrid)));
            locks.announced(gtrid, owns ? command.tokens() : null);
        }
    }

    /** Notes which announced branches are still to be undone, of transactions below the watermark. */
    private void abortAnnounced() {
        Map<Gtrid, Set<BranchId>> over = new HashMap<>(announced);
        over.keySet().removeIf(gtrid -> outcome(gtrid) == Outcome.PENDING);
        over.keySet().forEach(deciders::abortedForGood);
        announced.keySet().removeAll(over.keySet());
        over.forEach(this::leave);
        joins.keySet().stream()
                .filter(gtrid -> !decided.containsKey(gtrid) && outcome(gtrid) != Outcome.PENDING)
                .filter(joinsOver::add)
                .forEach(deciders::abortedForGood);
    }

    private void leave(Gtrid gtrid, Set<BranchId> branches) {
        if (!branches.isEmpty()) {
            unfinished.put(gtrid, new HashSet<>(branches));
            toBeUndone.addAll(branches);
        }
    }

    private boolean isOver(SessionId owner, long sequence) {
        Session session = sessions.get(owner);
        return session != null && sequence < session.watermark
                || decided.keySet().stream()
                        .anyMatch(gtrid -> gtrid.session().equals(owner) && gtrid.sequence() == sequence);
    }

    /** Records the branches left after a database has committed it: those named when it was taken for aborted. */
    private void leaveCommitted(Gtrid gtrid, List<DecidedBranch> branches) {
        if (!branches.isEmpty()) {
            unfinished.computeIfAbsent(
                    gtrid,
                    of -> branches.stream()
                            .map(branch -> branch.id(gtrid))
                            .collect(Collectors.toCollection(HashSet::new)));
        }
    }

    /** A join with a key is logged after its work has begun, so it counts even if its session has ended. */
    private void join(SessionId sender, SessionCommand.Join join) {
        Gtrid gtrid = join.gtrid();
        if ((isAlive(sender) || join.key() != SessionCommand.Join.NO_KEY)
                && outcome(gtrid) == Outcome.PENDING
                && !gtrid.session().equals(sender)) {
            List<SessionId> joined = joins.computeIfAbsent(gtrid, of -> new ArrayList<>());
            if (!joined.contains(sender)) {
                joined.add(sender);
            }
            if (!isAlive(sender)) {
                abortJoinedBy(sender);
            }
        }
    }

    /** Aborts undecided transactions that the session had joined, since nobody else can prepare its work in them. */
    private void abortJoinedBy(SessionId session) {
        joins.forEach((gtrid, joined) -> {
            if (joined.contains(session) && outcome(gtrid) == Outcome.PENDING) {
                decided(new SessionCommand.Decide(gtrid, Decision.ABORT, Reason.JOINED_SESSION_ENDED, List.of()));
            }
        });
    }

    private void finish(BranchId branch) {
        announced.getOrDefault(branch.gtrid(), new HashSet<>()).remove(branch);
        if (toBeUndone.remove(branch)) {
            listener.reportedUndone(branch);
        }
        Set<BranchId> left = unfinished.get(branch.gtrid());
        if (left != null && left.remove(branch) && left.isEmpty()) {
            unfinished.remove(branch.gtrid());
        }
    }

    /** Forgets sessions that ended long ago, once all branches are reported and each resource was scanned since. */
    private void forget(long retentionMs) {
        long scannedThrough = resources.allScannedThrough();
        for (Session session : sessions.values()) {
            if (standing(session) == Standing.ENDED
                    && timeMs - session.endedMs >= retentionMs
                    && session.endIndex <= scannedThrough
                    && !deciders.isAsked(session.id)
                    && unfinished.keySet().stream()
                            .noneMatch(gtrid -> gtrid.session().equals(session.id))) {
                session.listedNs = resources.listedSince(session.endIndex);
                if (deciders.keepsLocks(session.id) && locks.hasClaimsOfTransactions(session.id)) {
                    session.perhapsForgotten = true;
                } else {
                    session.forgottenNs = nowNs;
                }
            }
        }
    }

    Optional<Session> findSession(SessionId id) {
        return Optional.ofNullable(sessions.get(id));
    }

    private static boolean isSame(Command.OpenSession one, Command.OpenSession other) {
        return one.keyHigh() == other.keyHigh() && one.keyLow() == other.keyLow();
    }

    private void end(Command.EndSession end) {
        Session session = sessions.get(end.session());
        boolean isVoid = end.reason() == EndReason.EXPIRED && end.proposerTerm() != term;
        if (session == null || !session.alive || isVoid) {
            return;
        }
        if (end.reason() == EndReason.EXPIRED) {
            listener.expired(session, term);
        }
        session.alive = false;
        session.endIndex = index;
        session.endedMs = timeMs;
        resources.ended(session.id);
        instances.ended(session.id, end.reason());
        abortJoinedBy(session.id);
        abortAnnounced();
    }

    private void decide(SessionId sender, SessionCommand.Decide command) {
        Gtrid gtrid = command.gtrid();
        boolean commits = command.decision() == Decision.COMMIT;
        boolean othersCommit = commits && !gtrid.session().equals(sender);
        if (outcome(gtrid) != Outcome.PENDING || othersCommit) {
            if (commits && !decided.containsKey(gtrid) && isAlive(gtrid.session())) {
                listener.abortedByWatermark(gtrid);
            }
            return;
        }
        if (commits && !joins.getOrDefault(gtrid, List.of()).equals(command.joins())) {
            return; // not every session that joined was asked
        }
        if (commits && !locks.areHeld(command.tokens())) {
            decided(new SessionCommand.Decide(
                    gtrid, Decision.ABORT, Reason.LOCK_LOST, command.branches(), List.of(), command.tokens()));
            return;
        }
        decided(command);
        if (commits) {
            locks.committed(gtrid, command.tokens());
        }
    }

    private void decided(SessionCommand.Decide command) {
        Gtrid gtrid = command.gtrid();
        Decided first = new Decided(command.decision(), command, index, nowNs);
        decided.put(gtrid, first);
        locks.decided(gtrid);
        if (joins.containsKey(gtrid)
                || announced.containsKey(gtrid)
                || !command.tokens().isEmpty()) {
            deciders.abortedForGood(gtrid); // whoever names locks has asked no database, or knows its answer
        }
        Set<BranchId> seen = announced.remove(gtrid);
        if (seen != null && command.decision() == Decision.ABORT) {
            leave(gtrid, seen);
        }
        if (!command.branches().isEmpty()) {
            Set<BranchId> named = unfinished.computeIfAbsent(gtrid, of -> new HashSet<>());
            command.branches().forEach(branch -> named.add(branch.id(gtrid)));
        }
        if (command.decision() == Decision.ABORT) {
            deciders.aborted(gtrid, command.branches());
        }
        listener.decided(gtrid, first);
    }

    Outcome outcome(Gtrid gtrid) {
        if (deciders.isCommitted(gtrid)) {
            return Outcome.COMMITTED;
        }
        Decided known = decided.get(gtrid);
        if (known != null) {
            return known.decision() == Decision.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED;
        }
        Session owner = sessions.get(gtrid.session());
        if (owner == null) {
            return Outcome.FORGOTTEN;
        }
        return !owner.alive || gtrid.sequence() < owner.watermark ? Outcome.ABORTED : Outcome.PENDING;
    }

    /** Whether databases decide transactions of its session, so that an abort may not be final. */
    boolean mayBeDecidedThere(Gtrid gtrid) {
        return deciders.decidesAnywhere(gtrid.session());
    }

    /** Whether an answer of ABORTED may be older than the report that a database has committed it. */
    boolean isCommittedLate(Gtrid gtrid) {
        return deciders.isCommitted(gtrid);
    }

    /** Returns the explicit decision; null if there is none. */
    @Nullable
    Decided decided(Gtrid gtrid) {
        return decided.get(gtrid);
    }

    /** Returns when the group forgot the session; the maximum if it has not, and 0 if there never was one. */
    long forgottenNs(SessionId id) {
        Session session = sessions.get(id);
        return session == null ? 0 : session.forgottenNs;
    }

    /**
     * Whether the branch was prepared when the group had no reason to look for it any more: it has forgotten the
     * session, and every scan since the session's end had made its list before.
     */
    boolean isBeforePurgeWatermark(BranchId branch, ResourceName resource, long preparedNs) {
        Session session = sessions.get(branch.gtrid().session());
        return session != null
                && (session.perhapsForgotten || standing(session) == Standing.FORGOTTEN)
                && preparedNs > session.listedNs.getOrDefault(resource, 0L);
    }

    /** Returns the state of every session there ever was. */
    Map<SessionId, Standing> standing() {
        Map<SessionId, Standing> all = new HashMap<>();
        sessions.forEach((id, session) -> all.put(id, standing(session)));
        return all;
    }

    private static Standing standing(Session session) {
        if (session.alive) {
            return Standing.ALIVE;
        } else if (session.perhapsForgotten) {
            return Standing.ENDED_OR_FORGOTTEN;
        }
        return session.forgottenNs == Long.MAX_VALUE ? Standing.ENDED : Standing.FORGOTTEN;
    }

    private boolean isForgotten(SessionId id) {
        Session session = sessions.get(id);
        return session == null || standing(session) == Standing.FORGOTTEN;
    }

    boolean isAlive(SessionId id) {
        Session session = sessions.get(id);
        return session != null && session.alive;
    }
}
