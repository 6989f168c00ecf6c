package io.nemcon.torture.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** One connection through a proxy: two sockets, and a thread for each direction. Thread-safe. */
final class Relay {

    private static final double DROPPED = 0.3;
    private static final double DOUBLED = 0.5;
    private static final long DELAY_NANOS_MAX = 120_000_000;

    private final ProxyLink link;
    private final Socket caller;
    private final Socket called;
    private final Runnable afterwards;
    private final AtomicBoolean oneWayEnded = new AtomicBoolean();
    private volatile boolean hole;

    /** @param afterwards called once both directions have ended */
    Relay(ProxyLink link, Socket caller, Socket called, Runnable afterwards) {
        this.link = link;
        this.caller = caller;
        this.called = called;
        this.afterwards = afterwards;
        link.add(this);
    }

    /** Whether data was dropped, so that the stream can't go on. */
    boolean hasHole() {
        return hole;
    }

    /** Passes on data in one direction until it ends. To be called on two threads, once for each direction. */
    void run(boolean toCaller, Pieces pieces, byte[] first) {
        try {
            OutputStream out = (toCaller ? caller : called).getOutputStream();
            if (first.length > 0) {
                pass(first, pieces, toCaller, out);
            }
            for (byte[] piece = pieces.next(); piece != null; piece = pieces.next()) {
                pass(piece, pieces, toCaller, out);
            }
        } catch (IOException e) {
            // One side is gone, or the fault has closed the connection; the other side learns that below.
        }
        link.awaitPassable(toCaller);
        close();
        if (oneWayEnded.getAndSet(true)) {
            link.remove(this);
            afterwards.run();
        }
    }

    private void pass(byte[] piece, Pieces pieces, boolean toCaller, OutputStream out) throws IOException {
        link.passing(toCaller);
        LinkState weather = link.weather();
        if (weather.swallows(toCaller)) {
            hole = true;
            if (link.weather() != weather) {
                close(); // the fault has just changed, and that change may have missed the hole
            }
            return;
        }
        if (hole || weather == LinkState.CUT) {
            close();
            return;
        }
        if (weather == LinkState.DELAY && !pieces.moreIsThere()) {
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(DELAY_NANOS_MAX));
        }
        if (weather == LinkState.DROP && pieces.mayBeLost() && chance(DROPPED)) {
            return;
        }
        out.write(piece);
        if (weather == LinkState.DUPLICATE && pieces.mayBeLost() && chance(DOUBLED)) {
            out.write(piece);
        }
    }

    private static boolean chance(double probability) {
        return ThreadLocalRandom.current().nextDouble() < probability;
    }

    /** Closes the connection on both sides. Idempotent. */
    void close() {
        FaultProxy.closeQuietly(caller);
        FaultProxy.closeQuietly(called);
    }
}
