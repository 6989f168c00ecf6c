package io.nemcon.benchmarks.coordination;

/** An exclusive lock of a group. Used by one thread. */
public interface NamedLock {

    /** Returns once it is held, however long that takes. */
    void acquire() throws Exception;

    /** Gives it up. Whether the caller waits until the group knows is as the system's users have it. */
    void release() throws Exception;
}
