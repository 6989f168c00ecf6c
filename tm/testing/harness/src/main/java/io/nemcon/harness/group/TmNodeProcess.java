package io.nemcon.harness.group;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A coordinator node, started as an operator would: {@code nemcon server --config FILE}. Thread-safe. */
public final class TmNodeProcess {

    /** Shorter than the defaults, which are meant for a network: here all nodes are on one machine. */
    private static final String ELECTION_TIMEOUT = "300ms";

    private static final String MAX_ELECTION_DELAY = "150ms";
    private static final String ZOOKEEPER_LISTEN = "zookeeper.listen";

    private final String name;
    private final WireEndpoint endpoint;
    private final @Nullable String zooKeeperEndpoint;
    private final Path config;
    private final GroupLaunch launch;
    private volatile ChildProcess process;

    private TmNodeProcess(
            String name, WireEndpoint endpoint, @Nullable String zooKeeperEndpoint, Path config, GroupLaunch launch)
            throws IOException {
        this.name = name;
        this.endpoint = endpoint;
        this.zooKeeperEndpoint = zooKeeperEndpoint;
        this.config = config;
        this.launch = launch;
        this.process = start(launch.main());
    }

    static TmNodeProcess start(int number, List<WireEndpoint> group, Path folder, GroupLaunch launch)
            throws IOException {
        String name = "tm-" + (number + 1);
        WireEndpoint endpoint = group.get(number);
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("group.name", "demo");
        settings.put("group.observers", WireEndpoints.join(group.subList(launch.voters(), group.size())));
        settings.put("raft.electionTimeout", ELECTION_TIMEOUT);
        settings.put("raft.maxElectionDelay", MAX_ELECTION_DELAY);
        if (launch.zooKeeperPorts()) {
            settings.put(ZOOKEEPER_LISTEN, FreePorts.address());
        }
        settings.putAll(launch.settings().apply(number));
        String[] lines = settings.entrySet().stream().map(Object::toString).toArray(String[]::new);
        Path config = NodeFile.write(folder, name, endpoint, group.subList(0, launch.voters()), lines);
        return new TmNodeProcess(name, endpoint, settings.get(ZOOKEEPER_LISTEN), config, launch);
    }

    private ChildProcess start(String main) throws IOException {
        ChildProcess started = ChildProcess.start(
                name,
                config.resolveSibling(name + ".log"),
                launch.jvm(),
                main,
                List.of("server", "--config", config.toString()));
        started.ignoreOutput();
        return started;
    }

    /** Starts it on its data if it does not run. */
    public void startAgain() throws IOException {
        startAgain(launch.main());
    }

    /** Like {@link #startAgain()}, with another main class for this one start, as after an upgrade. */
    public void startAgain(String main) throws IOException {
        if (!process.isAlive()) {
            process = start(main);
        }
    }

    /** Returns its name, for people. */
    public String name() {
        return name;
    }

    public WireEndpoint endpoint() {
        return endpoint;
    }

    /** Returns the address of its port for ZooKeeper's clients, which it has to have. */
    public String zooKeeperEndpoint() {
        return Objects.requireNonNull(zooKeeperEndpoint, "the node was started without a ZooKeeper port");
    }

    /** Returns its latest process. */
    public ChildProcess process() {
        return process;
    }
}
