package io.nemcon.seata.service;

/** The boundary of a transaction over several services, as the system under test declares it. */
public interface GlobalTransaction {

    /** Commits the work of all services, or rolls it back if it throws an exception. */
    void run(Runnable work);
}
