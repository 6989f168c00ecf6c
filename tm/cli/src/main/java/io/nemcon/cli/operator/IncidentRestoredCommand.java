package io.nemcon.cli.operator;

import io.nemcon.admin.RestoreDeclaration;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon incident restored}: says what was restored, and so what becomes of the held branches. */
@Command(
        name = "restored",
        description = {
            "Says whether one database or several were restored, and leaves the database suspended.",
            "A restore can bring back prepared branches of committed transactions. Agents hold them, because the"
                    + " other databases may have lost their parts. Use this command to replay a redo log"
                    + " before work goes on, and otherwise 'nemcon incident resume'."
        },
        exitCodeList = {
            "0:recorded; with --dry-run: would be recorded",
            "1:refused, or there is no such incident; with --dry-run: would be refused",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been recorded; repeat the command"
        })
final class IncidentRestoredCommand extends LedgerTask {

    @Parameters(paramLabel = "INCIDENT", description = "Number of the RESOURCE_SET_BACK incident.")
    private long incident;

    @ArgGroup(multiplicity = "1")
    private ScopeOptions scope = new ScopeOptions();

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        RestoreDeclaration declaration =
                RestoreDeclaration.run(client, person.operator(), incident, scope.chosen(), dryRun);
        requireAccepted(declaration.refusal(), dryRun);
        if (isJson()) {
            printJson(declaration.json());
        } else {
            new Details(out)
                    .line("incident", String.valueOf(incident))
                    .line(dryRun ? "would be" : "is", "recorded; " + consequence(declaration.scope()))
                    .line("then", "nemcon incident close " + incident + " --reason \"...\"" + target());
        }
        return ExitCodes.DONE;
    }

    private static String consequence(RestoreScope scope) {
        return switch (scope) {
            case ONLY_THIS_DATABASE -> "agents commit the held branches";
            case SEVERAL_DATABASES -> "decide each held branch of 'nemcon incident list' with 'nemcon tx resolve'";
        };
    }
}
