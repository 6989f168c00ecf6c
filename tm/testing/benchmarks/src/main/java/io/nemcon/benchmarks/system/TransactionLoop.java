package io.nemcon.benchmarks.system;

/** The repeated transaction of one thread. Used by that thread only. */
public interface TransactionLoop extends AutoCloseable {

    /**
     * One transaction, from its beginning to the answer that it is committed.
     *
     * @throws Exception whatever the system throws if it is not
     */
    void once() throws Exception;

    /** Like {@link #once()}, for a given transfer. */
    default void once(Transfer transfer) throws Exception {
        throw new UnsupportedOperationException(getClass().getSimpleName() + " chooses its own transfers");
    }

    @Override
    default void close() throws Exception {}
}
