package io.nemcon.simulation.machine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Real threads for simulated ones, reused from one simulation to the next. They are daemons, and virtual threads if the
 * JVM allows it. Serves one simulation at a time, and is used only by that one's running thread.
 */
public final class Crew {

    private static final AtomicInteger MADE = new AtomicInteger();

    private final Deque<Hand> idle = new ArrayDeque<>();
    private final @Nullable Carrier carrier;

    public Crew() {
        this(Carrier.isPossible());
    }

    private Crew(boolean virtual) {
        this.carrier = virtual ? new Carrier() : null;
    }

    /** Returns a crew of platform threads, which every JVM has. */
    public static Crew ofPlatformThreads() {
        return new Crew(false);
    }

    Hand take() {
        Hand free = idle.poll();
        return free == null ? new Hand(this) : free;
    }

    void giveBack(Hand hand) {
        idle.push(hand);
    }

    Thread thread(Runnable body) {
        String name = "simulated-" + MADE.incrementAndGet();
        if (carrier != null) {
            return carrier.thread(body, name);
        }
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        return thread;
    }

    Baton baton(Thread thread) {
        return new Baton(thread, carrier == null);
    }

    /**
     * Called by the thread that runs the simulation: lets the others work until it is given its baton, or the time is
     * over.
     */
    boolean await(Baton main, long timeoutNanos) {
        if (carrier != null) {
            carrier.carry();
        }
        return main.await(timeoutNanos);
    }
}
