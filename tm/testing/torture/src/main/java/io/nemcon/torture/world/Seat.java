package io.nemcon.torture.world;

import java.io.IOException;

/** A process, or the processes of a database, in a run: it can be ended, paused and started again. */
interface Seat extends AutoCloseable {

    String name();

    /** Returns its name, with the number of the current incarnation if there is one. */
    default String incarnation() {
        return name();
    }

    /** Kills it, and returns when it is gone. */
    void kill() throws IOException;

    /** Shuts it down in order, without waiting for anybody. */
    void stop() throws IOException;

    /** Pauses it until {@link #resume}. */
    void pause() throws IOException;

    /** Does nothing if it is not paused. */
    void resume() throws IOException;

    /** Does nothing if it is running. */
    void startAgain() throws IOException;

    /** Whether it can work again, as far as that is visible from outside. */
    default boolean isUp() {
        return true;
    }

    /** Describes how it ended, if nobody had requested that; empty otherwise. */
    String obituary();

    @Override
    void close();
}
