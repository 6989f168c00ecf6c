package io.nemcon.admin.group;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.OperatorCommand;

/**
 * The removal of a database or queue that is gone for good.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param before the resource before that
 */
public record RemoveAction(boolean dryRun, String refusal, ResourceRow before) {

    /**
     * Fails if there is no such resource.
     *
     * @param settled whether a person has settled what is left there
     */
    public static RemoveAction run(
            GroupClient client, Operator operator, ResourceName resource, boolean settled, boolean dryRun)
            throws AskFailedException, InterruptedException {
        Command.FromOperator command = operator.asks(new OperatorCommand.RemoveResource(resource, settled));
        ResourceRow before = Lookups.resource(client, resource);
        String refusal = client.refusalOf(command, dryRun, "resource " + resource, "nemcon resource show " + resource);
        return new RemoveAction(dryRun, refusal, before);
    }

    public ActionJson.Removed json() {
        return new ActionJson.Removed(ActionJson.Acceptance.of(dryRun, refusal), ReportJson.Resource.of(before, null));
    }
}
