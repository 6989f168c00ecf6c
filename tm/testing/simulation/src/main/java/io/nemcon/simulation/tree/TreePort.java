package io.nemcon.simulation.tree;

import io.nemcon.node.host.Host;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.service.TreeListener;
import io.nemcon.server.tree.service.TreeService;
import io.nemcon.simulation.check.TreeRules;
import io.nemcon.simulation.machine.Machine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The ZooKeeper port of one incarnation of a node. It also shows each change of the node's tree to the rules. */
public final class TreePort implements TreeListener {

    private final Machine machine;
    private final Host host;
    private final TreeService tree;
    private final TreeRules rules;
    private final Map<Long, PortConnection> connections = new LinkedHashMap<>();
    private boolean renewing;
    private boolean failing;

    public TreePort(Machine machine, Host host, TreeService tree, TreeRules rules) {
        this.machine = machine;
        this.host = host;
        this.tree = tree;
        this.rules = rules;
    }

    public long zxid() {
        return tree.tree().zxid();
    }

    /** Makes the tree's thread throw in the middle of the next entry that it applies. */
    public void failAtNextChange() {
        failing = true;
    }

    /** Whether {@link #failAtNextChange} was called. */
    public boolean isFailing() {
        return failing;
    }

    Machine machine() {
        return machine;
    }

    /** Whether a client's attempt to connect is refused at once. */
    boolean refuses() {
        return !machine.isAlive() || tree.hasFailed();
    }

    /** @param onClose tells the client that the port has closed the connection */
    void accept(long connection, Runnable onClose) {
        tree.execute(() -> connections.put(connection, new PortConnection(tree, host.nanoTime(), () -> {
            connections.remove(connection);
            onClose.run();
        })));
    }

    void receive(long connection, Request request) {
        tree.execute(() -> {
            PortConnection open = connections.get(connection);
            if (open != null) {
                open.receive(request, host.nanoTime());
            }
        });
    }

    void hungUp(long connection) {
        tree.execute(() -> lost(connection, "the client has closed it"));
    }

    @Override
    public void applied(@Nullable TreeCommand command, Outcome outcome) {
        rules.applied(machine.name(), command, outcome, tree.tree());
        if (failing) {
            machine.trace(() -> "has a tree that fails");
            throw new IllegalStateException("a simulated bug in the tree");
        }
        if (outcome.code() == Code.OK && command instanceof TreeCommand.AttachSession attach) {
            connectionsOf(attach.session()).forEach(PortConnection::close);
        } else if (outcome.code() == Code.OK && command instanceof TreeCommand.ExpireSession expire) {
            connectionsOf(expire.session()).forEach(PortConnection::close);
        }
        if (command instanceof TreeCommand.FromClient fromClient) {
            PortConnection sender = connections.get(fromClient.connection());
            if (sender != null) {
                sender.applied(outcome);
            }
        }
    }

    private List<PortConnection> connectionsOf(long session) {
        return connections.values().stream()
                .filter(one -> one.session == session)
                .toList();
    }

    @Override
    public void replaced() {
        List.copyOf(connections.values()).forEach(PortConnection::close);
    }

    @Override
    public boolean isConnected(long connection) {
        return connections.containsKey(connection);
    }

    @Override
    public void lost(long connection, String why) {
        PortConnection lost = connections.get(connection);
        if (lost != null) {
            machine.trace(() -> "closes connection " + connection + " of the tree: " + why);
            lost.close();
        }
    }

    @Override
    public void tick(long nowNanos) {
        for (PortConnection connection : List.copyOf(connections.values())) {
            if (nowNanos - connection.renewedNanos > TreeClient.TIMEOUT_NS) {
                connection.close();
            }
        }
        List<PortConnection> due = connections.values().stream()
                .filter(one -> one.session != 0 && one.heardNanos > one.renewedNanos)
                .filter(one -> nowNanos - one.renewedNanos > TreeClient.TIMEOUT_NS / 6)
                .toList();
        if (!renewing && !due.isEmpty()) {
            renew(due, nowNanos);
        }
    }

    private void renew(List<PortConnection> due, long sentNanos) {
        long sentNs = machine.scheduler().nowNs();
        renewing = true;
        tree.renew(due.stream().map(one -> one.session).toList())
                .whenComplete((expiring, failure) -> tree.execute(() -> {
                    renewing = false;
                    for (PortConnection connection : expiring == null ? List.<PortConnection>of() : due) {
                        if (expiring.contains(connection.session)) {
                            connection.close();
                        } else {
                            connection.renewedNanos = sentNanos;
                            rules.renewed(connection.session, sentNs, TreeClient.TIMEOUT_NS);
                        }
                    }
                }));
    }

    @Override
    public void flush() {
        // every answer is sent at once
    }

    @Override
    public void stopped() {
        if (machine.isAlive() && !failing) {
            rules.failed(machine.name());
        }
        machine.after(0, this::replaced);
    }
}
