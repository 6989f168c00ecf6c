package io.nemcon.demo;

import io.nemcon.cli.context.SecurityOptions;
import io.nemcon.client.DecidedBy;
import io.nemcon.demo.DemoOptions.Db;
import io.nemcon.demo.DemoOptions.Kill;
import io.nemcon.harness.FolderRun;
import io.nemcon.harness.ModeFlags;
import io.nemcon.harness.QuietLogs;
import io.nemcon.harness.Screen;
import io.nemcon.wire.WireEndpoint;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code nemcon demo}: shows what Nemcon does. It needs nothing but a checkout. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description = {
            "Moves money between two databases, kills the leader and an application, and counts the money.",
            "",
            "Starts two databases, coordinator nodes and applications, each as a process of its own. Uses only the"
                    + " loopback address, cleans up at the end, and takes about 15 s more than --seconds.",
            "",
            "With --nodes HOST:PORT,... or --context it tests your existing group. It then neither starts nor kills a"
                    + " node, and leaves only transaction outcomes behind, which the group purges later. Last resource"
                    + " commit is not used, so each transfer is an entry in the group's log."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:no money was lost or created, every transfer ended as reported to its application, no branch is left"
                    + " prepared",
            "1:one of these is not true, or a process did not start",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  nemcon demo",
            "  nemcon demo --seconds 60 --nodes 5 --threads 16",
            "  nemcon demo --kill none --json",
            "  nemcon demo --db h2 --mode undo",
            "  nemcon demo --kill leader --decided-by group",
            "  nemcon demo --nodes tm1:7650,tm2:7650,tm3:7650 --trust ca.pem --secret-file anna.secret"
        })
public final class DemoCommand implements Callable<Integer> {

    private static final int FAILED = 1;
    private static final int NODES = 3;
    private static final int THREADS = 8;
    private static final int THREADS_WITH_A_GROUP = 2;
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "20",
            description = "How long the applications work (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--db",
            defaultValue = "postgresql",
            description =
                    "Databases: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}). Outside of a checkout there is"
                            + " only h2, by default in undo mode. With h2, an application is killed only in undo mode."
                            + " For mysql set NEMCON_MYSQL to the folder of an installed server, and NEMCON_CLASSPATH"
                            + " to the jar of Connector/J.")
    private Db db = Db.postgresql;

    @Mixin
    private ModeFlags modes = new ModeFlags();

    @Option(
            names = "--nodes",
            paramLabel = "1|3|5|NODES",
            description =
                    "Number of coordinator nodes to start (default 3), or the nodes of your group, as host:port,host:port.")
    private @Nullable String nodes;

    @Mixin
    private SecurityOptions security = new SecurityOptions();

    @Option(
            names = "--kill",
            defaultValue = "both",
            description = "What is killed: ${COMPLETION-CANDIDATES} (default ${DEFAULT-VALUE}).")
    private Kill kill = Kill.both;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Threads of each application (default 8, with your group 2).")
    private @Nullable Integer threads;

    @Option(names = "--keep", description = "Keep the folder with logs and databases, and print its path.")
    private boolean keep;

    @Option(
            names = "--json",
            description =
                    "Write the result to standard output as one JSON object, and everything else to standard error.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        // On a Mac with ARM, this library warns of an emulation that its universal binaries do not need.
        QuietLogs.ofLostConnections("io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver");
        CommandLine command = Objects.requireNonNull(spec).commandLine();
        DemoOptions options = options(command);
        Screen screen = new Screen(
                json ? command.getErr() : command.getOut(), command.getErr(), Screen.standardErrorIsTerminal());
        DemoResult result = run(options, screen);
        if (result != null && json) {
            PrintWriter out = command.getOut();
            out.println(DemoJson.of(result));
            out.flush();
        }
        return result != null && result.ok() ? 0 : FAILED;
    }

    private DemoOptions options(CommandLine command) {
        try {
            boolean number = nodes != null && NUMBER.matcher(nodes).matches();
            if (number && security.namesContext()) {
                throw new IllegalArgumentException(
                        "--nodes " + nodes + " starts a group, and --context names one: use only one of them");
            }
            GivenGroup group = number ? null : givenGroup();
            return new DemoOptions(
                    seconds,
                    db,
                    modes.mode(),
                    modes.decidedBy(group == null ? DecidedBy.AUTO : DecidedBy.GROUP),
                    number ? Integer.parseInt(nodes) : NODES,
                    group,
                    kill,
                    threads != null ? threads : group == null ? THREADS : THREADS_WITH_A_GROUP,
                    keep);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command, String.valueOf(e.getMessage()), e);
        }
    }

    /**
     * Returns the group that options name; null if they name none. Neither a variable nor a context in use is enough:
     * {@code nemcon demo} alone never touches somebody's group.
     */
    private @Nullable GivenGroup givenGroup() {
        if (nodes == null && !security.namesContext()) {
            return null;
        }
        List<WireEndpoint> endpoints = security.nodes(nodes);
        return endpoints == null ? null : new GivenGroup(endpoints, security.security(), security.secretFile());
    }

    /** Returns null if there is no result; then the reason was printed. */
    private static @Nullable DemoResult run(DemoOptions options, Screen screen) throws InterruptedException {
        return new FolderRun("nemcon demo", screen, options.keep())
                .of(
                        (folder, teardown) -> {
                            DemoResult result = new Demo(options, folder, screen, teardown).run();
                            new Summary(result).lines().forEach(screen::say);
                            return result;
                        },
                        DemoResult::ok);
    }
}
