package io.nemcon.wire.client;

import io.nemcon.core.retry.Backoff;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireRequest;
import io.nemcon.wire.WireStatus;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A lasting connection to one node: when its channel is lost, it opens another one.
 *
 * <pre>
 * CONNECTING -> UP       the handshake succeeded
 * CONNECTING -> DOWN     it failed or was refused; tried again after a pause
 * UP         -> DOWN     the connection ended; tried again after a pause
 * DOWN       -> CONNECTING
 * any        -> CLOSED
 * </pre>
 *
 * <p>All transitions are on the line's one event loop. Any thread reads {@link #state}.
 */
final class Line implements WireConnection, ClientCalls.Owner {

    private static final Logger LOG = LoggerFactory.getLogger(Line.class);

    private static final String CLOSED_MESSAGE = "closed by this client";

    private enum Phase {
        CONNECTING,
        DOWN,
        UP,
        CLOSED
    }

    /** @param session not null exactly if the phase is UP */
    private record State(Phase phase, @Nullable ClientCalls session, boolean refused, String lastFailure) {}

    private final WireEndpoint endpoint;
    private final EventLoop loop;
    private final Dialer dialer;
    private final Consumer<Line> whenClosed;
    private final Backoff backoff;
    private final Listeners listeners;
    private final long steadyNanos;

    private volatile boolean closing;
    private volatile State state = new State(Phase.CONNECTING, null, false, "");
    private @Nullable Channel channel;
    private int attempts;
    private long upSinceNanos;
    private boolean wasUp;
    private boolean fallback;

    Line(WireEndpoint endpoint, EventLoop loop, Dialer dialer, WireLimits limits, Consumer<Line> whenClosed) {
        this.endpoint = endpoint;
        this.loop = loop;
        this.dialer = dialer;
        this.whenClosed = whenClosed;
        this.backoff = new Backoff(
                () -> ThreadLocalRandom.current().nextLong(),
                limits.reconnectMin().toMillis(),
                limits.reconnectMax().toMillis());
        this.listeners = new Listeners(endpoint);
        this.steadyNanos = limits.reconnectMax().toNanos();
    }

    void start() {
        loop.execute(this::attempt);
    }

    private void attempt() {
        if (!isClosed()) {
            state = new State(Phase.CONNECTING, null, state.refused(), state.lastFailure());
            dialer.dial(this, loop, endpoint, attempts++);
        }
    }

    /** Notes the channel of the current attempt, which may still fail to connect. */
    void dialled(Channel dialled) {
        channel = dialled;
    }

    void established(ClientCalls session) {
        if (isClosed()) {
            session.end(CLOSED_MESSAGE, true);
            return;
        }
        upSinceNanos = System.nanoTime();
        boolean afterFailure = !state.lastFailure().isEmpty();
        wasUp = true;
        state = new State(Phase.UP, session, false, state.lastFailure());
        String name = session.peerName();
        String peer = name.equals(endpoint.toString()) ? name : name + " at " + endpoint;
        if (afterFailure) {
            LOG.info("connected to {}", peer);
        } else {
            LOG.debug("connected to {}", peer);
        }
        listeners.state(true, "");
    }

    /** Ends an attempt that failed for a reason that may pass. */
    void failed(String why) {
        if (state.phase() == Phase.CONNECTING) {
            down(why, false, backoff.nextMillis());
        }
    }

    /** Ends an attempt whose new secret was refused. The next attempt uses the previous secret. */
    void fallBack(String why) {
        fallback = true;
        failed(why);
    }

    /** Whether this attempt has to use the previous secret. */
    boolean takeFallback() {
        boolean taken = fallback;
        fallback = false;
        return taken;
    }

    /**
     * Ends an attempt because the node refused this client, or this client the node. It is tried again after the
     * longest pause: somebody may fix it.
     */
    void refused(String why) {
        if (state.phase() == Phase.CONNECTING) {
            down(why, true, backoff.longestMillis());
        }
    }

    @Override
    public void ended(ClientCalls session, String why) {
        if (state.session() != session) {
            return;
        }
        if (System.nanoTime() - upSinceNanos > steadyNanos) {
            backoff.reset();
        }
        down(why, false, backoff.nextMillis());
    }

