package io.nemcon.benchmarks.load;

/** The repeated work of one thread, with its time. Used by that thread only. */
public interface TimedLoop extends AutoCloseable {

    /**
     * Does it once.
     *
     * @return how long that took of it which is measured, in nanoseconds
     */
    long once() throws Exception;

    @Override
    default void close() throws Exception {}
}
