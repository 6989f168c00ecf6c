package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.InstanceFilter;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.admin.group.ServiceJson;
import io.nemcon.admin.group.ServiceView;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Command.UpdateForeign;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.RegisteredInstance;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon service show}. */
@Command(
        name = "show",
        description = "Shows the instances of a service, by id; with --output json also tags and metadata.",
        exitCodeList = {"0:done", "1:the service has no instance", "2:wrong usage", "3:no leader answered"})
final class ServiceShowCommand extends GroupTask {

    private static final int ADDRESS_WIDTH = 40;

    @Parameters(paramLabel = "SERVICE", description = "Name of the service.")
    private String service = "";

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description = "Only instances whose id or address contains this text.")
    private String search = "";

    @Option(
            names = "--health",
            paramLabel = "HEALTH",
            description = "Only those that are up, suspect, draining, down or unknown.")
    private String health = "";

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only those in this zone.")
    private String zone = "";

    @Mixin
    private Paging paging = new Paging();

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        ServiceView found = Listings.instances(
                client,
                new ServiceName(service),
                new InstanceFilter(search, health, zone),
                paging.after(),
                paging.limit());
        Page<RegisteredInstance> page = found.instances();
        if (isJson()) {
            printJson(found.json());
        } else {
            table(found).print(out);
            page.rows().forEach(row -> printRemarks(found.describe(row), out));
        }
        sayMore(page);
        return ExitCodes.DONE;
    }

    private static void printRemarks(ServiceJson.Instance instance, PrintWriter out) {
        if (instance.checkOutput() != null) {
            instance.checkOutput().lines().forEach(line -> out.println(ForeignText.shown(instance.id() + ": " + line)));
        }
        if (instance.omitted() != null) {
            out.println(ForeignText.shown(instance.id() + ": other protocols do not get " + instance.omitted()));
        }
    }

    private static Table table(ServiceView service) {
        long nowMs = System.currentTimeMillis();
        Table table = new Table(
                        "HEALTH",
                        "WEIGHT",
                        "ZONE",
                        "LIVENESS",
                        "SESSION",
                        "SINCE",
                        "PROTOCOL",
                        "CREDENTIAL",
                        "ADDRESS",
                        "ID")
                .limit("ADDRESS", ADDRESS_WIDTH);
        for (RegisteredInstance row : service.instances().rows()) {
            ServiceJson.Instance described = service.describe(row);
            Instance instance = row.instance();
            table.row(
                    health(row),
                    String.valueOf(instance.weight()),
                    instance.zone().isEmpty() ? "-" : instance.zone(),
                    Text.lower(instance.life()),
                    session(row),
                    Text.age(row.registeredMs(), nowMs),
                    described.protocol(),
                    Objects.requireNonNullElse(described.credential(), "-"),
                    instance.address(),
                    row.key().id());
        }
        return table;
    }

    /** Returns the session of the instance, or the protocol through which it was registered without one. */
    private static String session(RegisteredInstance row) {
        UpdateForeign.Source source = UpdateForeign.Source.of(row.session());
        return source == null ? row.session().toString() : Text.lower(source);
    }

    static String health(RegisteredInstance row) {
        return row.instance().health() + (row.suspect() ? ", suspect" : "");
    }
}
