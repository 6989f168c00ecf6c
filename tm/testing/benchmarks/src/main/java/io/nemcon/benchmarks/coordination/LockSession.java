package io.nemcon.benchmarks.coordination;

/** A session for locks, as one process of an application has one. Thread-safe; the locks it gives are not. */
public interface LockSession extends AutoCloseable {

    /** A lock for one thread to take and release, again and again. Nothing is sent yet. */
    NamedLock lock(String name) throws Exception;

    /** Ends the session. What it holds is free then, though nobody released it. Idempotent. */
    @Override
    void close() throws Exception;
}
