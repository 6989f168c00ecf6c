package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Lookups;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.OperatorCommand.ChooseOnLoss;
import io.nemcon.core.protocol.Query.RestoreQuery;
import java.io.IOException;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon resource on-loss}. */
@Command(
        name = "on-loss",
        description = {
            "Shows or chooses what happens if a database loses commits, as in a failover.",
            "With 'suspend', the default, applications can't use it until an operator resumes it. With 'continue' an"
                    + " incident is opened and work goes on, on data that may disagree with the other databases. Choose"
                    + " 'suspend' again before you restore several databases."
        },
        exitCodeList = {
            "0:done",
            "1:refused, or there is no such resource",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost; repeat the command"
        },
        footer = {"", "Example:", "  nemcon resource on-loss orders continue --reason \"availability comes first\""})
final class ResourceOnLossCommand extends LedgerTask {

    private static final String CONTINUE = "continue";
    private static final String SUSPEND = "suspend";

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "Name of the resource in 'nemcon resource list'.")
    private String resource = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "CHOICE", description = "suspend or continue.")
    private @Nullable String choice;

    @ArgGroup(exclusive = false)
    private @Nullable Person person;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        ResourceName name = new ResourceName(resource);
        if (choice != null) {
            requireAccepted(choose(client, name, choice), false);
        }
        Lookups.resource(client, name);
        boolean goesOn =
                client.query(new RestoreQuery.OnLoss(name), Answer.OnLoss.class).workGoesOn();
        if (isJson()) {
            out.println(JsonText.object(json -> {
                json.writeStringField("resource", resource);
                json.writeStringField("onLoss", goesOn ? CONTINUE : SUSPEND);
            }));
        } else {
            new Details(out)
                    .line("resource", resource)
                    .line(
                            "on loss",
                            goesOn
                                    ? CONTINUE + ": an incident is opened, and work goes on"
                                    : SUSPEND + ": applications can't use it until an operator resumes it");
        }
        return ExitCodes.DONE;
    }

    private String choose(GroupClient client, ResourceName name, String chosen)
            throws AskFailedException, InterruptedException {
        if (!chosen.equals(CONTINUE) && !chosen.equals(SUSPEND)) {
            throw new IllegalArgumentException(
                    "the choice must be suspend or continue, not '" + Text.clean(chosen) + "'");
        }
        if (person == null) {
            throw new IllegalArgumentException("a change needs --reason");
        }
        return client.refusalOf(
                person.operator().asks(new ChooseOnLoss(name, chosen.equals(CONTINUE))),
                false,
                "resource " + name,
                "nemcon resource on-loss " + name);
    }
}
