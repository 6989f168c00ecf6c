package io.nemcon.harness.group;

import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.credentials.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Launch options for the nodes of a group.
 *
 * @param main name of a class that takes {@code server --config FILE}
 * @param settings more settings of each node; nodes are numbered from 0
 * @param zooKeeperPorts whether each node gets a free port for ZooKeeper's clients
 */
public record GroupLaunch(
        int voters,
        int observers,
        JvmLaunch jvm,
        String main,
        IntFunction<Map<String, String>> settings,
        boolean zooKeeperPorts) {

    /**
     * A name and not a class: the command line depends on the demo, and packages depend on each other in one direction
     * only.
     */
    public static final String COMMAND_LINE = "io.nemcon.cli.MainCommand";

    /** Returns the launch of small JVMs. */
    public static GroupLaunch of(int voters) {
        return new GroupLaunch(voters, 0, JvmLaunch.SMALL, COMMAND_LINE, node -> Map.of(), false);
    }

    public GroupLaunch withObservers(int count) {
        return new GroupLaunch(voters, count, jvm, main, settings, zooKeeperPorts);
    }

    public GroupLaunch with(JvmLaunch other) {
        return new GroupLaunch(voters, observers, other, main, settings, zooKeeperPorts);
    }

    public GroupLaunch withMain(Class<?> other) {
        return withMain(other.getName());
    }

    public GroupLaunch withMain(String other) {
        return new GroupLaunch(voters, observers, jvm, other, settings, zooKeeperPorts);
    }

    public GroupLaunch withSettings(IntFunction<Map<String, String>> ofNode) {
        return new GroupLaunch(voters, observers, jvm, main, ofNode, zooKeeperPorts);
    }

    public GroupLaunch withZooKeeperPorts() {
        return new GroupLaunch(voters, observers, jvm, main, settings, true);
    }

    /** Returns the settings for asking the nodes: the secret file of the first one, if it has one. */
    WireSecurity security() throws IOException {
        String name = settings.apply(0).get("security.secretFile");
        if (name == null) {
            return WireSecurity.none();
        }
        Path file = Path.of(name);
        return new WireSecurity(null, null, null, false, SecretFile.read(file), file, null);
    }

    int nodes() {
        return voters + observers;
    }
}
