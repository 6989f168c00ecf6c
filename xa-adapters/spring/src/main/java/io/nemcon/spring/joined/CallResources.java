package io.nemcon.spring.joined;

/** Resources of one transaction that are bound anew to the thread of each call, and to that which prepares the commit. */
interface CallResources {

    CallResources NONE = new CallResources() {};

    /** Binds them to the calling thread, whose synchronization is active. Returns what unbinds them. */
    default Runnable bind() {
        return () -> {};
    }

    /** Whether they include the entity managers, so that those do not end with each method. */
    default boolean hasEntityManagers() {
        return false;
    }

    /** Called when the transaction has ended, and no thread uses them any more. */
    default void close() {}
}
