package io.nemcon.torture.proxy;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** All connections from one caller to one process, with the network fault that they have at the moment. Thread-safe. */
public final class ProxyLink {

    private final Set<Relay> open = ConcurrentHashMap.newKeySet();
    private final Object changes = new Object();
    private volatile LinkState weather = LinkState.CLEAR;

    private volatile Passing passing = toCaller -> {};

    /** Called before a piece of data is passed on. */
    public interface Passing {
        void piece(boolean toCaller);
    }

    ProxyLink() {}

    /** Calls this before each piece of data that is passed on from now on, on the thread that passes it. */
    public void onPiece(Passing next) {
        passing = next;
    }

    void passing(boolean toCaller) {
        passing.piece(toCaller);
    }

    LinkState weather() {
        return weather;
    }

    /** Changes the fault. A connection that has lost data is reset, since its stream has a hole. */
    public void become(LinkState next) {
        synchronized (changes) {
            weather = next;
            changes.notifyAll();
        }
        for (Relay relay : open) {
            if (next == LinkState.CUT || relay.hasHole()) {
                relay.close();
            }
        }
    }

    void add(Relay relay) {
        open.add(relay);
    }

    void remove(Relay relay) {
        open.remove(relay);
    }

    /** Waits while nothing may arrive in this direction. */
    void awaitPassable(boolean toCaller) {
        boolean interrupted = false;
        synchronized (changes) {
            while (weather.swallows(toCaller)) {
                try {
                    changes.wait();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    void closeAll() {
        become(LinkState.CUT);
    }
}
