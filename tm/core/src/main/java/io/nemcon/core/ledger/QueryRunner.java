package io.nemcon.core.ledger;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Answers queries from the current state. Lists are cut at {@link AnswerCodec#ROWS_MAX}, the oldest first. */
record QueryRunner(Ledger ledger) {

    Answer answer(Query query) {
        return switch (query) {
            case Query.Outcomes outcomes ->
                new Answer.Outcomes(
                        outcomes.gtrids().stream().map(this::outcomeOf).toList());
            case Query.Unfinished unfinished -> workIn(unfinished.resource());
            case RestoreQuery.UnfinishedWhileHeld unfinished -> workIn(unfinished.resource());
            case RestoreQuery.OnLoss question ->
                new Answer.OnLoss(
                        new Losses(ledger).isChosenToGoOn(question.resource()),
                        ledger.version >= LedgerVersions.WITH_MARKER_POSITIONS);
            case RestoreQuery.Marker question -> new Answer.Marker(markerOf(question));
            case RestoreQuery.MayCommit question -> {
                HeldBranches held = new HeldBranches(ledger);
                yield new Answer.Clearances(question.branches().stream()
                        .map(branch -> held.clearance(question.resource(), branch))
                        .toList());
            }
            case Query.Sessions _ ->
                new Answer.Sessions(ledger.sessions.alive().stream()
                        .limit(AnswerCodec.ROWS_MAX)
                        .map(QueryRunner::info)
                        .toList());
            case Query.Status _ -> status();
            case Query.Group _ -> new Answer.Group(ledger.requireGroup(), ledger.incarnation);
            case Query.JoinKeys _ -> new Answer.JoinKeys(new JoinKeys(ledger).areKnownToAll());
            case Query.Agents agents ->
                new Answer.Agents(agents.resources().stream()
                        .map(name -> agentState(agents.session(), name))
                        .toList());
            case Query.Standing standing -> standing(standing.resource());
            case RegistryQuery registry -> new RegistryQueries(ledger).answer(registry);
            case DeciderQuery deciders -> answer(deciders);
            case LockQuery locks -> new LockQueries(ledger).answer(locks);
            case Query.Incidents incidents -> new OperatorQueries(ledger).incidents(incidents);
            case Query.Incident incident -> new OperatorQueries(ledger).incident(incident);
            case Query.Transactions transactions -> new OperatorQueries(ledger).transactions(transactions);
            case Query.Search search -> new OperatorQueries(ledger).search(search);
            case Query.Transaction transaction -> new OperatorQueries(ledger).transaction(transaction);
            case Query.Resources resources -> new ResourceRows(ledger).page(resources);
            case Query.Resource resource -> new ResourceRows(ledger).one(resource);
            case Query.Audit audit -> new AuditQueries(ledger).page(audit);
            case Query.Rehearse rehearse -> new OperatorQueries(ledger).rehearse(rehearse);
        };
    }

    private Answer answer(DeciderQuery query) {
        return switch (query) {
            case DeciderQuery.ToSettle question -> {
                int max = DeciderCommand.Settle.GTRIDS_MAX;
                List<Gtrid> asked = ledger.settlements.askedOf(question.resource(), max);
                asked.addAll(ledger.searches.in(question.resource(), max - asked.size()));
                yield new Answer.Outcomes(asked.stream().map(this::outcomeOf).toList());
            }
            case DeciderQuery.DecidersOf question -> {
                Session owner = ledger.ownerOf(question.gtrid());
                Settlements.Question open = ledger.settlements.find(question.gtrid());
                boolean known = open == null && DeciderRunner.lastWord(ledger, question.gtrid()) != Outcome.PENDING;
                yield new Answer.Deciders(
                        owner == null || known ? List.of() : firstOf(owner.deciders),
                        open == null ? List.of() : firstOf(open.silent));
            }
            case DeciderQuery.ReportsOwed question ->
                new Answer.Outcomes(new ServerRestarts(ledger)
                        .owedBy(question.decider())
                        .limit(DeciderCommand.Settle.GTRIDS_MAX)
                        .map(owner -> outcomeOf(new Gtrid(
                                ledger.requireGroup(), Restoration.incarnationOf(owner.id, ledger), owner.id, 1)))
                        .toList());
            case DeciderQuery.ReportsAwaited question -> {
                List<ResourceName> awaited = firstOf(new ServerRestarts(ledger).awaitedBy(question.resource()));
                yield new Answer.Deciders(awaited, awaited);
            }
            case DeciderQuery.Servers question ->
                new PrimaryRules(ledger).servers(question.resource(), question.agent());
            case DeciderQuery.Counters question -> {
                Resources.Resource resource = ledger.resources.find(question.resource());
                boolean supported = ledger.version >= LedgerVersions.WITH_COUNTERS
                        && (resource == null || !resource.binding.anyServer);
                yield resource == null || !supported
                        ? new Answer.PrimaryAnswer.Counters(supported, List.of(), List.of(), 0)
                        : resource.counters.answer(ledger.sessions::isAlive, ledger.sessions.lastCrashIndex());
            }
            case DeciderQuery.Aliases _ -> new PrimaryRules(ledger).aliases();
            case DeciderQuery.LogPosition question -> {
                Resources.Resource resource = ledger.resources.find(question.resource());
                yield resource == null ? Resources.NOWHERE : resource.reached;
            }
        };
    }

    /** Returns as many of the resources as an answer holds. */
    private static List<ResourceName> firstOf(Collection<ResourceName> resources) {
        return resources.stream().limit(DeciderCommand.DecidesIn.RESOURCES_MAX).toList();
    }

    static Answer.SessionInfo info(Session session) {
        return new Answer.SessionInfo(session.id, session.kind, session.name, session.ttlMs, session.openedMs);
    }

    private Answer.OutcomeOf outcomeOf(Gtrid gtrid) {
        Outcome outcome = DeciderRunner.lastWord(ledger, gtrid);
        Reason reason = outcome == Outcome.PENDING ? Reason.NONE : ledger.reason(gtrid);
        return new Answer.OutcomeOf(gtrid, outcome, reason, ownerAlive(gtrid));
    }

    /**
     * Whether the owner is alive and, for a committed transaction, all sessions that had joined it. Nobody counts as
     * the owner of an expired transaction: {@link OutcomePruning} says why.
     */
    private boolean ownerAlive(Gtrid gtrid) {
        Session owner = ledger.ownerOf(gtrid);
        Transactions.Transaction transaction = ledger.transactions.find(gtrid);
        return owner != null
                && owner.alive()
                && !owner.retention.isExpired(gtrid.sequence())
                && (transaction == null || transaction.joins.stream().allMatch(ledger::isAlive));
    }

    private Answer.Unfinished workIn(ResourceName resource) {
        return new Answer.Unfinished(
                ledger.index, ledger.isScanWanted(ledger.resources.find(resource)), unfinished(resource));
    }

    private List<Answer.UnfinishedBranch> unfinished(ResourceName resource) {
        List<Answer.UnfinishedBranch> rows = new ArrayList<>();
        for (Transactions.Transaction transaction : ledger.transactions.in(resource)) {
            if (rows.size() == AnswerCodec.ROWS_MAX) {
                break;
            }
            boolean decided = transaction.decision == Decision.COMMIT
                    || DeciderRunner.lastWord(ledger, transaction.gtrid) != Outcome.PENDING;
            for (DecidedBranch branch : transaction.branches) {
                if (decided && branch.resource().equals(resource) && rows.size() < AnswerCodec.ROWS_MAX) {
                    rows.add(new Answer.UnfinishedBranch(
                            branch.id(transaction.gtrid),
                            transaction.decision,
                            branch.witness(),
                            ownerAlive(transaction.gtrid),
                            ledger.timeMs - transaction.decidedMs));
                }
            }
        }
        return rows;
    }

    /** Questions to last resources are rare and short-lived, so any of them counts as work for every resource. */
    private Answer.AgentState agentState(SessionId agent, ResourceName name) {
        Resources.Resource resource = ledger.resources.find(name);
        boolean workWaiting = ledger.isScanWanted(resource)
                || !ledger.transactions.in(name).isEmpty()
                || !ledger.settlements.isEmpty()
                || !ledger.searches.isEmpty();
        return new Answer.AgentState(
                resource != null
                        && new AgentRanking(ledger, resource).isRegistered(agent)
                        && !PrimaryRules.awaits(resource, agent),
                resource != null && agent.equals(resource.active()),
                workWaiting,
                standing(name));
    }

    private Witness markerOf(RestoreQuery.Marker question) {
        Transactions.Transaction unfinished = ledger.transactions.find(question.gtrid());
        return Stream.ofNullable(unfinished)
                .flatMap(transaction -> transaction.branches.stream())
                .filter(branch ->
                        branch.resource().equals(question.resource()) && branch.number() == question.branchNumber())
                .map(DecidedBranch::witness)
                .findFirst()
                .orElse(Witness.NONE);
    }

    private Answer.Standing standing(ResourceName name) {
        Resources.Resource resource = ledger.resources.find(name);
        Answer.IncidentInfo setBack = ledger.incidents.setBack(name);
        return new Answer.Standing(resource == null ? 0 : resource.mark, setBack == null ? 0 : setBack.incident());
    }

    private Answer.Status status() {
        GroupId group = ledger.group;
        if (group == null) {
            throw new IllegalStateException("the group is not formed yet");
        }
        Map<ResourceName, Integer> unfinished = ledger.unfinishedByResource();
        List<Answer.ResourceInfo> resources = new ArrayList<>();
        for (Resources.Resource resource : ledger.resources.all()) {
            resources.add(new Answer.ResourceInfo(
                    resource.name,
                    resource.agents,
                    resource.scannedThrough,
                    unfinished.getOrDefault(resource.name, 0)));
        }
        return new Answer.Status(
                group,
                ledger.incarnation,
                ledger.index,
                ledger.term,
                ledger.sessions.aliveCount(),
                ledger.unfinished(),
                ledger.sessions.committedCount(),
                ledger.incidents.size(),
                resources);
    }
}
