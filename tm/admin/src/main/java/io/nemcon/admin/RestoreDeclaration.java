package io.nemcon.admin;

import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Operator;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;

/**
 * An operator's statement of what was restored, which decides what becomes of a restored database's held branches.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 */
public record RestoreDeclaration(long incident, RestoreScope scope, boolean dryRun, String refusal) {

    public static RestoreDeclaration run(
            GroupClient client, Operator operator, long incident, RestoreScope scope, boolean dryRun)
            throws AskFailedException, InterruptedException {
        String refusal = client.refusalOf(
                operator.asks(new OperatorCommand.DeclareRestore(incident, scope)),
                dryRun,
                "incident " + incident,
                "nemcon audit");
        return new RestoreDeclaration(incident, scope, dryRun, refusal);
    }

    public ActionJson.RestoreDeclared json() {
        return new ActionJson.RestoreDeclared(ActionJson.Acceptance.of(dryRun, refusal), incident, scope);
    }
}
