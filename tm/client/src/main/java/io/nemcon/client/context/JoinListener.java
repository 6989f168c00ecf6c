package io.nemcon.client.context;

/** Lets a framework put its own state on a thread that joins a transaction. */
@FunctionalInterface
public interface JoinListener {

    /**
     * Called on a thread that has just joined a transaction, and did not have it before.
     *
     * @return what to run on the same thread before it leaves the transaction
     */
    Runnable joined();
}
