package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one request of a session. The session may have ended by now; each request handles that in its own way.
 *
 * <p>No limit refuses ABORT, or prepared branches would stay prepared. When the records of unfinished transactions are
 * at their limit, an abort is decided without a record: its outcome is in the session's set, and agents roll back what
 * they find prepared. Only the check of witnesses is lost, which would find a branch that a person committed meanwhile.
 */
final class RequestRunner {

    private final Ledger ledger;
    private final RequestHeader header;
    private final SessionId sender;
    private final @Nullable Session alive;

    /** @param alive the sender, or null if it has ended or was never there */
    RequestRunner(Ledger ledger, RequestHeader header, @Nullable Session alive) {
        this.ledger = ledger;
        this.header = header;
        this.sender = header.session();
        this.alive = alive;
    }

    Result run(SessionCommand command) {
        return switch (command) {
            case SessionCommand.Decide decide -> decide(decide);
            case SessionCommand.Join join -> join(join);
            case SessionCommand.DescribeService describe -> describeService(describe);
            case SessionCommand.Finished finished -> finished(finished);
            case SessionCommand.RegisterAgent register -> registerAgent(register);
            case SessionCommand.UnregisterAgent unregister -> unregisterAgent(unregister);
            case SessionCommand.Scanned scanned -> scanned(scanned);
            case SessionCommand.Recognize recognize -> recognize(recognize);
            case SessionCommand.OpenIncident incident -> openIncident(incident);
            case DeciderCommand decider -> new DeciderRunner(ledger, sender, alive).run(decider);
            case LockCommand lock -> new LockRunner(ledger, header, alive).run(lock);
            case RegistryCommand registry ->
                alive == null
                        ? new Result.SessionEnded(sender) // its instances went with it
                        : new RegistryRunner(ledger, sender).run(registry);
        };
    }

    /**
     * Decides. The outcome is looked up first: a decided transaction of an ended or forgotten session keeps its
     * decision.
     */
    private Result decide(SessionCommand.Decide command) {
        Gtrid gtrid = command.gtrid();
        Outcome outcome = ledger.outcome(gtrid);
        if (outcome != Outcome.PENDING) {
            return new Result.Decided(outcome, reasonFor(command));
        }
        Session owner = ledger.ownerOf(gtrid);
        if (owner == null) {
            throw new IllegalStateException(
                    "internal error: tx " + gtrid + " is undecided, but its session is unknown");
        }
        boolean commit = command.decision() == Decision.COMMIT;
        String refusal = commit ? refusalOfCommit(command) : "";
        if (!refusal.isEmpty()) {
            return new Result.Refused(refusal);
        }
        List<SessionId> joins = ledger.joins.of(gtrid);
        if (commit && !joins.equals(command.joins())) {
            return new Result.JoinsDiffer(joins);
        }
        if (commit && (!ledger.locks.areHeld(command.tokens()) || ledger.locks.isLostByJoined(gtrid))) {
            record(
                    owner,
                    new SessionCommand.Decide(
                            gtrid, Decision.ABORT, Reason.LOCK_LOST, command.branches(), List.of(), command.tokens()));
            return new Result.Decided(Outcome.ABORTED, Reason.LOCK_LOST);
        }
        record(owner, command);
        return new Result.Decided(commit ? Outcome.COMMITTED : Outcome.ABORTED, command.reason());
    }

    /** Returns the reason of an abort. LOCK_LOST, if a lock was lost, takes the place of a less specific one. */
    private Reason reasonFor(SessionCommand.Decide command) {
        Reason reason = ledger.reason(command.gtrid());
        boolean unspecific = reason == Reason.NONE || reason == Reason.SESSION_ENDED;
        boolean aborted = ledger.outcome(command.gtrid()) == Outcome.ABORTED;
        return aborted && unspecific && !ledger.locks.areHeld(command.tokens()) ? Reason.LOCK_LOST : reason;
    }

    /** Returns why this COMMIT can't be decided now; empty if it can. */
    private String refusalOfCommit(SessionCommand.Decide command) {
        if (!command.gtrid().session().equals(sender)) {
            return "tx " + command.gtrid() + ": only " + command.gtrid().session()
                    + ", which began it, decides COMMIT, not " + sender;
        }
        if (command.branches().size() > CommandCodec.BRANCHES_MAX) {
            return "tx " + command.gtrid() + ": limit branchesMax of " + CommandCodec.BRANCHES_MAX + " exceeded";
        }
        for (DecidedBranch branch : command.branches()) {
            IncidentInfo setBack = ledger.incidents.setBack(branch.resource());
            if (setBack != null) {
                return suspended(ledger, "tx " + command.gtrid(), branch.resource(), setBack);
            }
        }
        if (ledger.transactions.isFull()) {
            return "limit unfinishedTransactionsMax of " + Limits.UNFINISHED_TRANSACTIONS_MAX
                    + " reached: agents are not finishing branches";
        }
        return "";
    }

