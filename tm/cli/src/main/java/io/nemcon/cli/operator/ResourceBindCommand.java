package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.OperatorCommand.BindResource;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon resource bind}. */
@Command(
        name = "bind",
        description = {
            "Chooses the database server that the group uses for a resource.",
            "This is needed only if two servers have accepted writes at the same time and the group has refused the"
                    + " wrong one. The present primary is refused from then on. Each process follows when its agent"
                    + " hears of the change, and checks the chosen server for lost commits."
        },
        exitCodeList = {
            "0:done; with --dry-run: would be done",
            "1:there is no such resource or server",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost; check with 'nemcon resource servers'"
        },
        footer = {"", "Example:", "  nemcon resource bind orders --server 4 --reason \"moved to db2\""})
public final class ResourceBindCommand extends GroupTask {

    static final class Choice {
        @Option(names = "--server", paramLabel = "NUMBER", description = "Its number in 'nemcon resource servers'.")
        long server = BindResource.ANY;

        @Option(
                names = "--any-server",
                description = "Admit every server, because several primaries share the database. Copies are then no"
                        + " longer refused. --server ends this.")
        boolean any;
    }

    public record Bound(String resource, long server, boolean anyServer, boolean dryRun, String refusal) {}

    @Parameters(paramLabel = "RESOURCE", description = "Name of the resource in 'nemcon resource list'.")
    private String resource = "";

    @ArgGroup(multiplicity = "1")
    private Choice choice = new Choice();

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        if (!choice.any && choice.server <= BindResource.ANY) {
            throw new AskFailedException(ExitCodes.USAGE, "--server must be 1 or more, not " + choice.server);
        }
        String refusal = client.refusalOf(
                person.operator().asks(new BindResource(new ResourceName(resource), choice.server)),
                dryRun,
                "resource " + resource,
                "nemcon resource servers " + resource);
        if (isJson()) {
            printJson(new Bound(resource, choice.server, choice.any, dryRun, refusal));
        }
        requireAccepted(refusal, dryRun);
        if (!isJson()) {
            Details details = new Details(out);
            details.line("resource", resource);
            details.line(dryRun ? "would use" : "uses", choice.any ? "every server" : "server " + choice.server);
        }
        return ExitCodes.DONE;
    }
}