    private void down(String why, boolean refused, long pauseMs) {
        State before = state;
        boolean lost = before.phase() == Phase.UP;
        boolean news = lost || !before.lastFailure().equals(why);
        state = new State(Phase.DOWN, null, refused, why);
        channel = null;
        loop.schedule(this::attempt, pauseMs, TimeUnit.MILLISECONDS);
        if (news) {
            // failed attempts after a loss get no warning of their own: the loss was logged, and the return will be
            boolean worthALine = lost || refused || !wasUp;
            LOG.atLevel(worthALine ? Level.WARN : Level.DEBUG)
                    .log("no connection to {}: {}; trying again", endpoint, why);
            listeners.state(false, why);
        }
    }

    @Override
    public void pushed(int service, int method, byte[] payload) {
        listeners.pushed(service, method, payload);
    }

    @Override
    public CompletableFuture<byte[]> call(int service, int method, byte[] payload, Duration deadline) {
        State now = state;
        ClientCalls session = now.session();
        if (session != null && !closing) {
            return session.call(service, method, payload, deadline);
        }
        WireStatus status = now.refused() ? WireStatus.REFUSED : WireStatus.UNAVAILABLE;
        return CompletableFuture.failedFuture(new WireException(
                status, WireRequest.nameOf(service, method) + " at " + endpoint + ": " + whyDown(now)));
    }

    @Override
    public void sendOneWay(int service, int method, byte[] payload, Duration deadline) {
        ClientCalls session = state.session();
        if (session != null && !closing) {
            session.sendOneWay(service, method, payload, deadline);
        }
    }

    private String whyDown(State now) {
        if (closing) {
            return CLOSED_MESSAGE;
        }
        return now.lastFailure().isEmpty() ? "still connecting" : now.lastFailure();
    }

    @Override
    public WireEndpoint endpoint() {
        return endpoint;
    }

    @Override
    public boolean isUp() {
        return state.session() != null && !closing;
    }

    @Override
    public boolean isRefused() {
        return state.refused();
    }

    @Override
    public String lastFailure() {
        return state.lastFailure();
    }

    @Override
    public String peerName() {
        ClientCalls session = state.session();
        return session == null ? "" : session.peerName();
    }

    @Override
    public String peerGroup() {
        ClientCalls session = state.session();
        return session == null ? "" : session.peerGroup();
    }

    @Override
    public boolean awaitUp(Duration timeout) throws InterruptedException {
        CountDownLatch up = new CountDownLatch(1);
        StateListener listener = (isUp, why) -> {
            if (isUp) {
                up.countDown();
            }
        };
        onState(listener);
        try {
            return up.await(timeout.toNanos(), TimeUnit.NANOSECONDS) && isUp();
        } finally {
            listeners.remove(listener);
        }
    }

    @Override
    public void onPush(PushListener listener) {
        listeners.add(listener);
    }

    @Override
    public void onState(StateListener listener) {
        onLoop(() -> {
            listeners.add(listener);
            listeners.tell(listener, isUp(), isUp() ? "" : whyDown(state));
        });
    }

    boolean isClosed() {
        return closing;
    }

    @Override
    public void close() {
        if (!closing) {
            closing = true;
            onLoop(this::becomeClosed);
        }
    }

    private void becomeClosed() {
        State before = state;
        if (before.phase() == Phase.CLOSED) {
            return;
        }
        state = new State(Phase.CLOSED, null, false, before.lastFailure());
        ClientCalls session = before.session();
        if (session != null) {
            session.end(CLOSED_MESSAGE, true);
        } else if (channel != null) {
            channel.close();
        }
        whenClosed.accept(this);
        listeners.state(false, CLOSED_MESSAGE);
    }

    /** Runs the action on the line's event loop. Does nothing if the client is closed, and its loops with it. */
    void onLoop(Runnable action) {
        if (loop.inEventLoop()) {
            action.run();
            return;
        }
        try {
            loop.execute(action);
        } catch (RejectedExecutionException e) {
            LOG.debug("the event loop of {} has stopped", endpoint);
        }
    }

    @Override
    public String toString() {
        return endpoint + " " + state.phase();
    }
}
