package io.nemcon.simulation.machine;

import org.jspecify.annotations.Nullable;

/** A real thread that runs simulated threads, one after another, and drives the simulation between two of them. */
final class Hand {

    private final Crew crew;
    private final Baton baton;
    private @Nullable SimThread life;

    Hand(Crew crew) {
        this.crew = crew;
        Thread thread = crew.thread(this::work);
        this.baton = crew.baton(thread);
        thread.start();
    }

    Baton baton() {
        return baton;
    }

    /** Sets the simulated thread that it runs when it is given its baton next. */
    void assign(SimThread next) {
        life = next;
    }

    private void work() {
        while (true) {
            baton.await(0);
            SimThread next = life;
            while (next != null) {
                life = null;
                next.live();
                boolean ignored = Thread.interrupted(); // a flag that was left set would keep it from sleeping
                next = next.machine().scheduler().afterLife(this);
            }
        }
    }

    /** Returns this thread to its crew, since it has no simulated thread to run. */
    void rest() {
        crew.giveBack(this);
    }
}
