package io.nemcon.core.ledger;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out requests about transactions that one of their databases decides.
 *
 * <p>For such a transaction ABORTED only means that the group has not committed it. Its session named the databases in
 * which it decides before the first decision there, so each of them can be asked, and if one has committed the
 * transaction, it is committed, whatever the ledger said before. Agents are told PENDING until the abort is final:
 * those of an older release would take any abort as final.
 *
 * <p>A branch can't name the deciding database in its id, because MariaDB fixes the id before anybody knows who
 * decides. It records a {@link DeciderTag} when it is prepared, where its database allows that, and then only that
 * database is asked.
 *
 * <p>Not chosen: agents that ask the database themselves, because each would need a login there; an abort by the group
 * that the database has to respect, because its commit would have to ask the group first.
 *
 * @param alive the sender, or null if it has ended or was never there
 */
record DeciderRunner(
        Ledger ledger, SessionId sender, @Nullable Session alive) {

    /** Databases that an incident names, so that its text stays within its limit. */
    private static final int NAMES_MAX = 10;

    Result run(DeciderCommand command) {
        return switch (command) {
            case DeciderCommand.DecidesIn decides -> decidesIn(decides);
            case DeciderCommand.DecidesNoMore noMore -> decidesNoMore(noMore);
            case DeciderCommand.Admitted admitted -> admitted(admitted);
            case DeciderCommand.Reached reached -> reached(reached);
            case DeciderCommand.Moved moved -> alive == null ? new Result.SessionEnded(sender) : moved(alive, moved);
            case DeciderCommand.Unreported unreported -> unreported(unreported);
            case DeciderCommand.Settle settle -> settle(settle);
            case DeciderCommand.ServerFound found ->
                alive == null ? new Result.SessionEnded(sender) : new PrimaryRules(ledger).found(alive, found);
            case DeciderCommand.Counted counted -> counted(counted);
            case DeciderCommand.Settled settled -> settled(settled);
            case DeciderCommand.Committed committed -> committed(committed);
            case DeciderCommand.KeepsLocks keeps -> keepsLocks(keeps);
            case DeciderCommand.LookedThrough looked -> lookedThrough(looked);
            case DeciderCommand.UsedDatabases used -> usedDatabases(used);
        };
    }

    private Result decidesIn(DeciderCommand.DecidesIn command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        if (command.sequence() > 0 && alive.outcome(command.sequence()) != Outcome.PENDING) {
            return new Result.NotApplicable();
        }
        int decidersMax = knowsTags() ? Limits.RESOURCES_MAX : DeciderCommand.DecidesIn.RESOURCES_MAX;
        for (ResourceName resource : command.resources()) {
            IncidentInfo setBack = ledger.incidents.setBack(resource);
            if (setBack != null) {
                return new Result.Refused(RequestRunner.suspended(
                        ledger, "session " + sender + " can't decide there", resource, setBack));
            }
            if (!alive.deciders.contains(resource) && alive.deciders.size() >= decidersMax) {
                return new Result.Refused("limit decidersPerSessionMax of " + decidersMax + " reached: session "
                        + sender + " decides in as many resources");
            }
            alive.deciders.add(resource);
        }
        return new Result.Done();
    }

    private boolean knowsTags() {
        return ledger.version >= LedgerVersions.WITH_DECIDER_TAGS;
    }

    /** Questions that are open already go on waiting for the resource: its agents still answer them. */
    private Result decidesNoMore(DeciderCommand.DecidesNoMore command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        alive.deciders.remove(command.resource());
        return new Result.Done();
    }

    /** Counts for an ended session too, because its process may live and go on with its transactions. */
    private Result admitted(DeciderCommand.Admitted command) {
        Session session = ledger.sessions.find(sender);
        if (session != null) {
            new ServerRestarts(ledger).admitted(session, command);
        }
        return alive == null ? new Result.SessionEnded(sender) : new Result.Done();
    }

    private Result reached(DeciderCommand.Reached command) {
        Resources.Resource resource = ledger.resources.find(command.resource());
        if (resource != null
                && ledger.incidents.setBack(resource.name) == null
                && (command.timeline() != resource.reached.timeline()
                        || command.position() > resource.reached.position())) {
            resource.reached = new Answer.LogPosition(command.timeline(), command.position());
        }
        return new Result.Done();
    }

    /** A copy has no prepared branches, and only a scan after a crash shows that the former database had none. */
    private Result moved(Session reporter, DeciderCommand.Moved command) {
        Resources.Resource resource = ledger.resources.find(command.resource());
        if (resource == null
                || resource.mark >= command.endedBelow()
                || resource.scannedThrough < ledger.sessions.lastCrashIndex()
                || !ledger.transactions.in(resource.name).isEmpty()
                || ledger.settlements.waitingFor(resource.name) > 0
                || ledger.incidents.setBack(resource.name) != null) {
            return new Result.NotApplicable();
        }
        resource.database = command.database();
        resource.databaseBy = reporter.name;
        resource.mark = 0;
        resource.reached = Resources.NOWHERE;
        ledger.sessions.all().forEach(session -> session.runs.forget(resource.name));
        return new Result.Done();
    }

    private Result unreported(DeciderCommand.Unreported command) {
        new ServerRestarts(ledger).unreported(command);
        return new Result.Done();
    }

    /** Opens an incident, unless it is open already or there are too many. */
    static void open(Ledger ledger, SessionCommand.OpenIncident incident) {
        if (ledger.incidents.seenAgain(incident, ledger.timeMs) == null
                && ledger.incidents.size() < Limits.INCIDENTS_OPEN_MAX) {
            RequestRunner.open(ledger, incident);
        }
    }

    private Result settle(DeciderCommand.Settle command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        List<ResourceName> asked = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < command.gtrids().size(); i++) {
            Gtrid gtrid = command.gtrids().get(i);
            if (lastWord(ledger, gtrid) == Outcome.PENDING
                    && ledger.outcome(gtrid) == Outcome.ABORTED
                    && (ledger.settlements.find(gtrid) != null || !ledger.settlements.isFull())) {
                ask(gtrid, List.of(command.resource()));
                asked.addAll(askOnly(gtrid, command.deciderOf(i)));
            }
            outcomes.add(lastWord(ledger, gtrid));
        }
        wake(asked);
        return new Result.Outcomes(outcomes);
    }

    /**
     * Stops waiting for databases that could not have decided the transaction. Returns the resources whose agents have
     * work: the databases that have to answer, or those with branches if the abort is final now.
     */
    private Collection<ResourceName> askOnly(Gtrid gtrid, DeciderTag decider) {
        Settlements.Question question = ledger.settlements.find(gtrid);
        if (question == null) {
            return List.of();
        }
        for (ResourceName resource : List.copyOf(question.silent)) {
            if (!decider.includes(resource)) {
                ledger.settlements.answered(question, resource);
            }
        }
        return question.silent.isEmpty() ? abortForGood(gtrid) : question.silent;
    }

    /** Makes the abort final. Returns the resources with branches that have waited for that. */
    private Collection<ResourceName> abortForGood(Gtrid gtrid) {
        Settlements.Question question = closeQuestion(gtrid);
        ledger.abortedForGood(gtrid);
        new KeptLocks(ledger).over(gtrid);
        return question == null ? List.of() : question.branches;
    }

    /** Removes the question, and closes the incidents of databases that could not answer it. */
    private Settlements.@Nullable Question closeQuestion(Gtrid gtrid) {
        Settlements.Question question = ledger.settlements.remove(gtrid);
        if (question != null && knowsTags()) {
            for (IncidentInfo incident : ledger.incidents.openAbout(gtrid)) {
                if (incident.isUnanswered()) {
                    ledger.closeIncident(
                            incident.incident(),
                            new Closing(Closing.BY_ITSELF, "the transaction is decided", ledger.timeMs));
                }
            }
        }
        return question;
    }

    /** Returns the outcome if it is final; PENDING where a database may have committed the transaction. */
    static Outcome lastWord(Ledger ledger, Gtrid gtrid) {
        Outcome outcome = ledger.outcome(gtrid);
        Session owner = ledger.ownerOf(gtrid);
        boolean doubtful = outcome == Outcome.ABORTED
                && owner != null
                && (!owner.deciders.isEmpty() || ledger.settlements.find(gtrid) != null)
                && !owner.abortedForGood.contains(gtrid.sequence());
        return doubtful ? Outcome.PENDING : outcome;
    }

    /**
     * Has the databases asked about an aborted transaction that left branches prepared: at once, and not only when
     * agents find those branches.
     */
    void aborted(Gtrid gtrid, List<DecidedBranch> left) {
        boolean anyDoubtful = left.stream().anyMatch(branch -> branch.id(gtrid).mayBeDecidedElsewhere());
        if (anyDoubtful && lastWord(ledger, gtrid) == Outcome.PENDING) {
            wake(ask(gtrid, left.stream().map(DecidedBranch::resource).toList()));
        }
    }

    /** Has the databases asked about an aborted transaction whose locks wait for their answers. */
    void askForLocks(Gtrid gtrid) {
        wake(ask(gtrid, List.of()));
    }

    /** Opens or extends the question about a transaction. Returns the databases that have not answered. */
    private Collection<ResourceName> ask(Gtrid gtrid, List<ResourceName> branches) {
        Settlements.Question question = ledger.settlements.find(gtrid);
        Session owner = ledger.ownerOf(gtrid);
        if (question == null) {
            if (owner == null) {
                return List.of();
            }
            question = new Settlements.Question(ledger.newId(), gtrid, ledger.timeMs);
            question.silent.addAll(owner.deciders);
            ledger.settlements.add(question);
        }
        question.branches.addAll(branches);
        return question.silent;
    }

    private Result counted(DeciderCommand.Counted command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        Resources.Resource resource = ledger.resources.find(command.resource());
        boolean accepted = resource != null
                && !resource.binding.anyServer
                && command.counter().session().equals(sender)
                && ledger.incidents.setBack(resource.name) == null
                && resource.counters.counted(command, ledger.sessions::isAlive);
        return accepted ? new Result.Done() : new Result.NotApplicable();
    }

    private Result settled(DeciderCommand.Settled command) {
        Result stale = new PrimaryRules(ledger).refusalOfAnswer(command.decider(), sender);
        if (stale != null) {
            return stale;
        }
        List<ResourceName> wanted = new ArrayList<>();
        for (Gtrid gtrid : command.committed()) {
            wanted.addAll(committed(gtrid, List.of(), command.decider(), false));
        }
        // A newer state of a database that was set back may have the commit, and an operator may bring that back.
        boolean setBack = knowsTags() && ledger.incidents.setBack(command.decider()) != null;
        for (Gtrid gtrid : setBack ? List.<Gtrid>of() : command.not()) {
            Settlements.Question question = ledger.settlements.find(gtrid);
            if (question != null
                    && ledger.settlements.answered(question, command.decider())
                    && question.silent.isEmpty()) {
                wanted.addAll(abortForGood(gtrid));
            }
        }
        wake(wanted);
        return new Result.Done();
    }

    /** Takes an operator's decision in place of a database that does not answer. */
    void resolved(Gtrid gtrid, Decision decision) {
        wake(decision == Decision.COMMIT ? committed(gtrid, List.of(), null, false) : abortForGood(gtrid));
    }

    private Result committed(DeciderCommand.Committed command) {
        List<ResourceName> wanted = new ArrayList<>();
        ServerRestarts restarts = new ServerRestarts(ledger);
        for (DeciderCommand.CommittedThere one : command.transactions()) {
            wanted.addAll(committed(one.gtrid(), one.left(), null, true));
            restarts.committed(ledger.ownerOf(one.gtrid()), one.left());
        }
        if (command.transactions().stream()
                .allMatch(one -> one.gtrid().session().equals(sender))) {
            restarts.committed(alive, command.marks()); // else it is not known in which session's run they were drawn
        }
        wake(wanted);
        Result result = new Result.Done();
        for (DecidedBranch mark : command.marks()) {
            if (ledger.incidents.setBack(mark.resource()) == null) {
                RequestRunner.mark(ledger, mark);
            } else if (knowsTags()) {
                result = new Result.Suspended(mark.resource()); // the marks of the other resources count all the same
            } else {
                return new Result.Suspended(mark.resource());
            }
        }
        return result;
    }

    /**
     * Notes that a transaction was committed. Returns the resources with unfinished branches of it.
     *
     * @param decider the database that reports it; null if the owner does
     * @param allNamed whether every branch that is not committed yet is among those that are left
     */
    private Collection<ResourceName> committed(
            Gtrid gtrid, List<DecidedBranch> left, @Nullable ResourceName decider, boolean allNamed) {
        Session owner = ledger.ownerOf(gtrid);
        if (owner == null) {
            return List.of(); // forgotten: a person has to settle what is left of it
        }
        if (owner.abortedForGood.contains(gtrid.sequence()) && ledger.resolutions.find(gtrid) != null) {
            callAPerson(gtrid, decider == null ? List.copyOf(owner.deciders) : List.of(decider));
            return List.of();
        }
        Settlements.Question question = closeQuestion(gtrid);
        Transactions.Transaction aborted = ledger.transactions.find(gtrid);
        boolean listed = allNamed && aborted == null && (left.isEmpty() || !ledger.transactions.isFull());
        if (!listed && !owner.committed.contains(gtrid.sequence())) {
            new HeldBranches(ledger).committedUnlisted(gtrid);
        }
        owner.committed.add(gtrid.sequence());
        List<DecidedBranch> branches = aborted == null ? left : List.copyOf(aborted.branches);
        if (aborted != null && aborted.decision == Decision.COMMIT) {
            return question == null ? List.of() : question.branches; // a repeat
        }
        if (!branches.isEmpty() && (aborted != null || !ledger.transactions.isFull())) {
            ledger.transactions.add(new Transactions.Transaction(
                    aborted == null ? ledger.newId() : aborted.place,
                    gtrid,
                    Decision.COMMIT,
                    Reason.NONE,
                    ledger.timeMs,
                    branches.size(),
                    branches,
                    List.of()));
            owner.unfinished += aborted == null ? 1 : 0;
        }
        new KeptLocks(ledger).committed(owner, gtrid, allNamed && left.isEmpty(), !left.isEmpty());
        Set<ResourceName> unfinished = new LinkedHashSet<>(question == null ? List.of() : question.branches);
        branches.forEach(branch -> unfinished.add(branch.resource()));
        return unfinished;
    }

    /**
     * Opens an incident: an operator had the transaction rolled back because a database seemed to be gone for good, and
     * it had committed.
     *
     * @param deciders the database that reports it; all that may be the one if the owner does, which does not tell
     */
    private void callAPerson(Gtrid gtrid, List<ResourceName> deciders) {
        if (deciders.isEmpty()) {
            return; // its owner never named one, and so is no client of ours
        }
        String which = deciders.size() == 1
                ? "this database"
                : "one of the databases "
                        + deciders.stream()
                                .limit(NAMES_MAX)
                                .map(ResourceName::value)
                                .collect(Collectors.joining(", "))
                        + (deciders.size() > NAMES_MAX ? " and others" : "");
        SessionCommand.OpenIncident incident = new SessionCommand.OpenIncident(
                IncidentKind.HEURISTIC_COMMIT,
                deciders.get(0),
                gtrid.toString(),
                "an operator decided ABORT, and " + which + " had committed its part by its own decision");
        open(ledger, incident);
    }

    private Result keepsLocks(DeciderCommand.KeepsLocks command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        for (ResourceName name : command.resources()) {
            Resources.Resource resource = ledger.resources.find(name);
            if (resource == null || !resource.hasAgentThatKnowsDeciders()) {
                return new Result.NotApplicable();
            }
        }
        alive.keepsLocks = true;
        alive.participants.addAll(command.resources());
        return new Result.Done();
    }

    private Result lookedThrough(DeciderCommand.LookedThrough command) {
        Result stale = new PrimaryRules(ledger).refusalOfAnswer(command.resource(), sender);
        if (stale != null) {
            return stale;
        }
        new KeptLocks(ledger).lookedThrough(command.resource(), command.gtrids());
        return new Result.Done();
    }

    private Result usedDatabases(DeciderCommand.UsedDatabases command) {
        command.gtrids().forEach(gtrid -> new UsedDatabases(ledger).reported(gtrid, command.resources()));
        return new Result.Done();
    }

    private void wake(Collection<ResourceName> names) {
        ledger.wantAgentsOf(ledger.resources.named(names));
    }
}
