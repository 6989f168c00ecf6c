package io.nemcon.core.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand.ChooseOnLoss;
import io.nemcon.core.protocol.SessionCommand.OpenIncident;
import java.util.List;

/**
 * Accepts a database that has lost commits: when an operator closes its incident, or at each report if an operator has
 * chosen that in advance. The incident of such a report stays open and suspends nothing. Each process that finds the loss
 * reports it. A report that follows a new step of a commit counter may be about another loss, and so gets an incident of its
 * own. The model is {@code restore.pml}.
 */
record Losses(Ledger ledger) {

    String refusalOf(ChooseOnLoss choice) {
        return ledger.resources.find(choice.resource()) == null
                ? "there is no resource " + choice.resource() + ": start an application or an agent that uses it first"
                : "";
    }

    void choose(ChooseOnLoss choice) {
        Resources.Resource resource = ledger.resources.find(choice.resource());
        if (resource != null) {
            resource.workGoesOnAfterLoss = choice.workGoesOn();
        }
    }

    boolean isChosenToGoOn(ResourceName name) {
        Resources.Resource resource = ledger.resources.find(name);
        return resource != null && resource.workGoesOnAfterLoss;
    }

    /**
     * Records a report of any kind and accepts its loss, if work is to go on. A suspension that has begun is left to the
     * operator.
     *
     * @return the incident; 0 if the report has to be handled as usual
     */
    long tryGoOn(OpenIncident report) {
        Resources.Resource resource = ledger.resources.find(report.resource());
        if (report.kind() != IncidentKind.RESOURCE_SET_BACK
                || resource == null
                || !resource.workGoesOnAfterLoss
                || ledger.incidents.setBack(resource.name) != null
                || ledger.incidents.size() >= Limits.INCIDENTS_OPEN_MAX) {
            return 0;
        }
        long incident = resource.counters.hasSteps() ? 0 : newestAcceptedIn(resource.name);
        if (incident == 0) {
            String evidence = IncidentInfo.WORK_GOES_ON + report.evidence();
            incident = RequestRunner.open(ledger, OpenIncident.of(report.kind(), resource.name, "", evidence));
        } else {
            ledger.incidents.seenAgain(incident, ledger.timeMs);
        }
        acceptAsItIs(resource.name);
        resource.review = new RestoreReview(0, 0, ledger.index, 0);
        ledger.wantAgentsOf(List.of(resource));
        return incident;
    }

    private long newestAcceptedIn(ResourceName name) {
        return ledger.incidents.all().stream()
                .filter(open -> open.kind() == IncidentKind.RESOURCE_SET_BACK
                        && open.resource().equals(name))
                .mapToLong(IncidentInfo::incident)
                .max()
                .orElse(0);
    }

    /** Forgets what the database had reached, so that its transaction numbers and counters count anew. */
    void acceptAsItIs(ResourceName name) {
        Resources.Resource resource = ledger.resources.find(name);
        if (resource != null) {
            resource.mark = 0;
            resource.reached = Resources.NOWHERE;
            resource.counters.forgetSteps();
        }
        OutcomePruning.scanAgain(ledger);
        for (Session session : ledger.sessions.all()) {
            if (session.alive()) {
                session.runs.forgetNumbers(name);
            } else {
                session.runs.forget(name);
            }
        }
    }
}
