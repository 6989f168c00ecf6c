package io.nemcon.torture.proxy;

/** The state of a link: no fault, or one of these. */
public enum LinkState {
    CLEAR,
    /** Frames are lost at random. */
    DROP,
    /** Everything arrives late, in order. */
    DELAY,
    /** Frames are duplicated at random. */
    DUPLICATE,
    /** Nothing passes in either direction, not even the end of the other side. */
    HALF_OPEN,
    /** What the caller sends arrives, answers do not. */
    NO_ANSWER,
    /** Connections are closed, and new ones refused. */
    CUT;

    /** Whether data in this direction is dropped without an error. */
    boolean swallows(boolean toCaller) {
        return this == HALF_OPEN || (this == NO_ANSWER && toCaller);
    }
}
