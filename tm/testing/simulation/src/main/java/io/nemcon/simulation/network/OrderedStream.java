package io.nemcon.simulation.network;

import io.nemcon.simulation.machine.Machine;
import java.util.ArrayDeque;
import java.util.Queue;

/** One direction of a TCP connection. Messages arrive once and in order. After one is lost, no further one arrives. */
public final class OrderedStream {

    private final Weather weather;
    private final Machine from;
    private final Machine to;
    private final Queue<Runnable> underWay = new ArrayDeque<>();
    private boolean broken;

    OrderedStream(Weather weather, Machine from, Machine to) {
        this.weather = weather;
        this.from = from;
        this.to = to;
    }

    /** @param delivery runs at the receiver */
    public void send(Runnable delivery) {
        from.step();
        broken = broken || !weather.isOpen(from.name(), to.name()) || weather.loses();
        if (!broken) {
            underWay.add(delivery);
            to.after(weather.delayNs(), () -> underWay.remove().run());
        }
    }
}
