package io.nemcon.server.access;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of {@link ApplicationRules} for last resource commit. The ledger believes a report that a database has
 * committed a transaction, so such a report about another credential's transaction is accepted only from an
 * application that may use one of the databases that could have decided it. That application can write to the decision
 * table there anyway.
 */
record LastResourceRules(Permissions may, LedgerFacts facts) {

    /** Returns the command to log, or throws a {@link PermissionDeniedException}. */
    SessionCommand check(DeciderCommand command) {
        return switch (command) {
            case DeciderCommand.DecidesIn decides -> requireResources(decides.resources(), command);
            case DeciderCommand.DecidesNoMore _ -> command; // it changes only the sender's own session
            case DeciderCommand.Admitted admitted -> requireResource(admitted.resource(), command);
            case DeciderCommand.ServerFound found -> requireResource(found.resource(), command);
            case DeciderCommand.Counted counted -> requireResource(counted.resource(), command);
            case DeciderCommand.Reached reached -> requireResource(reached.resource(), command);
            case DeciderCommand.Moved moved -> requireResource(moved.resource(), command);
            case DeciderCommand.KeepsLocks keeps -> requireResources(keeps.resources(), command);
            case DeciderCommand.LookedThrough looked -> requireResource(looked.resource(), command);
            case DeciderCommand.UsedDatabases used -> usedDatabases(used);
            case DeciderCommand.Unreported unreported -> unreported(unreported);
            case DeciderCommand.Settle settle -> settle(settle);
            case DeciderCommand.Settled settled -> settled(settled);
            case DeciderCommand.Committed committed -> committed(committed);
        };
    }

    private SessionCommand requireResource(ResourceName resource, SessionCommand command) {
        may.requireResource(resource);
        return command;
    }

    private SessionCommand requireResources(List<ResourceName> resources, SessionCommand command) {
        resources.forEach(may::requireResource);
        return command;
    }

    private SessionCommand usedDatabases(DeciderCommand.UsedDatabases command) {
        command.resources().forEach(may::requireResource);
        List<Gtrid> gtrids = command.gtrids().stream()
                .filter(gtrid -> may.owns(gtrid) || mayReport(gtrid))
                .toList();
        return new DeciderCommand.UsedDatabases(gtrids, command.resources());
    }

    private SessionCommand unreported(DeciderCommand.Unreported command) {
        may.requireResource(command.decider());
        return !may.owns(command.owner()) && sharesLastResourceWith(command.owner())
                ? command
                : new DeciderCommand.Unreported(command.decider(), command.owner(), may.allowed(command.marks()));
    }

    /**
     * A wrong tag would abort a transaction that its last resource has committed. Without the tag every last resource
     * of the session is asked, which is always safe.
     */
    private SessionCommand settle(DeciderCommand.Settle command) {
        may.requireResource(command.resource());
        List<DeciderTag> tags = new ArrayList<>();
        for (int i = 0; i < command.gtrids().size(); i++) {
            Gtrid gtrid = command.gtrids().get(i);
            boolean believed = may.owns(gtrid) || mayReport(gtrid) || may.isListedForOwner(gtrid, command.resource());
            tags.add(believed ? command.deciderOf(i) : DeciderTag.UNKNOWN);
        }
        return new DeciderCommand.Settle(command.resource(), command.gtrids(), tags);
    }

    private SessionCommand settled(DeciderCommand.Settled command) {
        may.requireResource(command.decider());
        List<Gtrid> committed = command.committed().stream()
                .filter(gtrid -> may.owns(gtrid) || isNews(gtrid))
                .toList();
        return new DeciderCommand.Settled(command.decider(), committed, command.not());
    }

    /** Another application's transaction may have branches, and so marks, in resources that the sender may not use. */
    private SessionCommand committed(DeciderCommand.Committed command) {
        List<DeciderCommand.CommittedThere> transactions = new ArrayList<>();
        boolean forOthers = false;
        for (DeciderCommand.CommittedThere one : command.transactions()) {
            if (may.owns(one.gtrid())) {
                transactions.add(new DeciderCommand.CommittedThere(one.gtrid(), may.allowed(one.left())));
            } else if (isNews(one.gtrid())) {
                transactions.add(one);
                forOthers = true;
            }
        }
        return new DeciderCommand.Committed(transactions, forOthers ? command.marks() : may.allowed(command.marks()));
    }

    /**
     * Checks the report that another credential's transaction is committed. Returns false if it can be left out because
     * it would change nothing. Otherwise it must be denied and not left out, because its sender deletes the decision
     * from its database once the report is acknowledged.
     */
    private boolean isNews(Gtrid gtrid) {
        if (mayReport(gtrid)) {
            return true;
        }
        Outcome outcome = facts.ledger().outcome(gtrid);
        if (outcome == Outcome.COMMITTED || facts.credentialOf(gtrid) == null) {
            return false;
        }
        if (outcome == Outcome.FORGOTTEN) {
            // After a restore the backup may lack the session's last resources. A living session's outcome was pruned.
            return !facts.ledger().isAlive(gtrid.session());
        }
        throw may.notItsOwn(gtrid);
    }

    private boolean mayReport(Gtrid gtrid) {
        return sharesLastResourceWith(gtrid.session())
                || facts.ownership().resourcesAskedAbout(gtrid).stream().anyMatch(may::useResource);
    }

    private boolean sharesLastResourceWith(SessionId session) {
        return facts.ownership().lastResourcesOf(session).stream().anyMatch(may::useResource);
    }
}
