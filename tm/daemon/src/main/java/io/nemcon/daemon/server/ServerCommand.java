package io.nemcon.daemon.server;

import io.nemcon.core.text.Plurals;
import io.nemcon.daemon.http.HttpPorts;
import io.nemcon.daemon.http.TakenPort;
import io.nemcon.daemon.loglevel.LogLevelService;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.RestartNeededException;
import io.nemcon.protocols.discovery.DiscoveryPorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.ConfigKey;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.raft.GroupRestore;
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
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code nemcon server}: runs one coordinator node until it is told to stop. */
@Command(
        name = "server",
        mixinStandardHelpOptions = true,
        description = "Runs one coordinator node until SIGTERM.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:stopped by SIGTERM",
            "1:the node could not start, its Raft log failed, or it was stuck",
            "2:wrong usage or configuration",
            TakenPort.HELP
        })
public final class ServerCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    @Option(
            names = "--restart-exit-code",
            paramLabel = "CODE",
            description = "Exit with this code instead of 1 if the node was stuck or could not read its log, so that a"
                    + " supervisor can restart it in these cases only.")
    private int restartExitCode = FAILED;

    @Option(names = "--config", paramLabel = "FILE", description = "Properties file with the keys below.")
    private @Nullable Path config;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set one key, overriding the file and the environment. May be repeated.")
    private List<String> settings = List.of();

    @Option(names = "--check-config", description = "Check the configuration, print it, and start nothing.")
    private boolean checkOnly;

    @Option(
            names = "--restore-from",
            paramLabel = "COPY",
            description = "After the group lost its disks: create this node's data folder from a file that"
                    + " 'nemcon backup save' wrote, or from a copy of any node's data folder, and exit. Use the same copy"
                    + " on every node.")
    private @Nullable Path backup;

    @Spec
    private @Nullable CommandSpec spec;

    /** Adds the table of keys to the help. */
    @Spec
    void describeKeys(CommandSpec command) {
        command.usageMessage().footer(ConfigKey.known().footer());
    }

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        NodeConfig node;
        try {
            node = NodeConfig.read(config, System.getenv(), settings);
        } catch (ConfigException bad) {
            String.valueOf(bad.getMessage()).lines().forEach(fault -> err.println("nemcon server: " + fault));
            return USAGE;
        }
        if (checkOnly) {
            return check(node, err);
        }
        node.described().lines().forEach(line -> LOG.info("{}", line));
        return backup == null ? run(node, err) : restore(node, backup, err);
    }

    private int check(NodeConfig node, PrintWriter err) {
        try {
            TlsContexts.server(node.security());
            HttpPorts.check(node.http(), node.security());
            ServedNode.zooKeeperTls(node.zooKeeper());
            new DiscoveryPorts(node).close();
        } catch (WireException | IOException unusable) {
            err.println("nemcon server: " + unusable.getMessage());
            return USAGE;
        }
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.print(node.described());
        out.flush();
        return 0;
    }

    private int restore(NodeConfig node, Path copy, PrintWriter err) {
        try {
            GroupRestore.Restored restored = TmServer.restore(node, copy);
            PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
            out.println(node.folder() + " is restored: incarnation " + restored.incarnation() + ", "
                    + Plurals.count(restored.unfinished(), "decided transaction") + " to finish, "
                    + Plurals.count(restored.incidentsOpen(), "open incident")
                    + ". Restore the other nodes from the same copy, then start all of them.");
            out.flush();
            return 0;
        } catch (LogException cant) {
            err.println("nemcon server: " + cant.getMessage());
            return FAILED;
        }
    }

    private int run(NodeConfig node, PrintWriter err) throws InterruptedException {
        String version = Objects.requireNonNull(spec).root().version()[0];
        try (LogLevelService logLevels = new LogLevelService()) {
            serve(ServedNode.open(Host.real(), node, version, List.of(logLevels)));
            return 0;
        } catch (LogException | WireException | IOException | IllegalArgumentException cantStart) {
            err.println("nemcon server: " + cantStart.getMessage());
            return TakenPort.exitCodeOr(FAILED, cantStart);
        } catch (ExecutionException failed) {
            err.println("nemcon server: the node stopped itself: " + failed.getCause());
            return exitCodeAfter(failed);
        }
    }

    /** Returns the exit code of a node that has stopped itself because of this failure. */
    int exitCodeAfter(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof RestartNeededException) {
                return restartExitCode;
            }
        }
        return FAILED;
    }

    private static void serve(ServedNode server) throws LogException, ExecutionException, InterruptedException {
        try {
            HangUp.outlive();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stopOnSignal(server.node()), "nemcon-stop"));
            server.start();
            server.node().stopped().get();
        } finally {
            BoundedStop.run(server::close, BoundedStop.TIMEOUT);
        }
    }

    /**
     * Exits with 0, and not with the signal's code as the JVM would: the node stopped as it was told to. Exits with 1
     * if it does not stop in time.
     */
    private static void stopOnSignal(TmServer server) {
        if (!server.stopped().isDone()) {
            Runnable closing = () -> {
                server.close();
                System.out.flush();
                System.err.flush();
            };
            Runtime.getRuntime().halt(BoundedStop.run(closing, BoundedStop.TIMEOUT) ? 0 : FAILED);
        }
    }
}