    /** A refusal is kept in the state, so it has the older wording as long as older nodes may be in the group. */
    static String suspended(Ledger ledger, String what, ResourceName resource, IncidentInfo setBack) {
        String cause = ledger.version < LedgerVersions.WITH_DECIDER_TAGS
                ? ", for its database was set back; a person must close that"
                : ", because its database was restored to an earlier state; an operator must close the incident";
        return what + ": resource " + resource + " is suspended by incident " + setBack.incident() + cause;
    }

    private void record(Session owner, SessionCommand.Decide command) {
        Gtrid gtrid = command.gtrid();
        boolean commit = command.decision() == Decision.COMMIT;
        if (commit) {
            owner.committed.add(gtrid.sequence());
            command.branches().forEach(branch -> mark(ledger, branch));
        } else {
            owner.aborted.add(gtrid.sequence());
        }
        Announcements.Announced announced = ledger.announcements.remove(gtrid);
        boolean awaitsDatabase = !commit && new KeptLocks(ledger).isOfLastResource(announced);
        boolean undoes = !commit && announced != null && !awaitsDatabase;
        List<DecidedBranch> branches =
                commit || announced == null ? command.branches() : announced.with(command.branches());
        if (!branches.isEmpty() && (undoes || !ledger.transactions.isFull())) {
            ledger.transactions.add(new Transactions.Transaction(
                    ledger.newId(),
                    gtrid,
                    command.decision(),
                    command.reason(),
                    ledger.timeMs,
                    branches.size(),
                    branches,
                    commit ? command.joins() : List.of()));
            owner.unfinished++;
        }
        if (commit) {
            ledger.locks.committed(gtrid, command.tokens(), branches.isEmpty(), ledger.newId(), ledger.timeMs);
        } else if (!awaitsDatabase && (!undoes || branches.isEmpty())) {
            ledger.locks.retired(gtrid, ledger.newId(), ledger.timeMs);
        }
        boolean certain = undoes || !commit && isCertain(command);
        if (certain) {
            ledger.abortedForGood(gtrid);
        }
        if (awaitsDatabase) {
            new KeptLocks(ledger).abortedAfterAnnouncement(gtrid);
        }
        ledger.decided(gtrid, commit ? Outcome.COMMITTED : Outcome.ABORTED, command.reason());
        if (!commit && !certain) {
            new DeciderRunner(ledger, sender, alive).aborted(gtrid, branches);
        }
    }

    /** Whether the owner knows that no database has committed the transaction, or ever will. */
    private boolean isCertain(SessionCommand.Decide abort) {
        return ledger.version >= LedgerVersions.WITH_KEPT_LOCKS
                && !abort.tokens().isEmpty()
                && abort.gtrid().session().equals(sender);
    }

    /** Raises the mark of the branch's resource: its database has reached this transaction number. */
    static void mark(Ledger ledger, DecidedBranch branch) {
        boolean timelines = ledger.version >= LedgerVersions.WITH_DATABASES;
        boolean unknownThen = !timelines && branch.witness().isUndo();
        long number = unknownThen ? 0 : (timelines ? branch.witness().withoutTimeline() : branch.witness()).number();
        Resources.Resource resource = number == 0 ? null : ledger.resources.find(branch.resource());
        if (resource != null) {
            resource.mark = Math.max(resource.mark, number);
        }
    }

    /** Joins a transaction. A session that has joined is answered with its place again; the owner itself can't join. */
    private Result join(SessionCommand.Join command) {
        Gtrid gtrid = command.gtrid();
        Outcome outcome = ledger.outcome(gtrid);
        if (alive == null) {
            if (outcome == Outcome.PENDING && new JoinKeys(ledger).hasRightKey(command)) {
                // The leader logs such a join after the work has begun, so the session may have ended with work in it.
                ledger.joins.add(gtrid, sender);
                ledger.abortWithJoinedSession(gtrid);
            }
            return new Result.SessionEnded(sender);
        }
        if (outcome != Outcome.PENDING) {
            return new Result.Decided(outcome, ledger.reason(gtrid));
        }
        Session owner = ledger.ownerOf(gtrid);
        if (owner == null || !new JoinKeys(ledger).admits(command, owner)) {
            return new Result.NotApplicable();
        }
        int place = ledger.joins.of(gtrid).indexOf(sender) + 1;
        if (place > 0) {
            return new Result.Joined(place);
        }
        String refusal = refusalOfJoin(gtrid);
        return refusal.isEmpty() ? new Result.Joined(ledger.joins.add(gtrid, sender)) : new Result.Refused(refusal);
    }

