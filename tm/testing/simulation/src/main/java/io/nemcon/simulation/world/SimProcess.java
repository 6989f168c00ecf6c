package io.nemcon.simulation.world;

import io.nemcon.simulation.machine.Machine;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A process by its name, over all its incarnations. */
abstract class SimProcess {

    /** Largest deviation of a clock's speed, in millionths. */
    private static final int CLOCK_PPM_MAX = 30_000;

    private final World world;
    private final String name;
    private final SplittableRandom random;
    private @Nullable Machine machine;

    SimProcess(World world, String name) {
        this.world = world;
        this.name = name;
        this.random = world.random().split();
    }

    World world() {
        return world;
    }

    String name() {
        return name;
    }

    /** Returns the machine of the current incarnation, or of the last one; null before the first. */
    @Nullable
    Machine machine() {
        return machine;
    }

    boolean isAlive() {
        return machine != null && machine.isAlive();
    }

    /** Starts the next incarnation. Does nothing if the process is alive. */
    void start() {
        if (isAlive()) {
            return;
        }
        int ppm = random.nextInt(3) == 0 ? random.nextInt(-CLOCK_PPM_MAX, CLOCK_PPM_MAX) : 0;
        Machine incarnation = new Machine(name, world.scheduler(), random.split(), ppm);
        machine = incarnation;
        incarnation.trace(() -> "starts");
        live(incarnation);
    }

    void kill() {
        Machine incarnation = machine;
        if (incarnation != null && incarnation.isAlive()) {
            incarnation.trace(() -> "is killed");
            incarnation.kill();
        }
    }

    /** Cancels a planned death at a step. */
    void spare() {
        Machine incarnation = machine;
        if (incarnation != null && incarnation.isAlive()) {
            incarnation.dieAfter(Long.MAX_VALUE);
        }
    }

    /** Begins an incarnation: everything that it does is scheduled, or runs on threads of its own. */
    abstract void live(Machine incarnation);
}
