package io.nemcon.xa.spi;

/** A connection whose work is part of a transaction. {@code Connection.unwrap} finds it behind wrappers. */
public interface BranchHandle {

    /**
     * Notes that the caller changes the state of the database session, and means to restore it. If the branch ends
     * before that, its connection is removed from the pool.
     *
     * @return what to run, once, when the state has been restored
     */
    Runnable changeSession();
}