    private String refusalOfJoin(Gtrid gtrid) {
        if (gtrid.session().equals(sender)) {
            return "tx " + gtrid + " was begun by " + sender + " itself, which can't join it";
        }
        List<SessionId> joins = ledger.joins.of(gtrid);
        if (joins.size() >= CommandCodec.JOINS_MAX) {
            return "tx " + gtrid + ": limit joinsPerTransactionMax of " + CommandCodec.JOINS_MAX + " reached";
        }
        if (joins.isEmpty() && ledger.joins.size() >= Limits.JOINED_TRANSACTIONS_MAX) {
            return "limit joinedTransactionsMax of " + Limits.JOINED_TRANSACTIONS_MAX
                    + " reached: as many undecided transactions are joined by other sessions";
        }
        return "";
    }

    private Result describeService(SessionCommand.DescribeService command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        if (command.number() > alive.service.number()) {
            alive.service = command;
        }
        return new Result.Done();
    }

    /** Marks branches as finished. Any session may report, ended or not: what was verified in a database stays true. */
    private Result finished(SessionCommand.Finished command) {
        for (FinishedBranch finished : command.branches()) {
            ledger.finish(finished.branch());
            closeAsResolved(finished.branch());
            closeAsUndone(finished.branch());
            new HeldBranches(ledger).finished(finished.branch());
        }
        return new Result.Done();
    }

    /** Closes the incident about a forgotten branch: an operator has decided, and an agent has carried that out. */
    private void closeAsResolved(BranchId branch) {
        Resolutions.Resolved resolved = ledger.resolutions.find(branch.gtrid());
        if (resolved == null) {
            return;
        }
        for (IncidentInfo incident : ledger.incidents.openAbout(branch.gtrid())) {
            if (incident.kind() == IncidentKind.FORGOTTEN_BRANCH
                    && incident.branch().equals(branch.toString())) {
                ledger.closeIncident(incident.incident(), new Closing(resolved.who(), resolved.why(), ledger.timeMs));
            }
        }
    }

    /** Closes the incident about a branch that could not be undone: it is undone now. */
    private void closeAsUndone(BranchId branch) {
        long incident = ledger.incidents.notUndone(branch);
        if (incident != 0 && ledger.version >= LedgerVersions.WITH_ANNOUNCEMENTS) {
            ledger.closeIncident(incident, new Closing(Closing.BY_ITSELF, "undone", ledger.timeMs));
        }
    }

    private Result registerAgent(SessionCommand.RegisterAgent command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        Resources.Resource resource = resource(command.resource());
        if (resource == null) {
            return tooManyResources();
        }
        if (resource.isOutdated(sender, command.number())) {
            return new Result.NotApplicable();
        }
        if (!resource.agents.contains(sender) && resource.agents.size() >= Limits.AGENTS_PER_RESOURCE_MAX) {
            return new Result.Refused("limit agentsPerResourceMax of " + Limits.AGENTS_PER_RESOURCE_MAX
                    + " reached for resource " + command.resource());
        }
        new AgentRanking(ledger, resource).register(sender, command.number());
        return new Result.AgentRegistered(sender.equals(resource.active()));
    }

    /** Returns the resource, which is added if it is new; null if there are too many. */
    private Resources.@Nullable Resource resource(ResourceName name) {
        boolean full = ledger.resources.find(name) == null && ledger.resources.size() >= Limits.RESOURCES_MAX;
        return full ? null : ledger.resources.add(name);
    }

    private static Result tooManyResources() {
        return new Result.Refused("limit resourcesMax of " + Limits.RESOURCES_MAX + " reached");
    }

    /** Withdraws an agent. If this overtakes the registration, the state is the same in the end. */
    private Result unregisterAgent(SessionCommand.UnregisterAgent command) {
        if (alive == null) {
            return new Result.Done(); // its end withdrew it
        }
        Resources.Resource resource = resource(command.resource());
        if (resource == null) {
            return tooManyResources();
        }
        if (resource.isOutdated(sender, command.number())) {
            return new Result.NotApplicable();
        }
        resource.words.put(sender.index(), command.number());
        if (Resources.removeAgent(resource, sender)) {
            SessionId active = resource.active();
            if (active != null) {
                ledger.emit(new Effect.AgentWanted(active, List.of(resource.name)));
            }
        }
        return new Result.Done();
    }

