package io.nemcon.core.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Query;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Answers questions about resources. */
record ResourceRows(Ledger ledger) {

    /** Open work in one resource. */
    private static final class Open {
        private int unfinished;
        private long oldestMs = Long.MAX_VALUE;
        private int incidents;

        private void add(long sinceMs) {
            unfinished++;
            oldestMs = Math.min(oldestMs, sinceMs);
        }
    }

    Answer page(Query.Resources query) {
        Collection<Resources.Resource> rest = ledger.resources.after(query.after());
        return new Answer.Resources(rows(rest.stream().limit(query.limit()).toList()), rest.size() > query.limit());
    }

    Answer one(Query.Resource query) {
        Resources.Resource resource = ledger.resources.find(query.resource());
        return new Answer.Resources(rows(resource == null ? List.of() : List.of(resource)), false);
    }

    /** Counts for these rows alone, in one go through all transactions: there may be a million. */
    private List<ResourceRow> rows(List<Resources.Resource> resources) {
        Map<ResourceName, Open> open = new HashMap<>();
        resources.forEach(resource -> open.put(resource.name, new Open()));
        for (Transactions.Transaction transaction : ledger.transactions.all()) {
            for (DecidedBranch branch : transaction.branches) {
                Open there = open.get(branch.resource());
                if (there != null) {
                    there.add(transaction.decidedMs);
                }
            }
        }
        for (Settlements.Question question : ledger.beingAsked()) {
            question.branches.stream()
                    .map(open::get)
                    .filter(Objects::nonNull)
                    .forEach(there -> there.add(question.askedMs));
        }
        for (IncidentInfo incident : ledger.incidents.all()) {
            Open there = open.get(incident.resource());
            if (there != null) {
                there.incidents++;
            }
        }
        return resources.stream()
                .map(resource -> row(resource, Objects.requireNonNull(open.get(resource.name))))
                .toList();
    }

    private ResourceRow row(Resources.Resource resource, Open open) {
        return new ResourceRow(
                resource.name,
                resource.agents.size(),
                agentsOf(resource),
                resource.scannedMs,
                ledger.isScanWanted(resource),
                open.unfinished,
                open.unfinished == 0 ? 0 : open.oldestMs,
                open.incidents);
    }

    private List<Answer.SessionInfo> agentsOf(Resources.Resource resource) {
        List<Answer.SessionInfo> agents = new ArrayList<>();
        for (int i = 0; i < resource.agents.size() && i < ResourceRow.AGENTS_SHOWN_MAX; i++) {
            Session agent = ledger.sessions.find(resource.agents.get(i));
            if (agent != null) {
                agents.add(QueryRunner.info(agent));
            }
        }
        return agents;
    }
}
