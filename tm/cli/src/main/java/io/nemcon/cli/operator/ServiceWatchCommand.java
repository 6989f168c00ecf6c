package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.ServiceJson;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Topics;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.watch.WatchNews;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon service watch}. */
@Command(
        name = "watch",
        description = {
            "Prints the instances of services, then a line for each change, until Ctrl-C.",
            "If its node fails, it continues at another one without missing a change; if changes may have been"
                    + " missed, it prints all instances again."
        },
        exitCodeList = {"0:the time given with --for has elapsed", "2:wrong usage", "3:no node answered"})
final class ServiceWatchCommand extends GroupTask {

    private static final long EVER_SECONDS = TimeUnit.DAYS.toSeconds(36_500);

    @Parameters(paramLabel = "SERVICE", arity = "0..1", description = "Name of the service (default: all services).")
    private String service = "";

    @Option(names = "--prefix", description = "Watch all services whose names begin with SERVICE.")
    private boolean prefix;

    @Option(names = "--for", paramLabel = "SECONDS", description = "Exit after this time (default: run until Ctrl-C).")
    private long seconds = EVER_SECONDS;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Topics topics =
                prefix || service.isEmpty() ? Topics.services(service) : Topics.service(new ServiceName(service));
        Duration length = Duration.ofSeconds(Math.min(seconds, EVER_SECONDS));
        new GroupWatch().read(client.group(), topics, length, client.timeout(), event -> {
            if (isJson()) {
                printAsJson(event, out);
            } else {
                print(event, out);
            }
            out.flush();
        });
        return ExitCodes.DONE;
    }

    private static void printAsJson(WatchNews event, PrintWriter out) throws IOException {
        long index = event.point().index();
        if (event.fresh()) {
            List<RegisteredInstance> state = event.changes().stream()
                    .filter(Change.InstanceChanged.class::isInstance)
                    .map(change -> ((Change.InstanceChanged) change).instance())
                    .toList();
            out.println(JsonText.object(json -> {
                json.writeNumberField("index", index);
                json.writeStringField("event", "state");
                JsonText.list(
                        json,
                        "instances",
                        state.stream().map(ServiceJson.Instance::of).toList(),
                        JsonText::write);
            }));
            return;
        }
        for (Change change : event.changes()) {
            out.println(JsonText.object(json -> {
                json.writeNumberField("index", index);
                ServiceJson.changeFields(json, change);
            }));
        }
    }

    private static void print(WatchNews event, PrintWriter out) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        if (event.fresh()) {
            out.println(now + "  " + Plurals.count(event.changes().size(), "instance", "instances"));
        }
        for (Change change : event.changes()) {
            String line = Text.clean(now + "  " + message(change));
            out.println(Screen.isTerminal() ? Text.cut(line, Table.WIDTH) : line);
        }
    }

    private static String message(Change change) {
        if (change instanceof Change.InstanceChanged changed) {
            RegisteredInstance instance = changed.instance();
            return instance.key() + "  " + ServiceShowCommand.health(instance) + "  at "
                    + instance.instance().address();
        } else if (change instanceof Change.InstanceRemoved removed) {
            return removed.instance() + "  removed: " + removed.reason();
        }
        return change.topic() + "  " + change.key();
    }
}
