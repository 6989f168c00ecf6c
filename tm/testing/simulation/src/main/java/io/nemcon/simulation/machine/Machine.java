package io.nemcon.simulation.machine;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * One incarnation of a simulated process, with its clocks. It ends by {@link #kill}, from outside or at one of its own
 * steps, and nothing of it happens after that. Everything that leaves the process does so in a step, see {@link #step}.
 */
public final class Machine {

    private static final long MILLION = 1_000_000;

    private static final int VANISHES_ONE_IN = 4;

    private final String name;
    private final Scheduler scheduler;
    private final SplittableRandom random;
    private final Set<SimThread> threads = new LinkedHashSet<>();
    private final Set<Runnable> onDeath = new LinkedHashSet<>();
    private final long bornNs;
    private final long clockRatePpm;
    private long clockAtBirthNs;
    private long wallClockMs;
    private boolean alive = true;
    private boolean vanished;
    private long pausedUntilNs;
    private long stepsToLive = Long.MAX_VALUE;
    private long callsToFailure = Long.MAX_VALUE;

    /**
     * @param clockRatePpm how much faster than true time its clocks run, in millionths
     * @param random source of its own random numbers
     */
    public Machine(String name, Scheduler scheduler, SplittableRandom random, long clockRatePpm) {
        this.name = name;
        this.scheduler = scheduler;
        this.random = random;
        this.bornNs = scheduler.nowNs();
        this.clockRatePpm = clockRatePpm;
        this.clockAtBirthNs = random.nextLong(Long.MAX_VALUE / 4);
        this.wallClockMs = 1_700_000_000_000L + random.nextLong(2_000) + bornNs / MILLION;
    }

    public String name() {
        return name;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public boolean isAlive() {
        return alive;
    }

    /** Whether it has died together with its host, so that no database sees its connections close. */
    public boolean hasVanished() {
        return vanished;
    }

    public boolean isPaused() {
        return pausedUntilNs > scheduler.nowNs();
    }

    long pausedUntilNs() {
        return pausedUntilNs;
    }

    Set<SimThread> threads() {
        return threads;
    }

    SplittableRandom random() {
        return random;
    }

    /** Schedules an action of this process. It is dropped if the process is dead then, and delayed if it is paused. */
    public Event after(long delayNs, Runnable action) {
        return scheduler.add(delayNs, this, action);
    }

    /** The same after a time by the process's own clock. */
    Event afterOwn(long delayNs, Runnable action) {
        long trueNs = Math.max(0, delayNs) * MILLION / (MILLION + clockRatePpm);
        return scheduler.add(
                delayNs > 0 ? Math.max(1, trueNs) : 0, this, action); // otherwise a wait of 1 ns would never end
    }

    public void trace(Supplier<String> what) {
        scheduler.trace(name, what);
    }

    /** Returns its monotonic clock, which goes on while it is paused. */
    long nanoTime() {
        long passed = scheduler.nowNs() - bornNs;
        return clockAtBirthNs + passed + passed / MILLION * clockRatePpm;
    }

    /** Returns its wall clock. */
    public long currentTimeMillis() {
        return wallClockMs + (nanoTime() - clockAtBirthNs) / MILLION;
    }

    /** Moves its wall clock. */
    public void shiftWallClock(long millis) {
        wallClockMs += millis;
    }

    /**
     * To be called before anything leaves the process: a message, a database call, an entry for the log.
     *
     * @throws ProcessGone if the process is dead, or is to die at this step
     */
    public void step() {
        requireAlive();
        if (--stepsToLive < 0) {
            trace(() -> "killed at a step");
            kill();
            requireAlive();
        }
    }

    void requireAlive() {
        if (!alive) {
            throw new ProcessGone(name);
        }
    }

    /** Lets the process take this many more steps; it dies at the next one. */
    public void dieAfter(long steps) {
        stepsToLive = steps;
    }

    /** Lets this many more calls of the process's ports work; the next one fails. */
    public void failAfter(long calls) {
        callsToFailure = calls;
    }

    /**
     * A step that can fail. Called by a port before it does something, and before it tells how that ended.
     *
     * @param what names the step in the trace
     * @return whether it has to fail; true only once
     */
    public boolean failsAt(String what) {
        step();
        if (callsToFailure == Long.MAX_VALUE || --callsToFailure >= 0) {
            return false;
        }
        callsToFailure = Long.MAX_VALUE;
        trace(() -> "fails to " + what);
        return true;
    }

    /** Pauses the whole process for this long, except for its clocks. */
    public void pause(long forNs) {
        pausedUntilNs = Math.max(pausedUntilNs, scheduler.nowNs() + forNs);
    }

    /** Adds a listener for the process's death, by whatever means. The listener must not call this machine. */
    public void onDeath(Runnable listener) {
        onDeath.add(listener);
    }

    public void forgetOnDeath(Runnable listener) {
        onDeath.remove(listener);
    }

    public void kill() {
        if (!alive) {
            return;
        }
        alive = false;
        vanished = random.nextInt(VANISHES_ONE_IN) == 0;
        List.copyOf(threads).forEach(thread -> scheduler.after(0, thread::kill));
        List.copyOf(onDeath).forEach(Runnable::run);
    }

    @Override
    public String toString() {
        return name;
    }
}
