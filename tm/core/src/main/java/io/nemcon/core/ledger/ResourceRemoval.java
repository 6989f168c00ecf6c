package io.nemcon.core.ledger;

import io.nemcon.core.codec.AgentNumbers;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes a resource that is gone for good. Outcomes are kept until every resource was scanned, and this one never
 * would be. If it comes back after all, its first agent adds it anew, and a person decides about branches that the
 * group has forgotten.
 */
final class ResourceRemoval {

    private final Ledger ledger;
    private final ResourceName name;
    private final boolean settled;

    ResourceRemoval(Ledger ledger, OperatorCommand.RemoveResource command) {
        this.ledger = ledger;
        this.name = command.resource();
        this.settled = command.settled();
    }

    /** Returns why it can't be removed; empty if it can, or is not there: then the command may be a repeat. */
    String refusal() {
        Resources.Resource resource = ledger.resources.find(name);
        if (resource == null) {
            return "";
        }
        List<Long> users = resource.words.keySet().stream()
                .filter(session -> !hasClosed(resource, session))
                .toList();
        if (!users.isEmpty()) {
            Session user = ledger.sessions.find(new SessionId(users.get(0)));
            return "resource " + name + " is in use by " + users.size() + " sessions, the first of them "
                    + (user == null ? "?" : "'" + user.name + "' (" + user.id + ")")
                    + (knowsClosing()
                            ? "; close its data source in these processes, or restart them without the resource"
                            : "; stop these processes, or restart them without the resource");
        }
        long asked = ledger.settlements.waitingFor(name);
        if (asked > 0) {
            return "resource " + name + " may have decided " + asked
                    + " transactions with branches prepared in other databases: decide them first with 'nemcon tx"
                    + " resolve' ('nemcon tx list' shows them as PENDING)";
        }
        int branches = unfinished().size()
                + ledger.searches.in(name, Integer.MAX_VALUE).size();
        int incidents = incidents().size();
        if (settled || branches + incidents == 0) {
            return "";
        }
        return "resource " + name + " has " + branches + " unfinished branches of decided transactions and " + incidents
                + " open incidents about branches: start an agent to settle them if the database still exists;"
                + " otherwise settle them by hand, and repeat the command with --settled";
    }

    /**
     * Whether the session has closed its data source, and has no transaction left that the database may decide. If a
     * copy of one of its commands arrives only after the removal, the resource comes back and has to be removed again.
     */
    private boolean hasClosed(Resources.Resource resource, long sessionIndex) {
        SessionId id = new SessionId(sessionIndex);
        Session session = ledger.sessions.find(id);
        return knowsClosing()
                && AgentNumbers.isClosed(resource.words.getOrDefault(sessionIndex, 0L))
                && !resource.agents.contains(id)
                && (session == null || !session.deciders.contains(name));
    }

    /** Up to version 13, a session that has used the resource counts as a user until it ends. */
    private boolean knowsClosing() {
        return ledger.version > LedgerVersions.WITH_LARGE_SITES;
    }

    /** Removes it. {@link #refusal} has to be empty. */
    void run(String who, String why) {
        if (ledger.resources.find(name) == null) {
            return;
        }
        List<BranchId> unfinished = unfinished();
        unfinished.forEach(ledger::finish);
        new KeptLocks(ledger).lookedThrough(name, ledger.searches.in(name, Integer.MAX_VALUE));
        Closing closing = new Closing(who, why, ledger.timeMs);
        for (IncidentInfo incident : List.copyOf(ledger.incidents.all())) {
            if (incident.resource().equals(name)) {
                ledger.closeIncident(incident.incident(), closing);
            }
        }
        ledger.resources.remove(name);
        ledger.sessions.all().forEach(session -> session.runs.forget(name));
        ledger.emit(new Effect.ResourceRemoved(name, who, why, unfinished.size()));
    }

    private List<BranchId> unfinished() {
        List<BranchId> branches = new ArrayList<>();
        for (Transactions.Transaction transaction : ledger.transactions.in(name)) {
            for (DecidedBranch branch : transaction.branches) {
                if (branch.resource().equals(name)) {
                    branches.add(branch.id(transaction.gtrid));
                }
            }
        }
        return branches;
    }

    /** Returns the open incidents about the resource, which are closed with it. */
    private List<IncidentInfo> incidents() {
        return ledger.incidents.all().stream()
                .filter(incident ->
                        incident.resource().equals(name) && !incident.branch().isEmpty())
                .toList();
    }
}