    private Result scanned(SessionCommand.Scanned command) {
        Resources.Resource resource = ledger.resources.find(command.resource());
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        if (resource == null || !resource.agents.contains(sender)) {
            return new Result.Refused("session " + sender + " is no agent of resource " + command.resource());
        }
        if (command.throughIndex() > ledger.index) {
            return new Result.Refused("resource " + command.resource() + " can't be scanned through index "
                    + command.throughIndex() + ", the ledger is at " + ledger.index);
        }
        Result stale = new PrimaryRules(ledger).refusalOfAnswer(resource.name, sender);
        if (stale != null) {
            return stale;
        }
        resource.scannedThrough = Math.max(resource.scannedThrough, command.throughIndex());
        resource.scannedMs = ledger.timeMs;
        new HeldBranches(ledger).scanned(resource);
        IncidentInfo missed = ledger.incidents.notScanned(resource.name);
        if (missed != null) {
            ledger.closeIncident(
                    missed.incident(),
                    new Closing(Closing.BY_ITSELF, "scanned through index " + resource.scannedThrough, ledger.timeMs));
        }
        return new Result.Done();
    }

    /**
     * Notes or checks the resource's database. Never adds a resource: a late copy would bring back one that an operator
     * has removed.
     */
    private Result recognize(SessionCommand.Recognize command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        Resources.Resource resource = ledger.resources.find(command.resource());
        if (resource == null) {
            return new Result.NotApplicable();
        }
        if (resource.database.equals(command.database())) {
            return new Result.Done();
        }
        boolean known = !resource.database.isEmpty();
        if (known && !resource.database.equals(command.before())) {
            return new Result.OtherDatabase(resource.database, resource.databaseBy);
        }
        if (!known && command.database().equals(command.before())) {
            return new Result.NotApplicable();
        }
        resource.database = command.database();
        resource.databaseBy = alive.name;
        return new Result.Done();
    }

    private Result openIncident(SessionCommand.OpenIncident command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        Result outdated = new HeldBranches(ledger).reported(command);
        if (outdated != null) {
            return outdated;
        }
        long accepted = new Losses(ledger).tryGoOn(withReporter(command, alive.name));
        if (accepted != 0) {
            return new Result.IncidentOpened(accepted);
        }
        IncidentInfo same = ledger.incidents.seenAgain(command, ledger.timeMs);
        if (same != null) {
            return new Result.IncidentOpened(same.incident());
        }
        if (ledger.incidents.size() >= Limits.INCIDENTS_OPEN_MAX) {
            return new Result.Refused("limit incidentsOpenMax of " + Limits.INCIDENTS_OPEN_MAX + " reached");
        }
        return new Result.IncidentOpened(open(ledger, withReporter(command, alive.name)));
    }

    /**
     * Adds the reporter to the evidence that a database was set back: that stops all work there, and people want to
     * know where to look.
     */
    private SessionCommand.OpenIncident withReporter(SessionCommand.OpenIncident command, String name) {
        if (command.kind() != IncidentKind.RESOURCE_SET_BACK || ledger.version < LedgerVersions.WITH_DATABASES) {
            return command;
        }
        String reporter = "; reported by '" + name + "' (" + sender + ")";
        int room = SessionCommand.OpenIncident.EVIDENCE_LENGTH_MAX - reporter.length();
        String evidence = command.evidence();
        return new SessionCommand.OpenIncident(
                command.kind(),
                command.resource(),
                command.branch(),
                evidence.substring(0, Math.min(evidence.length(), room)) + reporter);
    }

    /** Opens an incident; returns its id. */
    static long open(Ledger ledger, SessionCommand.OpenIncident command) {
        IncidentInfo incident = new IncidentInfo(
                ledger.newIncidentId(),
                command.kind(),
                command.resource(),
                command.branch(),
                command.evidence(),
                ledger.timeMs,
                ledger.timeMs,
                1,
                null);
        ledger.incidents.add(incident);
        new UsedDatabases(ledger).opened(incident);
        ledger.emit(new Effect.IncidentOpened(incident));
        Resources.Resource resource = ledger.resources.find(command.resource());
        if (command.kind() == IncidentKind.RESOURCE_SET_BACK && resource != null) {
            // every process that uses the database has an agent of it, and has to stop giving out connections
            resource.agents.forEach(agent -> ledger.emit(new Effect.AgentWanted(agent, List.of(resource.name))));
        }
        return incident.incident();
    }
}
