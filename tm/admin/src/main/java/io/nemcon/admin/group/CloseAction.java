package io.nemcon.admin.group;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The closing of an incident that a person has settled.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param incident as it is after that; null if there is none
 */
public record CloseAction(
        boolean dryRun, String refusal, @Nullable IncidentInfo incident) {

    public static CloseAction run(GroupClient client, Operator operator, long incident, boolean dryRun)
            throws AskFailedException, InterruptedException {
        String refusal = client.refusalOf(
                operator.asks(new OperatorCommand.CloseIncident(incident)),
                dryRun,
                "incident " + incident,
                "nemcon incident show " + incident);
        List<IncidentInfo> found = GroupClient.askAfter(
                dryRun || !refusal.isEmpty() ? "" : "incident " + incident + " is closed",
                () -> client.query(new Query.Incident(incident), Answer.Incidents.class)
                        .incidents());
        return new CloseAction(dryRun, refusal, found.isEmpty() ? null : found.get(0));
    }

    public ActionJson.Closed json() {
        return new ActionJson.Closed(
                ActionJson.Acceptance.of(dryRun, refusal),
                incident == null ? null : TransactionJson.Incident.of(incident));
    }
}
