package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.OperatorCommand;
import java.io.IOException;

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

    public void fields(JsonGenerator json) throws IOException {
        JsonText.accepted(json, dryRun, refusal);
        json.writeFieldName("resource");
        JsonText.resource(json, before);
    }
}
