package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Lookups;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Role;
import io.nemcon.core.protocol.DeciderQuery;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon resource servers}. */
@Command(
        name = "servers",
        description = {
            "Lists the database servers that processes have found under a resource's name.",
            "The group uses the primary. A refused server has accepted writes at the same time, as a copy does."
        },
        exitCodeList = {"0:done", "1:there is no such resource", "2:wrong usage", "3:no leader answered"},
        footer = {"", "Example:", "  nemcon resource servers orders"})
public final class ResourceServersCommand extends GroupTask {

    public record Server(long number, String role, String server, String foundBy, String found) {}

    public record Listing(String resource, boolean anyServer, List<Server> servers) {}

    @Parameters(paramLabel = "RESOURCE", description = "Name of the resource in 'nemcon resource list'.")
    private String resource = "";

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        ResourceName name =
                Lookups.resourceView(client, new ResourceName(resource)).row().resource();
        PrimaryAnswer.Servers known = client.query(new DeciderQuery.Servers(name, null), PrimaryAnswer.Servers.class);
        boolean anyServer = !known.bindable() && known.version() > 0;
        if (isJson()) {
            printJson(new Listing(
                    resource,
                    anyServer,
                    known.servers().stream()
                            .map(server -> new Server(
                                    server.number(),
                                    label(server.role()),
                                    server.id(),
                                    server.foundBy(),
                                    Instant.ofEpochMilli(server.foundMs()).toString()))
                            .toList()));
            return ExitCodes.DONE;
        }
        Details details = new Details(out);
        details.line("resource", resource);
        if (anyServer) {
            details.line("admits", "every server; the list is from before that was set");
        } else if (known.servers().isEmpty()) {
            details.line("servers", "none is known");
        }
        long nowMs = System.currentTimeMillis();
        known.servers()
                .forEach(server -> details.line(
                        label(server.role()),
                        "number " + server.number() + ": " + server.id() + ", found by " + server.foundBy() + " "
                                + Text.age(server.foundMs(), nowMs) + " ago"));
        return ExitCodes.DONE;
    }

    private static String label(Role role) {
        return Text.lower(role == Role.CONTESTED ? Role.CANDIDATE : role);
    }
}
