package io.nemcon.core.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.SessionCommand;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a restarted database server has lost commits that another database decided.
 *
 * <p>The group hears of such commits late, and not from their application at all if that was killed. Only the deciding
 * database knows of them then. So when a new run of a server is seen, the deciding databases of every session that last
 * worked in an earlier run owe a report of that session's commits, and applications wait for these reports before they
 * begin new work on the server.
 */
record ServerRestarts(Ledger ledger) {

    /** See {@link DeciderCommand.Admitted}. */
    void admitted(Session session, DeciderCommand.Admitted command) {
        ResourceName resource = command.resource();
        if (!session.runs.enter(resource, command.run())) {
            return;
        }
        Collection<Session> all = ledger.sessions.all();
        if (all.stream().anyMatch(other -> other.runs.isAfter(resource, command.run()))) {
            session.runs.forget(resource); // a late request, whose sender may work in the later run
            return;
        }
        for (Session other : all) {
            boolean wasBehind = other.runs.isBehind(resource);
            report(resource, other.runs.seen(resource, command.run(), command.number()));
            if (!wasBehind && other.runs.isBehind(resource)) {
                askDecidersOf(other, resource);
            }
        }
    }

    private void askDecidersOf(Session session, ResourceName restarted) {
        List<Resources.Resource> deciders = ledger.resources.named(session.deciders).stream()
                .filter(decider -> !decider.name.equals(restarted))
                .toList();
        deciders.forEach(decider -> decider.reportsOwed.add(session.id.index()));
        ledger.wantAgentsOf(deciders);
    }

    /** See {@link DeciderCommand.Unreported}. */
    void unreported(DeciderCommand.Unreported command) {
        committed(ledger.sessions.find(command.owner()), command.marks());
        Resources.Resource decider = ledger.resources.find(command.decider());
        if (decider != null) {
            decider.reportsOwed.remove(command.owner().index());
        }
    }

    /** Opens an incident for each resource that was started again without one of these branches of the session. */
    void committed(@Nullable Session owner, List<DecidedBranch> branches) {
        if (owner != null) {
            branches.forEach(branch -> report(branch.resource(), owner.runs.committed(branch)));
        }
    }

    private void report(ResourceName resource, ServerRuns.@Nullable Loss loss) {
        if (loss != null && ledger.incidents.setBack(resource) == null) {
            String evidence = "its server started again with transaction number " + loss.first()
                    + ", but a branch that was committed before had number " + loss.committed()
                    + ": the changes of its transactions from " + loss.first() + " on are missing. If another database"
                    + " was down or had no agent when this one came back, this one may have taken new work since";
            SessionCommand.OpenIncident report =
                    new SessionCommand.OpenIncident(IncidentKind.RESOURCE_SET_BACK, resource, "", evidence);
            if (new Losses(ledger).tryGoOn(report) == 0) {
                DeciderRunner.open(ledger, report);
            }
        }
    }

    /** Returns the sessions whose commits this database has to report. */
    Stream<Session> owedBy(ResourceName name) {
        Resources.Resource decider = ledger.resources.find(name);
        return decider == null ? Stream.empty() : owedBy(decider);
    }

    private Stream<Session> owedBy(Resources.Resource decider) {
        return decider.reportsOwed.stream()
                .map(index -> ledger.sessions.find(new SessionId(index)))
                .filter(Objects::nonNull);
    }

    /**
     * Returns the databases whose reports may show that this resource has lost commits. One without an agent is left
     * out, because its agent may be in the very process that waits, which registers its databases one after the other.
     */
    List<ResourceName> awaitedBy(ResourceName restarted) {
        return ledger.resources.all().stream()
                .filter(decider -> decider.active() != null && !decider.name.equals(restarted))
                .filter(decider -> owedBy(decider).anyMatch(session -> session.runs.isBehind(restarted)))
                .map(decider -> decider.name)
                .toList();
    }

    /** Drops the reports that are owed of sessions which the ledger has forgotten. */
    void sessionsForgotten() {
        for (Resources.Resource decider : ledger.resources.all()) {
            decider.reportsOwed.removeIf(index -> ledger.sessions.find(new SessionId(index)) == null);
        }
    }
}
