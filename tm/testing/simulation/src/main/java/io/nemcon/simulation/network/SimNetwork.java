package io.nemcon.simulation.network;

import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.Scheduler;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireService;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The simulated network: the processes that listen, and the connections between processes. */
public final class SimNetwork {

    /** A process that accepts connections. */
    record Listening(Machine machine, List<WireService> services) {}

    private final Scheduler scheduler;
    private final Weather weather;
    private final Wiretap tap;
    private final Map<WireEndpoint, Listening> listeners = new HashMap<>();
    private final Set<Circuit> circuits = new LinkedHashSet<>();

    public SimNetwork(Scheduler scheduler, Weather weather, Wiretap tap) {
        this.scheduler = scheduler;
        this.weather = weather;
        this.tap = tap;
    }

    /** Returns the address on which the process of this name listens, in each of its incarnations. */
    public static WireEndpoint endpointOf(String process) {
        return new WireEndpoint(process, 7650);
    }

    public void listen(Machine machine, WireService... services) {
        listeners.put(endpointOf(machine.name()), new Listening(machine, List.of(services)));
    }

    /** Connects a client to a node, for the incarnation of the client's process. */
    public WireConnection connect(Machine client, WireEndpoint to, PushListener pushes, StateListener states) {
        SimConnection connection = new SimConnection(this, client, to, pushes, states);
        connection.start();
        return connection;
    }

    /**
     * Carries a single message between two applications. It may be late; it is lost if the path is blocked, or by bad
     * weather.
     */
    public void carry(Machine from, Machine to, Runnable delivery) {
        from.step();
        if (weather.isOpen(from.name(), to.name()) && !weather.loses()) {
            to.after(weather.delayNs(), delivery);
        }
    }

    /** Opens one direction of a connection that has no protocol of its own. */
    public OrderedStream stream(Machine from, Machine to) {
        return new OrderedStream(weather, from, to);
    }

    /** Breaks every connection between the two. Both sides notice it. */
    public void cut(String one, String other) {
        for (Circuit circuit : List.copyOf(circuits)) {
            if (circuit.isBetween(one, other)) {
                circuit.reset("the connection was reset");
            }
        }
    }

    @Nullable
    Listening listeningAt(WireEndpoint endpoint) {
        return listeners.get(endpoint);
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Weather weather() {
        return weather;
    }

    Wiretap tap() {
        return tap;
    }

    void add(Circuit circuit) {
        circuits.add(circuit);
    }

    void remove(Circuit circuit) {
        circuits.remove(circuit);
    }
}
