package io.nemcon.wire.client;

import io.nemcon.core.text.Plurals;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;

/** Opens connections to nodes. They share its event loops. Thread-safe. */
public final class WireClient implements AutoCloseable {

    static {
        // Netty would leave a listener with Flight Recorder, which keeps a stopped web application in memory. The build
        // renames this property with Netty's classes, so it does not reach a Netty of the application.
        System.setProperty("io.netty.jfr.enabled", "false");
    }

    private final WireClientConfig config;
    private final Dialer dialer;
    private final SharedLoops loops;
    private final Set<Line> lines = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** @throws WireException if a PEM file is not usable; the message names it */
    public WireClient(WireClientConfig config) throws WireException {
        this(config, SharedLoops::join);
    }

    private WireClient(WireClientConfig config, IntFunction<SharedLoops> loopsOf) {
        this.config = config;
        this.dialer = new Dialer(config);
        this.loops = loopsOf.apply(config.limits().ioThreads());
    }

    /**
     * Creates a client that does not share its event loops with the other clients in this process. Use it if a callback
     * may block, because on a shared loop that would hold up all the others.
     *
     * @throws WireException if a PEM file is not usable; the message names it
     */
    public static WireClient withOwnEventLoops(WireClientConfig config) throws WireException {
        return new WireClient(config, SharedLoops::exclusive);
    }

    /** Opens a connection, which is established in the background. */
    public WireConnection connect(WireEndpoint endpoint) {
        return connect(endpoint, (service, method, payload) -> {}, (up, why) -> {});
    }

    /**
     * Opens a connection, which is established in the background. The listeners miss nothing.
     *
     * @throws WireException BUSY if {@code connectionsMax} are open
     */
    public WireConnection connect(WireEndpoint endpoint, PushListener pushes, StateListener states) {
        if (closed.get()) {
            throw new WireException(WireStatus.UNAVAILABLE, "client " + config.name() + " is closed");
        }
        if (lines.size() >= config.limits().connectionsMax()) {
            throw new WireException(
                    WireStatus.BUSY,
                    "client " + config.name() + ": limit connectionsMax of "
                            + Plurals.count(config.limits().connectionsMax(), "connection") + " reached");
        }
        Line line = new Line(endpoint, loops.group().next(), dialer, config.limits(), lines::remove);
        lines.add(line);
        line.onPush(pushes);
        line.onState(states);
        line.start();
        return line;
    }

    /**
     * Closes every connection. Listeners are told nothing after that. Waits for it, unless called on an event loop.
     * Idempotent.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        lines.forEach(Line::close);
        dialer.close();
        loops.leave();
    }
}
