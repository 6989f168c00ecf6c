package io.nemcon.cli.operator;

import io.nemcon.admin.InstanceRemoval;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.InstanceKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon service remove}. */
@Command(
        name = "remove",
        description = {
            "Removes an instance of a service, whichever protocol has registered it.",
            "A client that is still running may register it again."
        },
        exitCodeList = {
            "0:removed; with --dry-run: would be removed",
            "1:refused, or there is no such instance",
            "2:wrong usage",
            "3:no leader answered",
            "4:the leader's answer was lost, so it may have been removed; check with 'nemcon service show'"
        })
final class ServiceRemoveCommand extends GroupTask {

    @Parameters(index = "0", paramLabel = "SERVICE", description = "Name of the service.")
    private String service = "";

    @Parameters(index = "1", paramLabel = "ID", description = "Id of the instance, as 'nemcon service show' lists it.")
    private String id = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description =
                    "When it has registered, as 'nemcon service show --output json' prints it. Required, except with --dry-run.")
    private Instant since = Instant.EPOCH;

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        InstanceKey key = new InstanceKey(new ServiceName(service), id);
        InstanceRemoval removal = InstanceRemoval.run(client, person.operator(), key, since.toEpochMilli(), dryRun);
        if (isJson()) {
            printJson(removal.json());
        }
        requireAccepted(removal.refusal(), dryRun);
        if (!isJson()) {
            new Details(out).line("instance", key + (dryRun ? " would be" : " is") + " removed");
        }
        return ExitCodes.DONE;
    }
}
