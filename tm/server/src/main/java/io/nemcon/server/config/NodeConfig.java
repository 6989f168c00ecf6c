package io.nemcon.server.config;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import io.nemcon.wire.server.Credentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The validated configuration of a node. Immutable.
 *
 * @param listen the address and port it listens on
 * @param address the address by which other nodes reach it
 * @param joins whether it is added to a running group, and was not a member when the group was formed
 * @param http the HTTP port of {@code nemcon server}
 * @param zooKeeper the port of {@code nemcon server} for ZooKeeper's clients
 * @param discovery the ports of {@code nemcon server} for Eureka's and Consul's clients
 * @param connectionsMax limit of connections of clients, operators and other nodes
 * @param founding when nodes with empty data folders found their group
 * @param described every key with its value, secrets masked
 */
public record NodeConfig(
        String name,
        WireEndpoint listen,
        WireEndpoint address,
        String group,
        List<WireEndpoint> voters,
        List<WireEndpoint> observers,
        boolean joins,
        Path folder,
        WireSecurity security,
        Duration electionTimeout,
        Duration maxElectionDelay,
        Duration rpcTimeout,
        Duration disconnectGrace,
        Duration retention,
        HttpConfig http,
        ZooKeeperConfig zooKeeper,
        DiscoveryConfig discovery,
        int connectionsMax,
        FoundingConfig founding,
        String described) {

    private static final WireEndpoint HTTP_DEFAULT = new WireEndpoint("127.0.0.1", 7660);

    /**
     * Reads the configuration. A setting counts more than a variable of the environment, and that more than the file.
     *
     * @param file a properties file; null for none
     * @param environment variables such as {@code NEMCON_NODE_LISTEN}; usually {@link System#getenv()}
     * @param settings {@code key=value} each
     * @throws ConfigException if anything is wrong; its message has every fault at once
     */
    public static NodeConfig read(@Nullable Path file, Map<String, String> environment, List<String> settings)
            throws ConfigException {
        return new Reader(new ConfigValues(ConfigKey.known(), file, environment, settings)).read();
    }

    /** @param doubtful receives a sentence for each value that may not be what was meant, in place of the log */
    public static NodeConfig read(
            @Nullable Path file, Map<String, String> environment, List<String> settings, Consumer<String> doubtful)
            throws ConfigException {
        return new Reader(new ConfigValues(ConfigKey.known(), file, environment, settings, doubtful)).read();
    }

    private static final class Reader {

        /** The file in a data folder that says which node the folder belongs to. */
        private static final String IDENTITY = "identity";

        /** Other nodes and operators need connections too. */
        private static final int CONNECTIONS_LEAST = 64;

        private static final int CONNECTIONS_MOST = 1_000_000;

        private static final WireEndpoint NOWHERE = new WireEndpoint("127.0.0.1", 1);

        private final ConfigValues values;
        private final ConfigReader read;

        Reader(ConfigValues values) {
            this.values = values;
            this.read = new ConfigReader(values);
        }

        NodeConfig read() throws ConfigException {
            WireEndpoint listen = read.endpoint(ConfigKey.NODE_LISTEN, NOWHERE);
            WireEndpoint address = read.endpoint(ConfigKey.NODE_ADDRESS, Addresses.called(listen));
            List<WireEndpoint> voters = read.endpoints(ConfigKey.GROUP_NODES);
            List<WireEndpoint> observers = read.endpoints(ConfigKey.GROUP_OBSERVERS);
            boolean joins = read.flag(ConfigKey.GROUP_JOIN);
            boolean forTrial = voters.isEmpty() && observers.isEmpty() && Addresses.isLoopback(address);
            if (joins) {
                checkJoining(address, voters, observers);
            } else {
                voters = voters.isEmpty() ? List.of(address) : voters;
                checkMembers(address, voters, observers);
                address = address.spelledAsIn(voters).spelledAsIn(observers);
            }
            Path folder = folder();
            checkAddresses(address, voters, observers, folder);
            WireSecurity security = security();
            List<WireEndpoint> nodes = Stream.of(List.of(listen, address), voters, observers)
                    .flatMap(List::stream)
                    .toList();
            NodeConfig config = new NodeConfig(
                    read.text(ConfigKey.NODE_NAME, address.toString()),
                    listen,
                    address,
                    read.text(ConfigKey.GROUP_NAME, ""),
                    voters,
                    observers,
                    joins,
                    folder,
                    security,
                    read.duration(ConfigKey.RAFT_ELECTION_TIMEOUT),
                    read.duration(ConfigKey.RAFT_MAX_ELECTION_DELAY),
                    read.duration(ConfigKey.RAFT_RPC_TIMEOUT),
                    read.duration(ConfigKey.SESSION_DISCONNECT_GRACE),
                    read.duration(ConfigKey.OUTCOMES_RETENTION),
                    HttpKeys.read(values, read, HTTP_DEFAULT, security, nodes),
                    ZooKeeperConfig.read(values, read, security),
                    DiscoveryConfig.read(values, read, security),
                    read.number(ConfigKey.NODE_CONNECTIONS_MAX, CONNECTIONS_LEAST, CONNECTIONS_MOST),
                    FoundingConfig.read(values, read, forTrial),
                    values.describe());
            checkPorts(config);
            values.check();
            return config;
        }

        /** Refuses a port for another protocol that the node also uses for something else. */
        private void checkPorts(NodeConfig config) {
            Map<ConfigKey, WireEndpoint> taken = new LinkedHashMap<>(Map.of(ConfigKey.NODE_LISTEN, config.listen()));
            taken.compute(ConfigKey.HTTP_LISTEN, (key, none) -> config.http().listen());
            taken.compute(ConfigKey.HTTP_PROBES, (key, none) -> config.http().probes());
            takePort(taken, ConfigKey.ZOOKEEPER_LISTEN, config.zooKeeper().listen());
            takePort(taken, ConfigKey.EUREKA_LISTEN, config.discovery().eureka().listen());
            takePort(taken, ConfigKey.CONSUL_LISTEN, config.discovery().consul().listen());
        }

        private void takePort(Map<ConfigKey, WireEndpoint> taken, ConfigKey key, @Nullable WireEndpoint listen) {
            if (listen == null) {
                return;
            }
            taken.forEach((otherKey, other) -> {
                if (PortKeys.overlap(listen, other)) {
                    values.fault(key, otherKey.key() + " has the same port: choose another one");
                }
            });
            taken.put(key, listen);
        }

        /**
         * Refuses addresses that a node can't have. Only warns if this node has a data folder already: its log
         * identifies it by that address.
         */
        private void checkAddresses(
                WireEndpoint address, List<WireEndpoint> voters, List<WireEndpoint> observers, Path folder) {
            String why = Addresses.refusalOf(address);
            if (!why.isEmpty() && Files.exists(folder.resolve(IDENTITY))) {
                values.doubt(ConfigKey.NODE_ADDRESS, why);
            } else if (!why.isEmpty()) {
                values.fault("node.address " + address + " " + why);
            }
            Stream.concat(voters.stream(), observers.stream())
                    .filter(one ->
                            !one.equals(address) && !Addresses.refusalOf(one).isEmpty())
                    .forEach(one ->
                            values.fault("group.nodes and group.observers: " + one + " " + Addresses.refusalOf(one)));
        }

        /**
         * Checks the configuration of a node that joins a running group. The node must not be in the lists itself, or
         * it would take itself for a member before the others do.
         */
        private void checkJoining(WireEndpoint address, List<WireEndpoint> voters, List<WireEndpoint> observers) {
            if (voters.isEmpty()) {
                values.fault(
                        ConfigKey.GROUP_NODES,
                        "a node with group.join=true needs the address of at least one node of the group");
            }
            if (voters.contains(address) || observers.contains(address)) {
                values.fault(
                        ConfigKey.GROUP_JOIN,
                        "this node, " + address
                                + ", is in group.nodes or group.observers, so it belongs to the group already; remove"
                                + " it there, or set group.join=false");
            }
        }

        private void checkMembers(WireEndpoint address, List<WireEndpoint> voters, List<WireEndpoint> observers) {
            if (!voters.contains(address) && !observers.contains(address)) {
                values.fault(
                        ConfigKey.GROUP_NODES,
                        "this node, " + address + ", is neither in group.nodes nor in group.observers; set "
                                + "node.address if others reach it by another name, or group.join=true if it is to be "
                                + "added to a running group");
            }
            Set<WireEndpoint> members = new HashSet<>();
            for (WireEndpoint member :
                    Stream.concat(voters.stream(), observers.stream()).toList()) {
                if (!members.add(member)) {
                    values.fault("group.nodes and group.observers list " + member
                            + " twice; host names are compared without case");
                }
            }
            if (voters.size() % 2 == 0) {
                values.fault(
                        ConfigKey.GROUP_NODES,
                        voters.size() + " voters tolerate no more failures than " + (voters.size() - 1)
                                + "; use an odd number of voters, and make the others observers");
            }
        }

        private Path folder() {
            if (values.get(ConfigKey.DATA_FOLDER).isEmpty()) {
                values.fault("data.folder is not set: a node needs a folder of its own for its log");
            }
            Path folder = read.folder(ConfigKey.DATA_FOLDER);
            return folder == null ? Path.of("") : folder;
        }

        /**
         * Only a node with named credentials follows its secret file. Any other would lock out all clients if the file
         * were replaced in advance of a restart.
         */
        private WireSecurity security() {
            WireSecurity fixed = fixedSecurity();
            Path credentials = read.file(ConfigKey.SECURITY_CREDENTIALS_FILE);
            if (credentials == null || !Files.isReadable(credentials)) {
                return fixed;
            }
            WireSecurity security = fixed.withFiles(read.secretFile(ConfigKey.SECURITY_SECRET_FILE), credentials);
            try {
                Credentials.readForNode(security);
            } catch (ConfigException unusable) {
                String.valueOf(unusable.getMessage()).lines().forEach(values::fault);
            }
            return security;
        }

        private WireSecurity fixedSecurity() {
            return read.security(
                    read.file(ConfigKey.SECURITY_CERTIFICATE),
                    read.file(ConfigKey.SECURITY_PRIVATE_KEY),
                    read.file(ConfigKey.SECURITY_TRUST),
                    read.flag(ConfigKey.SECURITY_CLIENT_CERTIFICATE),
                    read.secret(ConfigKey.SECURITY_SECRET, ConfigKey.SECURITY_SECRET_FILE));
        }
    }
}
