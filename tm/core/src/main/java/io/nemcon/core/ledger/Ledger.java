package io.nemcon.core.ledger;

import io.nemcon.core.check.CorruptStateError;
import io.nemcon.core.check.Invariant;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Topics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine. Only {@link #apply} changes it, and depends on nothing but the entry and the state. Not
 * thread-safe.
 *
 * <p>The outcome of a transaction is the first of these that applies:
 *
 * <pre>
 * its session is not known (any more), or another group's                      as an operator decided, else FORGOTTEN
 * its outcome is so old that it was pruned ({@link OutcomePruning})            as an operator decided, else FORGOTTEN
 * an operator rolled it back after a restore ({@link HeldBranches})            ABORTED
 * its sequence is in the session's committed set                               COMMITTED
 * below the watermark, or in the aborted set                                   ABORTED
 * the session was alive in the backup that the group was restored from         as an operator decided, else FORGOTTEN
 * the session has ended                                                        ABORTED
 * else                                                                         PENDING
 * </pre>
 */
public final class Ledger {

    /**
     * Ids that each entry can give out: an id is the entry's index times this, plus the command's position. Unique and
     * rising.
     */
    public static final int IDS_PER_ENTRY = EntryCodec.COMMANDS_MAX;

    final SessionTable sessions = new SessionTable();
    final Transactions transactions = new Transactions();
    final Resources resources = new Resources();
    final Incidents incidents = new Incidents();
    final Resolutions resolutions = new Resolutions();
    final UnlistedCommits unlistedCommits = new UnlistedCommits();
    final Audit audit = new Audit();
    final Joins joins = new Joins();
    final Announcements announcements = new Announcements();
    final Settlements settlements = new Settlements();
    final Searches searches = new Searches();
    final LockTable locks = new LockTable(this::lockGranted, this::lockWanted, this::electionChanged);
    final ServiceTable registry = new ServiceTable();
    final IndexRanges ranges = new IndexRanges();

    /** Null until the first entry formed the group. */
    @Nullable
    GroupId group;

    int incarnation;

    /** The version in force, see {@link LedgerVersions}. */
    int version = LedgerVersions.FIRST;

    long index;
    long term;
    long timeMs;

    /** Until when joins without a key are still accepted; see {@link JoinKeys}. */
    long keylessUntilMs;

    /** The newest entry with which a session ended while it served calls; 0 if there is none. */
    long lastServiceEndIndex;

    /** The newest entry whose hash was noted, and that hash. Not part of the state that is hashed. */
    long notedIndex;

    long notedHash;

    /** Position of the current command in its entry. */
    private int position;

    private List<Effect> effects = new ArrayList<>();

    /** Applies the entry. Indexes rise, but may have gaps: a Raft engine keeps some of them for entries of its own. */
    public Applied apply(long entryIndex, long entryTerm, Entry entry) {
        Invariant.check(entryIndex > index, "entry %s applied after entry %s", entryIndex, index);
        Invariant.check(entryTerm >= term, "entry %s is of term %s after term %s", entryIndex, entryTerm, term);
        ranges.advance(index, entryIndex);
        index = entryIndex;
        term = entryTerm;
        timeMs = Math.max(timeMs, entry.leaderTimeMs()); // a new leader's clock may be behind
        effects = new ArrayList<>();
        List<Result> results = new ArrayList<>(entry.commands().size());
        CommandRunner runner = new CommandRunner(this);
        for (position = 0; position < entry.commands().size(); position++) {
            results.add(runner.run(entry.commands().get(position)));
        }
        return new Applied(results, effects);
    }

    /** Answers from the current state. Linearizable only once that has reached the log's read index. */
    public Answer answer(Query query) {
        return new QueryRunner(this).answer(query);
    }

    /** Returns why this query must not be answered now; empty if it may be. */
    public String refusalOf(Query query) {
        return query instanceof Query.Unfinished unfinished
                ? new HeldBranches(this).refusalOfOlderAgent(unfinished.resource())
                : "";
    }

    /** Returns the group; null before the first entry. */
    public @Nullable GroupId group() {
        return group;
    }

    public int incarnation() {
        return incarnation;
    }

    /** Returns the version in force, see {@link LedgerVersions}. */
    public int version() {
        return version;
    }

    public long index() {
        return index;
    }

    /** Returns the latest time of any entry. */
    public long timeMs() {
        return timeMs;
    }

    /** Whether the session is known and alive. */
    public boolean isAlive(SessionId id) {
        Session session = sessions.find(id);
        return session != null && session.alive();
    }

    /** Whether the session is known, and was opened by a release without join keys. */
    public boolean isOfOlderClient(SessionId id) {
        Session session = sessions.find(id);
        return session != null && session.joinSecret() == null;
    }

    /** Returns the name of a session, alive or ended; empty if it is not known (any more). */
    public String nameOf(SessionId id) {
        Session session = sessions.find(id);
        return session == null ? "" : session.name;
    }

    /** Returns the sessions that are alive. A new leader grants leases to them. */
    public List<Answer.SessionInfo> aliveSessions() {
        return sessions.alive().stream().map(QueryRunner::info).toList();
    }

    /** Returns the resources whose active agent is away, by the next of their agents that is not. */
    public Map<SessionId, List<ResourceName>> substituteAgents(Predicate<SessionId> isAway) {
        Map<SessionId, List<ResourceName>> substitutes = new LinkedHashMap<>();
        for (Resources.Resource resource : resources.all()) {
            resource.agents.stream()
                    .filter(isAway.negate())
                    .findFirst()
                    .filter(agent -> !agent.equals(resource.active()))
                    .ifPresent(agent -> substitutes
                            .computeIfAbsent(agent, first -> new ArrayList<>())
                            .add(resource.name));
        }
        return substitutes;
    }

    /** Returns the sessions that are the active agent of at least one resource. */
    public List<SessionId> activeAgents() {
        return resources.all().stream()
                .map(Resources.Resource::active)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns the sessions that have joined this transaction, in that order; empty once it is decided. */
    public List<SessionId> joinsOf(Gtrid gtrid) {
        return List.copyOf(joins.of(gtrid));
    }

    /** Whether a decided transaction has a branch of a joined session that nobody has reported as finished. */
    public boolean hasUnfinishedJoinedBranch(Gtrid gtrid) {
        Transactions.Transaction unfinished = transactions.find(gtrid);
        return unfinished != null
                && unfinished.branches.stream()
                        .anyMatch(branch -> branch.id(gtrid).isJoined());
    }

    /** Returns the resources in which a transaction is finished, while it is unfinished in others or has an incident. */
    public List<ResourceName> finishedResources(Gtrid gtrid) {
        return new UsedDatabases(this).finished(gtrid);
    }

    /** Numbers for monitoring. */
    public record Counts(int sessionsAlive, int unfinished, long committed, int incidentsOpen) {}

    public Counts counts() {
        return new Counts(sessions.aliveCount(), unfinished(), sessions.committedCount(), incidents.size());
    }

    /** Returns how many transactions have branches left. */
    public int unfinished() {
        return transactions.size() + beingAsked().size() + searches.size();
    }

    /** Returns how many of them each resource has. */
    Map<ResourceName, Integer> unfinishedByResource() {
        Map<ResourceName, Integer> counts = transactions.countByResource();
        beingAsked()
                .forEach(question -> question.branches.forEach(resource -> counts.merge(resource, 1, Integer::sum)));
        searches.all().forEach(search -> search.silent.forEach(resource -> counts.merge(resource, 1, Integer::sum)));
        return counts;
    }

    /** Returns the questions about transactions of which the group knows nothing else. */
    List<Settlements.Question> beingAsked() {
        return settlements.isEmpty()
                ? List.of()
                : settlements.all().stream()
                        .filter(question -> transactions.find(question.gtrid) == null)
                        .toList();
    }

    /** Returns the locks that somebody waits for. */
    public List<LockName> wantedLocks() {
        return locks.all().values().stream()
                .filter(lock -> lock.waiting() > 0)
                .map(lock -> lock.name)
                .toList();
    }

    /** Returns the names of the locks with this prefix that are held, kept or wanted, in order. */
    public List<String> lockNames(String prefix) {
        List<String> names = new ArrayList<>();
        for (String name : locks.from(prefix, true).keySet()) {
            if (!name.startsWith(prefix)) {
                break;
            }
            names.add(name);
        }
        return names;
    }

    /** Whether a lock is reserved after its session has ended. */
    public boolean hasLockDelays() {
        return locks.hasDelays();
    }

    /** Returns when the next reservation of a lock ends; {@link Long#MAX_VALUE} if there is none. */
    public long lockDelaysDueMs() {
        return locks.delaysDueMs();
    }

    /** Returns the current state of these topics as changes: one for each element. */
    public List<Change> stateOf(Topics topics) {
        List<Change> state = new ArrayList<>(new RegistryQueries(this).stateOf(topics));
        state.addAll(new LockQueries(this).leadersOf(topics));
        return state;
    }

    /** Returns the foreign instances of this source, in the order of their keys. */
    public List<Instance> foreignInstances(Command.UpdateForeign.Source source) {
        return new ForeignInstances(this).of(source);
    }

    /** Whether the registry has an instance with this key that does not come from this source. */
    public boolean isTaken(InstanceKey key, Command.UpdateForeign.Source source) {
        return new ForeignInstances(this).isTaken(key, source);
    }

    /** Returns the ledger time at which the next instance may expire; {@link Long#MAX_VALUE} if none may. */
    public long instancesDueMs() {
        return registry.dueMs();
    }

    /** Whether it keeps sessions that ended, or decisions that operators made, at this time or before. */
    public boolean hasToForget(long untilMs) {
        return sessions.all().stream().anyMatch(session -> !session.alive() && session.endedMs <= untilMs)
                || resolutions.all().stream().anyMatch(resolved -> resolved.atMs() <= untilMs);
    }

    /** Whether {@link Command.ForgetExpired} would do anything about the outcomes of living sessions. */
    public boolean hasOutcomesToPrune(long retentionMs) {
        return new OutcomePruning(this, retentionMs).isDue();
    }

    public long notedIndex() {
        return notedIndex;
    }

    public long notedHash() {
        return notedHash;
    }

    /** Returns the outcome by the table of the class comment. */
    public Outcome outcome(Gtrid gtrid) {
        Session session = ownerOf(gtrid);
        Outcome known = session == null ? Outcome.FORGOTTEN : session.outcome(gtrid.sequence());
        Resolutions.Resolved resolved = resolutions.find(gtrid);
        if (known != Outcome.FORGOTTEN) {
            boolean overruled = version >= LedgerVersions.WITH_HELD_BRANCHES
                    && resolved != null
                    && resolved.decision() == Decision.ABORT
                    && session != null
                    && session.abortedForGood.contains(gtrid.sequence());
            return overruled ? Outcome.ABORTED : known;
        }
        if (resolved == null) {
            return Outcome.FORGOTTEN;
        }
        return resolved.decision() == Decision.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED;
    }

    /** Returns the reason of an abort, as long as it is kept. */
    public Reason reason(Gtrid gtrid) {
        if (outcome(gtrid) != Outcome.ABORTED) {
            return Reason.NONE;
        }
        Session session = ownerOf(gtrid);
        if (session == null || resolutions.find(gtrid) != null) {
            return Reason.OPERATOR;
        }
        Transactions.Transaction transaction = transactions.find(gtrid);
        if (transaction != null) {
            return transaction.reason;
        }
        if (!session.alive()) {
            return Reason.SESSION_ENDED;
        }
        if (session.abortedWithJoined.contains(gtrid.sequence())) {
            return Reason.JOINED_SESSION_ENDED;
        }
        return gtrid.sequence() < session.watermark ? Reason.BELOW_WATERMARK : Reason.NONE;
    }

    /** Returns a hash of the whole state: equal on every replica at the same index. */
    public long hash() {
        StateHash hash = new StateHash();
        hash.add(group == null ? 0 : group.bits())
                .add(incarnation)
                .add(index)
                .add(term)
                .add(timeMs)
                .add(sessions.all().size());
        for (Session session : sessions.all()) {
            session.hashInto(hash);
        }
        transactions.hashInto(hash);
        resources.hashInto(hash);
        incidents.hashInto(hash);
        resolutions.hashInto(hash);
        if (!joins.isEmpty()) {
            joins.hashInto(hash);
        }
        if (!locks.isUntouched()) {
            locks.hashInto(hash);
        }
        if (!announcements.isEmpty()) {
            announcements.hashInto(hash);
        }
        if (!registry.isEmpty()) {
            registry.hashInto(hash);
        }
        if (!settlements.isEmpty()) {
            settlements.hashInto(hash);
        }
        if (!audit.isEmpty()) {
            audit.hashInto(hash);
        }
        if (!searches.isEmpty()) {
            searches.hashInto(hash);
        }
        if (version > LedgerVersions.FIRST) {
            hash.add(version);
        }
        unlistedCommits.hashInto(hash);
        ranges.hashInto(hash);
        if (keylessUntilMs != 0) {
            hash.add(keylessUntilMs);
        }
        if (lastServiceEndIndex != 0) {
            hash.add(lastServiceEndIndex);
        }
        return hash.value();
    }

    /**
     * Returns the session that began the transaction, alive or ended; null if it is not known, or belongs to another
     * group or incarnation. Also null if the outcome was pruned, so that every rule for forgotten sessions applies.
     */
    @Nullable
    Session ownerOf(Gtrid gtrid) {
        if (!gtrid.group().equals(group) || gtrid.incarnation() != Restoration.incarnationOf(gtrid.session(), this)) {
            return null;
        }
        Session session = sessions.find(gtrid.session());
        return session == null || session.retention.isForgotten(gtrid.sequence()) ? null : session;
    }

    /**
     * Ends a transaction that its owner has decided: tells the sessions that joined it, and frees its own locks if it
     * is aborted.
     */
    void decided(Gtrid gtrid, Outcome outcome, Reason reason) {
        tellJoined(gtrid, outcome, reason);
        if (outcome == Outcome.ABORTED) {
            loseLocks(gtrid);
        }
    }

    private void loseLocks(Gtrid gtrid) {
        new KeptLocks(this).beforeLoss(gtrid);
        locks.aborted(gtrid, newId(), timeMs);
    }

    /**
     * Aborts a transaction in place of its owner. Announced branches are left to be undone, and its locks are kept
     * until they are.
     */
    void abort(Gtrid gtrid, Reason reason) {
        tellJoined(gtrid, Outcome.ABORTED, reason);
        Announcements.Announced announced = announcements.remove(gtrid);
        if (announced == null) {
            locks.retired(gtrid, newId(), timeMs);
        } else {
            toBeUndone(announced, reason);
        }
        loseLocks(gtrid);
    }

    /** Aborts a transaction because a session has ended that did work in it, which nobody else could prepare. */
    void abortWithJoinedSession(Gtrid gtrid) {
        Session owner = ownerOf(gtrid);
        if (owner == null) {
            throw new CorruptStateError("tx " + gtrid + " is joined, and its session is not known");
        }
        owner.aborted.add(gtrid.sequence());
        owner.abortedWithJoined.add(gtrid.sequence());
        abort(gtrid, Reason.JOINED_SESSION_ENDED);
    }

    /** Removes the joins of a decided transaction, and tells those sessions the outcome. */
    private void tellJoined(Gtrid gtrid, Outcome outcome, Reason reason) {
        Joins.Joined joined = joins.isEmpty() ? null : joins.remove(gtrid);
        if (joined != null) {
            emit(new Effect.JoinedDecided(gtrid, outcome, reason, joined.sessions()));
            abortedForGood(gtrid);
        }
    }

    /**
     * Notes that an abort is final: others have joined the transaction or it relied on locks, so no database could
     * decide it.
     */
    void abortedForGood(Gtrid gtrid) {
        Session owner = ownerOf(gtrid);
        boolean counts = version >= LedgerVersions.WITH_DECIDERS || owner != null && !owner.deciders.isEmpty();
        if (owner != null && counts) {
            owner.abortedForGood.add(gtrid.sequence());
        }
    }

    /** Makes an aborted transaction unfinished until each announced branch is reported undone. */
    private void toBeUndone(Announcements.Announced announced, Reason reason) {
        KeptLocks kept = new KeptLocks(this);
        if (kept.isOfLastResource(announced)) {
            kept.abortedAfterAnnouncement(announced.gtrid());
            return;
        }
        abortedForGood(announced.gtrid());
        List<DecidedBranch> branches = announced.branches();
        if (branches.isEmpty()) {
            locks.retired(announced.gtrid(), newId(), timeMs);
            return;
        }
        // beyond the limit of unfinished ones too: a place was kept for it
        transactions.add(new Transactions.Transaction(
                announced.place(),
                announced.gtrid(),
                Decision.ABORT,
                reason,
                timeMs,
                branches.size(),
                branches,
                List.of()));
        Session owner = ownerOf(announced.gtrid());
        if (owner != null) {
            owner.unfinished++;
        }
    }

    /** Aborts all undecided transactions of this session below that sequence. */
    void abortedBelow(SessionId owner, long sequence, Reason reason) {
        if (!joins.isEmpty()) {
            joins.removeBelow(owner, sequence).forEach(joined -> {
                emit(new Effect.JoinedDecided(joined.gtrid(), Outcome.ABORTED, reason, joined.sessions()));
                abortedForGood(joined.gtrid());
                if (!announcements.has(joined.gtrid())) {
                    locks.retired(joined.gtrid(), newId(), timeMs);
                }
                locks.drop(locks.ofJoined(joined.gtrid()), newId(), timeMs);
            });
        }
        if (!announcements.isEmpty()) {
            announcements.removeBelow(owner, sequence).forEach(announced -> toBeUndone(announced, reason));
        }
        Session session = sessions.find(owner);
        if (session != null && session.keepsLocks) {
            new KeptLocks(this).beforeLossBelow(session, sequence);
        }
        locks.decidedBelow(owner, sequence, newId(), timeMs);
    }

    private void lockGranted(LedgerClaim claim) {
        emit(new Effect.LockGranted(claim.session, claim.number, claim.token));
    }

    private void lockWanted(Lock lock) {
        emit(new Effect.LockWanted(lock.name, lock.waiting() > 0));
    }

    private void electionChanged(LockName election, @Nullable LedgerClaim leader) {
        emit(new Effect.Changed(LockQueries.leader(this, election, leader)));
    }

    GroupId requireGroup() {
        GroupId known = group;
        if (known == null) {
            throw new IllegalStateException("the group is not formed yet");
        }
        return known;
    }

    /**
     * Whether the resource owes a report or was restored, or a session ended, outcomes expired or an operator decided
     * after its last full scan.
     */
    boolean isScanWanted(Resources.@Nullable Resource resource) {
        long scannedThrough = resource == null ? 0 : resource.scannedThrough;
        return Math.max(sessions.scanWantedThrough(), resolutions.lastIndex()) > scannedThrough
                || (resource != null
                        && (!resource.reportsOwed.isEmpty() || new HeldBranches(this).awaitsScan(resource)));
    }

    /** Marks a branch as finished: an agent or the owner has verified it, or a person says so. */
    void finish(BranchId branch) {
        if (!announcements.isEmpty()) {
            announcements.finished(branch);
        }
        if (transactions.finished(branch, version >= LedgerVersions.WITH_USED_DATABASES)) {
            Session owner = ownerOf(branch.gtrid());
            if (owner != null) {
                owner.unfinished--;
            }
            locks.retired(branch.gtrid(), newId(), timeMs);
        }
    }

    /** Closes an incident and returns it as it is kept; null if it is not open. */
    Answer.@Nullable IncidentInfo closeIncident(long incident, Answer.Closing closing) {
        Answer.IncidentInfo settled = incidents.close(incident, closing);
        if (settled != null) {
            emit(new Effect.IncidentClosed(settled, closing));
        }
        return settled;
    }

    /** Wakes the active agents of these resources, each by one effect. */
    void wantAgentsOf(Iterable<Resources.Resource> wanted) {
        Map<SessionId, List<ResourceName>> byAgent = new LinkedHashMap<>();
        for (Resources.Resource resource : wanted) {
            SessionId active = resource.active();
            if (active != null) {
                byAgent.computeIfAbsent(active, agent -> new ArrayList<>()).add(resource.name);
            }
        }
        byAgent.forEach((agent, names) -> emit(new Effect.AgentWanted(agent, names)));
    }

    /** Returns an id for something that the current command creates. */
    long newId() {
        return index * IDS_PER_ENTRY + position;
    }

    /**
     * Returns an id for an incident. One command can open several, as when a database reports many transactions: the
     * others have ids from the end of those that this entry has.
     */
    long newIncidentId() {
        long id = newId();
        for (long last = (index + 1) * IDS_PER_ENTRY - 1; incidents.find(id) != null; last--) {
            id = last;
        }
        return id;
    }

    void emit(Effect effect) {
        effects.add(effect);
    }
}
