package io.nemcon.protocols;

import static org.awaitility.Awaitility.await;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.node.log.Role;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.registry.InstanceDetails;
import io.nemcon.server.tree.service.LeaderCalls;
import io.nemcon.server.tree.service.LeaderConnector;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.client.WireClientConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** A group of nodes in this process, with the product's timeouts. A subclass adds the ports and clients of a protocol. */
public abstract class InProcessGroup<M extends InProcessGroup.Node> implements AutoCloseable {

    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** One node, which can be stopped and started again on the same folder and ports. */
    public abstract static class Node {

        private final InProcessGroup<?> group;
        private final int nodePort = freePort();
        private TmServer node;

        protected Node(InProcessGroup<?> group) {
            this.group = group;
        }

        protected abstract List<String> portSettings();

        protected abstract TmServer create(NodeConfig config) throws Exception;

        protected abstract void openPorts(NodeConfig config) throws Exception;

        protected abstract void closePorts();

        public int nodePort() {
            return nodePort;
        }

        public String nodeAddress() {
            return "127.0.0.1:" + nodePort;
        }

        public Path folder() {
            return group.folder.resolve("node-" + nodePort);
        }

        /** Returns the running server, or null while this node is stopped. */
        public TmServer node() {
            return node;
        }

        public NodeConfig config() throws Exception {
            List<String> all = new ArrayList<>(List.of(
                    "node.listen=" + nodeAddress(),
                    "group.nodes=" + group.nodeAddresses(0, group.voters),
                    "group.observers=" + group.nodeAddresses(group.voters, group.members.size()),
                    "data.folder=" + folder(),
                    "http.listen=off"));
            if (group.members.size() == 1) {
                all.add("group.foundingTimeout=0s");
            }
            all.addAll(portSettings());
            all.addAll(group.settings);
            return NodeConfig.read(null, Map.of(), all);
        }

        public void start() throws Exception {
            NodeConfig config = config();
            node = create(config);
            node.start();
            openPorts(config);
        }

        public void stop() {
            if (node != null) {
                closePorts();
                node.close();
                node = null;
            }
        }
    }

    private final Path folder;
    private final int voters;
    private final List<String> settings;
    private final List<M> members = new ArrayList<>();

    protected InProcessGroup(Path folder, int voters, String... settings) {
        this.folder = folder;
        this.voters = voters;
        this.settings = new ArrayList<>(List.of(settings));
    }

    public static int freePort() {
        try {
            return FreePorts.find(1).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static ConditionFactory soon() {
        return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10));
    }

    /** Adds a voter, or an observer if all voters have been added. */
    protected void add(M member) {
        members.add(member);
    }

    /** Adds a setting for the nodes that start from now on. */
    public void set(String setting) {
        settings.add(setting);
    }

    protected void startAll() throws Exception {
        for (M member : members) {
            member.start();
        }
    }

    public List<M> members() {
        return List.copyOf(members);
    }

    public M member(int number) {
        return members.get(number);
    }

    public List<M> running() {
        return members.stream().filter(member -> member.node() != null).toList();
    }

    /** Waits until a node has this role, and returns it. */
    public M with(Role role) {
        return soon().until(
                        () -> running().stream()
                                .filter(member -> member.node().state().role() == role)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Looks an instance up as an operator does; empty if it does not exist. */
    public List<InstanceDetails> detailsOf(InstanceKey key) throws Exception {
        return InstanceDetails.decode(
                askLeader(LedgerProtocol.INSTANCE_DETAILS, InstanceDetails.encodeKeys(List.of(key))));
    }

    /** Removes an instance as an operator does. */
    public Result remove(InstanceDetails instance) throws Exception {
        Command command = new Command.FromOperator(
                "anna", "a test", new OperatorCommand.RemoveInstance(instance.key(), instance.registeredMs()));
        return ResultCodec.decode(askLeader(LedgerProtocol.REMOVE_INSTANCE, CommandCodec.encode(command)));
    }

    private byte[] askLeader(int method, byte[] request) throws Exception {
        M leader = with(Role.LEADER);
        WireClientConfig client =
                new WireClientConfig("test", "", leader.config().security(), WireLimits.defaults());
        LeaderCalls calls = new LeaderCalls(LeaderConnector.overSockets(client), leader::nodeAddress);
        try {
            // A call fails at once while its connection is being opened.
            byte[] reply = soon().ignoreExceptions()
                    .until(
                            () -> calls.call(LedgerProtocol.SERVICE, method, request, TIMEOUT)
                                    .get(),
                            Objects::nonNull);
            return Reply.fromBytes(reply).body();
        } finally {
            calls.close();
        }
    }

    public String nodeAddresses() {
        return nodeAddresses(0, members.size());
    }

    private String nodeAddresses(int from, int to) {
        return members.subList(from, to).stream().map(Node::nodeAddress).collect(Collectors.joining(","));
    }

    @Override
    public void close() throws Exception {
        members.forEach(Node::stop);
    }
}
