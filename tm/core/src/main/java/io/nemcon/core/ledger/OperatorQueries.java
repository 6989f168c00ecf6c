package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.JoinedSession;
import io.nemcon.core.protocol.Answer.Resolution;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers operators' queries, a page at a time. */
record OperatorQueries(Ledger ledger) {

    Answer incidents(Query.Incidents query) {
        Collection<IncidentInfo> rest = ledger.incidents.after(query.after(), query.closed());
        return new Answer.Incidents(firstOf(rest, query.limit()), rest.size() > query.limit());
    }

    Answer incident(Query.Incident query) {
        IncidentInfo incident = ledger.incidents.find(query.incident());
        return new Answer.Incidents(incident == null ? List.of() : List.of(incident), false);
    }

    Answer transactions(Query.Transactions query) {
        return search(new Query.Search(query.after(), query.limit(), null, "", ""));
    }

    Answer search(Query.Search query) {
        PlacedPage<TransactionInfo> page = new PlacedPage<>(query.after(), query.limit());
        for (Transactions.Transaction transaction : ledger.transactions.all()) {
            if (page.wants(transaction.place) && fits(query, transaction)) {
                page.add(transaction.place, () -> info(transaction));
            }
        }
        forAPerson().forEach((gtrid, incidents) -> {
            long place = incidents.get(0).incident();
            List<ResourceName> resources =
                    incidents.stream().map(IncidentInfo::resource).toList();
            if (page.wants(place) && fits(query, gtrid, resources)) {
                page.add(place, () -> info(gtrid, incidents));
            }
        });
        for (Settlements.Question question : ledger.beingAsked()) {
            if (page.wants(question.place) && fits(query, question.gtrid, question.branches)) {
                page.add(question.place, () -> info(question));
            }
        }
        for (Searches.Search search : ledger.searches.all()) {
            if (page.wants(search.place) && fits(query, search.gtrid, search.silent)) {
                page.add(search.place, () -> info(search));
            }
        }
        return new Answer.Transactions(page.rows(), page.more());
    }

    private boolean fits(Query.Search query, Transactions.Transaction transaction) {
        return query.resource().isEmpty()
                ? fits(query, transaction.gtrid, List.of())
                : fits(
                        query,
                        transaction.gtrid,
                        transaction.branches.stream()
                                .map(DecidedBranch::resource)
                                .toList());
    }

    private boolean fits(Query.Search query, Gtrid gtrid, Collection<ResourceName> resources) {
        if (!query.resource().isEmpty()
                && resources.stream().noneMatch(resource -> contains(resource.value(), query.resource()))) {
            return false;
        }
        return (query.owner().isEmpty() || contains(ledger.nameOf(gtrid.session()), query.owner()))
                && (query.outcome() == null || query.outcome() == outcomeOf(gtrid));
    }

    /** Whether the part is in the name, in upper or lower case. */
    private static boolean contains(String name, String part) {
        for (int i = 0; i <= name.length() - part.length(); i++) {
            if (name.regionMatches(true, i, part, 0, part.length())) {
                return true;
            }
        }
        return false;
    }

    private Outcome outcomeOf(Gtrid gtrid) {
        return ledger.settlements.find(gtrid) != null ? Outcome.PENDING : DeciderRunner.lastWord(ledger, gtrid);
    }

    /** Describes a transaction that databases are being asked about. */
    private TransactionInfo info(Settlements.Question question) {
        return info(
                question.gtrid,
                question.place,
                question.askedMs,
                question.branches.size(),
                question.branches.size(),
                List.copyOf(question.branches));
    }

    /** Describes a committed transaction of which branches may still be prepared. */
    private TransactionInfo info(Searches.Search search) {
        return info(
                search.gtrid,
                search.place,
                search.sinceMs,
                search.silent.size(),
                search.silent.size(),
                List.copyOf(search.silent));
    }

