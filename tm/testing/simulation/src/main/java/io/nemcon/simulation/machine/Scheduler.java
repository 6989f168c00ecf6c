package io.nemcon.simulation.machine;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time. Events run one after another, in the order of their time and, within one time, of their creation. Time
 * passes only between events. Events of a dead machine are dropped, those of a paused one wait.
 *
 * <p>An event may give a simulated thread its turn. That thread runs until it waits or ends, and then drives the events
 * itself, up to the next turn. So only one real thread at a time touches anything in the simulation, no locks are
 * needed, and a thread whose own turn comes next need not sleep at all.
 */
public final class Scheduler {

    /**
     * Real time without a step after which the simulation is stuck: one of its threads waits for something outside of
     * it.
     */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final EventQueue events = new EventQueue();
    private final Crew crew;
    private final Trace trace;
    private final Baton main;
    private long nowNs;
    private long untilNs;
    private long orders;
    private @Nullable Runnable afterEach;

    /** The simulated thread to which an event has given a turn. */
    private @Nullable SimThread next;

    /** The simulated thread that runs; null while events do. */
    private @Nullable SimThread current;

    private volatile long count;
    private volatile @Nullable Thread driver;
    private volatile @Nullable Throwable failure;

    /** To be called by the thread that runs the simulation. */
    public Scheduler(Crew crew, Trace trace) {
        this.crew = crew;
        this.trace = trace;
        this.main = crew.baton(Thread.currentThread());
    }

    /** Returns the nanoseconds since the simulation began. */
    public long nowNs() {
        return nowNs;
    }

    /** Returns how many events were run. */
    public long count() {
        return count;
    }

    public void trace(String who, Supplier<String> what) {
        trace.add(nowNs, who, what);
    }

    /** Sets a check that runs after every event. */
    public void afterEach(Runnable check) {
        afterEach = check;
    }

    /** Schedules an event of the world itself, which belongs to no process. */
    public void after(long delayNs, Runnable action) {
        add(delayNs, null, action);
    }

    Event add(long delayNs, @Nullable Machine owner, Runnable action) {
        return addAt(nowNs + Math.max(0, delayNs), owner, action);
    }

    private Event addAt(long atNs, @Nullable Machine owner, Runnable action) {
        Event event = new Event(events, atNs, orders++, owner, action);
        events.add(event);
        return event;
    }

    // ---- who runs

    /** Returns the simulated thread that runs; null while events do. */
    @Nullable
    SimThread current() {
        return current;
    }

    void enter(@Nullable SimThread thread) {
        current = thread;
        driver = Thread.currentThread();
    }

    /** Called by an event: gives the thread its turn after that event. */
    void next(SimThread thread) {
        if (next != null) {
            after(0, () -> next(thread)); // one for each event
            return;
        }
        next = thread;
    }

    /** Called by a simulated thread that waits. Returns when it has its turn. */
    void awaitTurn(SimThread thread) {
        current = null;
        SimThread turn = runToNextTurn();
        if (turn != thread) {
            Hand own = thread.hand();
            pass(turn);
            if (own != null) {
                own.baton().await(0);
            }
        }
        enter(thread);
    }

    /**
     * Called by a real thread whose simulated thread is over. Returns the next one that it runs; null if it is to rest.
     */
    @Nullable
    SimThread afterLife(Hand hand) {
        SimThread turn = runToNextTurn();
        if (turn != null && turn.hand() == null) {
            turn.livedBy(hand);
            return turn;
        }
        hand.rest();
        pass(turn);
        return null;
    }

    /** Wakes the thread whose turn it is; if there is none, the thread that runs the simulation. */
    private void pass(@Nullable SimThread turn) {
        if (turn == null) {
            main.give();
            return;
        }
        Hand hand = turn.hand();
        if (hand == null) {
            hand = crew.take();
            turn.livedBy(hand);
            hand.assign(turn);
        }
        hand.baton().give();
    }

    /** Runs events up to that time. Returns false after a failure, see {@link #failure}. */
    public boolean runUntil(long timeNs) {
        untilNs = timeNs;
        enter(null);
        SimThread turn = runToNextTurn();
        if (turn != null) {
            pass(turn);
            awaitMain();
        }
        if (failure == null) {
            nowNs = Math.max(nowNs, timeNs);
        }
        return failure == null;
    }

    private void awaitMain() {
        long before = count;
        while (!crew.await(main, STUCK_NANOS)) {
            Thread at = driver;
            if (count == before && at != null) {
                throw new IllegalStateException(
                        "a simulated thread waits outside of its host: " + Arrays.toString(at.getStackTrace()));
            }
            before = count;
        }
    }

    // ---- events

    /**
     * Runs events until one gives a thread its turn, and returns that thread; null when the time has come, or after a
     * failure.
     */
    private @Nullable SimThread runToNextTurn() {
        driver = Thread.currentThread();
        Event event;
        while ((event = events.first()) != null && event.atNs <= untilNs && failure == null) {
            events.removeFirst();
            nowNs = event.atNs;
            run(event);
            SimThread turn = next;
            if (turn != null) {
                next = null;
                return turn;
            }
        }
        return null;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time runs; others only look
    private void run(Event event) {
        Machine owner = event.owner;
        if (owner != null && !owner.isAlive()) {
            return;
        }
        if (owner != null && owner.pausedUntilNs() > nowNs) {
            addAt(owner.pausedUntilNs(), owner, event.action);
            return;
        }
        count++;
        try {
            event.action.run();
            if (afterEach != null) {
                afterEach.run();
            }
        } catch (ProcessGone killedMeanwhile) {
            trace("", () -> String.valueOf(killedMeanwhile.getMessage()));
        } catch (RuntimeException | Error unexpected) { // the outer edge: it is what this run found
            failed(unexpected);
        }
    }

    /** Records a failure. The first one counts, and no event runs after it. */
    public void failed(Throwable unexpected) {
        if (failure == null) {
            failure = unexpected;
        }
    }

    /** Runs what the death of processes causes, even after a failure. Nothing is left to run after that. */
    public void windUp() {
        Throwable found = failure;
        failure = null;
        afterEach = null;
        runUntil(nowNs);
        failure = found;
        events.clear();
    }

    public @Nullable Throwable failure() {
        return failure;
    }
}
