package io.nemcon.cli.operator;

import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.RegistryAnswer.ServiceInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon service list}. */
@Command(
        name = "list",
        description = "Lists services by name, with their numbers of instances.",
        exitCodeList = {
            "0:done",
            "2:wrong usage",
            "3:no leader answered",
            "5:with --check: a service has no instance that is UP, or has a suspect one (missed" + " heartbeats)"
        })
final class ServiceListCommand extends GroupTask {

    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "Only services whose names begin with this text.")
    private String prefix = "";

    @Mixin
    private Paging paging = new Paging();

    @Option(
            names = "--check",
            description = "For monitoring: exit with 5 if a service has no instance that is UP, or has a suspect one"
                    + " (missed heartbeats).")
    private boolean check;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Page<ServiceInfo> page = Listings.services(client, prefix, paging.after(), paging.limit());
        List<ServiceInfo> rows = page.rows();
        print(page, table(rows), out);
        return check ? verdict(new HealthCheck(client).ofServices(prefix)) : ExitCodes.DONE;
    }

    private static Table table(List<ServiceInfo> rows) {
        Table table = new Table("INSTANCES", "UP", "SUSPECT", "SERVICE");
        rows.forEach(row -> table.row(
                String.valueOf(row.instances()),
                String.valueOf(row.up()),
                String.valueOf(row.suspect()),
                row.service().value()));
        return table;
    }
}