    /** Returns the transactions that only a person can decide, with the incidents about their forgotten branches. */
    private Map<Gtrid, List<IncidentInfo>> forAPerson() {
        Map<Gtrid, List<IncidentInfo>> byGtrid = new LinkedHashMap<>();
        for (IncidentInfo incident : ledger.incidents.all()) {
            if (incident.kind() == IncidentKind.FORGOTTEN_BRANCH) {
                BranchId branch = BranchId.parse(incident.branch());
                if (branch != null && ledger.outcome(branch.gtrid()) == Outcome.FORGOTTEN) {
                    byGtrid.computeIfAbsent(branch.gtrid(), gtrid -> new ArrayList<>())
                            .add(incident);
                }
            }
        }
        return byGtrid;
    }

    private TransactionInfo info(Transactions.Transaction transaction) {
        return info(
                transaction.gtrid,
                transaction.place,
                transaction.decidedMs,
                transaction.branchCount,
                transaction.branches.size(),
                transaction.branches.stream().map(DecidedBranch::resource).toList());
    }

    private TransactionInfo info(Gtrid gtrid, List<IncidentInfo> incidents) {
        IncidentInfo first = incidents.get(0);
        return info(
                gtrid,
                first.incident(),
                first.openedMs(),
                incidents.size(),
                incidents.size(),
                incidents.stream().map(IncidentInfo::resource).toList());
    }

    private TransactionInfo info(
            Gtrid gtrid, long place, long sinceMs, int branches, int unfinished, List<ResourceName> resources) {
        Session owner = ledger.ownerOf(gtrid);
        Outcome outcome = outcomeOf(gtrid);
        return new TransactionInfo(
                place,
                gtrid,
                outcome,
                outcome == Outcome.PENDING ? Reason.NONE : ledger.reason(gtrid),
                sinceMs,
                owner == null ? "" : owner.name,
                owner != null && owner.alive(),
                branches,
                unfinished,
                resources.stream()
                        .distinct()
                        .limit(TransactionInfo.RESOURCES_SHOWN_MAX)
                        .toList());
    }

    Answer transaction(Query.Transaction query) {
        Gtrid gtrid = query.gtrid();
        Transactions.Transaction unfinished = ledger.transactions.find(gtrid);
        Settlements.Question question = ledger.settlements.find(gtrid);
        List<IncidentInfo> waiting = ledger.outcome(gtrid) == Outcome.FORGOTTEN
                ? ledger.incidents.openAbout(gtrid).stream()
                        .filter(incident -> incident.kind() == IncidentKind.FORGOTTEN_BRANCH)
                        .toList()
                : List.of();
        TransactionInfo info;
        if (unfinished != null) {
            info = info(unfinished);
        } else if (question != null) {
            info = info(question);
        } else if (!waiting.isEmpty()) {
            info = info(gtrid, waiting);
        } else {
            info = info(gtrid, 0, 0, 0, 0, List.of());
        }
        return new TransactionDetail(
                info,
                unfinished == null
                        ? OperatorRules.reportedBranches(ledger, gtrid)
                        : withoutPositions(unfinished.branches),
                joined(unfinished == null ? ledger.joins.of(gtrid) : unfinished.joins),
                resolution(gtrid),
                ledger.incidents
                        .about(gtrid)
                        .limit(TransactionDetail.INCIDENTS_SHOWN_MAX)
                        .toList());
    }

    private static List<DecidedBranch> withoutPositions(List<DecidedBranch> branches) {
        return branches.stream()
                .map(branch -> new DecidedBranch(
                        branch.resource(), branch.number(), branch.witness().withoutPosition()))
                .toList();
    }

    private List<JoinedSession> joined(List<SessionId> sessions) {
        return sessions.stream()
                .map(id -> {
                    Session session = ledger.sessions.find(id);
                    return new JoinedSession(
                            id, session == null ? "" : session.name, session != null && session.alive());
                })
                .toList();
    }

    private @Nullable Resolution resolution(Gtrid gtrid) {
        Resolutions.Resolved resolved = ledger.resolutions.find(gtrid);
        return resolved == null
                ? null
                : new Resolution(resolved.decision(), resolved.who(), resolved.why(), resolved.atMs());
    }

    private static <T> List<T> firstOf(Collection<T> all, int limit) {
        return all.stream().limit(limit).toList();
    }

    Answer rehearse(Query.Rehearse query) {
        return new Answer.Rehearsed(new OperatorRules(ledger, query.command()).refusal());
    }
}
