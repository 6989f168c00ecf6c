package io.nemcon.daemon.agent;

import io.nemcon.daemon.http.HttpPorts;
import io.nemcon.daemon.http.TakenPort;
import io.nemcon.node.GroupException;
import io.nemcon.wire.WireException;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.config.HangUp;
import io.nemcon.wire.handshake.TlsContexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code nemcon agent}: runs a standalone agent until it is told to stop. */
@Command(
        name = "agent",
        mixinStandardHelpOptions = true,
        description = {
            "Runs a standalone agent, which finishes the transactions of crashed applications.",
            "",
            "Every application has such an agent inside. A standalone agent also works when no application runs, and"
                    + " then only its database user needs the privileges for recovery. Run two for each database:"
                    + " one is"
                    + " active, the other takes over when it fails. Stop it with SIGTERM."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:stopped by SIGTERM",
            "1:the group refused this agent",
            "2:wrong usage or configuration",
            TakenPort.HELP
        })
public final class AgentCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(AgentCommand.class);
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    @Option(names = "--config", paramLabel = "FILE", description = "Properties file with the keys below.")
    private @Nullable Path config;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set one key, overriding the file and the environment. May be repeated.")
    private List<String> settings = List.of();

    @Option(names = "--check-config", description = "Check the configuration, print it, and start nothing.")
    private boolean checkOnly;

    @Spec
    private @Nullable CommandSpec spec;

    private final CountDownLatch stopped = new CountDownLatch(1);

    /** Adds the keys and the fields of the health check to the help. */
    @Spec
    void describeKeys(CommandSpec command) {
        command.usageMessage().footer(AgentKey.known().footer() + "%n" + HealthText.HELP.replace("\n", "%n"));
    }

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        AgentConfig agent;
        try {
            agent = AgentConfig.read(config, System.getenv(), settings);
            checkAdapters(agent);
        } catch (ConfigException bad) {
            String.valueOf(bad.getMessage()).lines().forEach(fault -> err.println("nemcon agent: " + fault));
            return USAGE;
        }
        if (checkOnly) {
            return check(agent, err);
        }
        agent.described().lines().forEach(line -> LOG.info("{}", line));
        return run(agent, err);
    }

    private int check(AgentConfig agent, PrintWriter err) {
        try {
            TlsContexts.client(agent.security());
            HttpPorts.check(agent.http(), agent.security());
        } catch (WireException | IOException unusable) {
            err.println("nemcon agent: " + unusable.getMessage());
            return USAGE;
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(agent.described());
        out.flush();
        return 0;
    }

    private static void checkAdapters(AgentConfig agent) throws ConfigException {
        List<String> faults = agent.resources().stream()
                .flatMap(address -> Stream.of(StandingAgent.whyNoAdapter(address), AgentOutboxes.whyNoTarget(address)))
                .filter(why -> !why.isEmpty())
                .toList();
        if (!faults.isEmpty()) {
            throw new ConfigException(faults);
        }
    }

    private int run(AgentConfig config, PrintWriter err) throws InterruptedException {
        HangUp.outlive();
        String[] version = Objects.requireNonNull(spec).root().version();
        try (AgentPorts ports = new AgentPorts(config, version.length == 0 ? "nemcon" : version[0]);
                StandingAgent agent = new StandingAgent(config)) {
            ports.connected(agent);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stopOnSignal(agent), "nemcon-stop"));
            stopped.await();
            return 0;
        } catch (IOException noPort) {
            err.println("nemcon agent: " + noPort.getMessage());
            return TakenPort.exitCodeOr(USAGE, noPort);
        } catch (GroupException refused) {
            err.println("nemcon agent: " + refused.getMessage());
            return FAILED;
        }
    }

    /** Exits with 0, and not with the signal's code as the JVM would: the agent stopped as it was told to. */
    private static void stopOnSignal(StandingAgent agent) {
        agent.close();
        System.out.flush();
        System.err.flush();
        Runtime.getRuntime().halt(0);
    }
}
