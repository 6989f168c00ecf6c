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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Answers queries from the current state. Lists are cut at {@link AnswerCodec#ROWS_MAX}, the oldest first. */
final class QueryRunner {

    private final Ledger ledger;

    QueryRunner(Ledger ledger) {
        this.ledger = ledger;
    }

    Answer answer(Query query) {
        if (query instanceof Query.Outcomes outcomes) {
            return new Answer.Outcomes(
                    outcomes.gtrids().stream().map(this::outcomeOf).toList());
        } else if (query instanceof Query.Unfinished unfinished) {
            return workIn(unfinished.resource());
        } else if (query instanceof RestoreQuery.UnfinishedWhileHeld unfinished) {
            return workIn(unfinished.resource());
        } else if (query instanceof RestoreQuery.MayCommit question) {
            HeldBranches held = new HeldBranches(ledger);
            return new Answer.Clearances(question.branches().stream()
                    .map(branch -> held.clearance(question.resource(), branch))
                    .toList());
        } else if (query instanceof DeciderQuery.Servers question) {
            return new PrimaryRules(ledger).servers(question.resource(), question.agent());
        } else if (query instanceof DeciderQuery.Counters question) {
            Resources.Resource resource = ledger.resources.find(question.resource());
            boolean supported =
                    ledger.version >= LedgerVersions.WITH_COUNTERS && (resource == null || !resource.binding.anyServer);
            return resource == null || !supported
                    ? new Answer.PrimaryAnswer.Counters(supported, List.of(), List.of(), 0)
                    : resource.counters.answer(ledger.sessions::isAlive, ledger.sessions.lastCrashIndex());
        } else if (query instanceof DeciderQuery.Aliases) {
            return new PrimaryRules(ledger).aliases();
        } else if (query instanceof Query.Sessions) {
            return new Answer.Sessions(ledger.sessions.alive().stream()
                    .limit(AnswerCodec.ROWS_MAX)
                    .map(QueryRunner::info)
                    .toList());
        } else if (query instanceof Query.Status) {
            return status();
        } else if (query instanceof Query.Group) {
            return new Answer.Group(ledger.requireGroup(), ledger.incarnation);
        } else if (query instanceof Query.JoinKeys) {
            return new Answer.JoinKeys(new JoinKeys(ledger).areKnownToAll());
        } else if (query instanceof Query.Agents agents) {
            return new Answer.Agents(agents.resources().stream()
                    .map(name -> agentState(agents.session(), name))
                    .toList());
        } else if (query instanceof Query.Standing standing) {
            return standing(standing.resource());
        } else if (query instanceof RegistryQuery registry) {
            return new RegistryQueries(ledger).answer(registry);
        }
        if (query instanceof DeciderQuery deciders) {
            return answer(deciders);
        }
        if (query instanceof LockQuery locks) {
            return new LockQueries(ledger).answer(locks);
        }
        return answerOperator(query);
    }

    private Answer answer(DeciderQuery query) {
        if (query instanceof DeciderQuery.ToSettle question) {
            int max = DeciderCommand.Settle.GTRIDS_MAX;
            List<Gtrid> asked = ledger.settlements.askedOf(question.resource(), max);
            asked.addAll(ledger.searches.in(question.resource(), max - asked.size()));
            return new Answer.Outcomes(asked.stream().map(this::outcomeOf).toList());
        } else if (query instanceof DeciderQuery.DecidersOf question) {
            Session owner = ledger.ownerOf(question.gtrid());
            Settlements.Question open = ledger.settlements.find(question.gtrid());
            boolean known = open == null && DeciderRunner.lastWord(ledger, question.gtrid()) != Outcome.PENDING;
            return new Answer.Deciders(
                    owner == null || known ? List.of() : firstOf(owner.deciders),
                    open == null ? List.of() : firstOf(open.silent));
        } else if (query instanceof DeciderQuery.ReportsOwed question) {
            return new Answer.Outcomes(new ServerRestarts(ledger)
                    .owedBy(question.decider())
                    .limit(DeciderCommand.Settle.GTRIDS_MAX)
                    .map(owner -> outcomeOf(
                            new Gtrid(ledger.requireGroup(), Restoration.incarnationOf(owner.id, ledger), owner.id, 1)))
                    .toList());
        } else if (query instanceof DeciderQuery.ReportsAwaited question) {
            List<ResourceName> awaited = firstOf(new ServerRestarts(ledger).awaitedBy(question.resource()));
            return new Answer.Deciders(awaited, awaited);
        } else if (query instanceof DeciderQuery.LogPosition question) {
            Resources.Resource resource = ledger.resources.find(question.resource());
            return resource == null ? Resources.NOWHERE : resource.reached;
        }
        throw new IllegalArgumentException("internal error: the ledger has no handler for the query " + query);
    }

    /** Returns as many of the resources as an answer holds. */
    private static List<ResourceName> firstOf(Collection<ResourceName> resources) {
        return resources.stream().limit(DeciderCommand.DecidesIn.RESOURCES_MAX).toList();
    }

    private Answer answerOperator(Query query) {
        OperatorQueries operators = new OperatorQueries(ledger);
        if (query instanceof Query.Incidents incidents) {
            return operators.incidents(incidents);
        } else if (query instanceof Query.Incident incident) {
            return operators.incident(incident);
        } else if (query instanceof Query.Transactions transactions) {
            return operators.transactions(transactions);
        } else if (query instanceof Query.Search search) {
            return operators.search(search);
        } else if (query instanceof Query.Transaction transaction) {
            return operators.transaction(transaction);
        } else if (query instanceof Query.Resources resources) {
            return new ResourceRows(ledger).page(resources);
        } else if (query instanceof Query.Resource resource) {
            return new ResourceRows(ledger).one(resource);
        } else if (query instanceof Query.Audit audit) {
            return new AuditQueries(ledger).page(audit);
        } else if (query instanceof Query.Rehearse rehearse) {
            return operators.rehearse(rehearse);
        }
        throw new IllegalArgumentException("internal error: the ledger has no handler for the query " + query);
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
