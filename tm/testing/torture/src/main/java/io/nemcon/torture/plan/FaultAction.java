package io.nemcon.torture.plan;

/** The action of a fault on its victim, and how it is undone at the end. */
public enum FaultAction {
    /** SIGKILL; the victim is started again at the end. */
    KILL,
    /** SIGSTOP; SIGCONT at the end. */
    PAUSE,
    /** An orderly end that waits for no client; the victim is started again at the end. */
    STOP,
    /** The victim and the others of its kind can't reach each other. */
    ISOLATE,
    /** The victim's wall clock jumps, and back again at the end. Its monotonic clock does not. */
    JUMP,
    /** A link becomes faulty until the end. */
    WEATHER,
    /** An operator takes a lock away from its holder; nothing is undone. */
    TAKE,
    /** An application takes locks until it is refused, and releases them at the end. */
    FILL,
    /** A standby is cut off, or a backup is taken; at the end it may replace the server. */
    FAIL_OVER
}
