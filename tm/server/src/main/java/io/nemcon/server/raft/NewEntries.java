package io.nemcon.server.raft;

import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;

/**
 * Lets the thread that appends a leader's entries send them too. JRaft would hand that over to another thread, which
 * every commit would wait for.
 *
 * <p>That thread holds JRaft's lock of the node, and takes the lock of a member's replicator: the order in which JRaft
 * takes them for a heartbeat. Replicators wait for new entries when they have sent everything, so the disk is read only
 * if a member has turned out to lack entries since. If a release of JRaft names its thread or makes its tasks
 * otherwise, they are handed over like all others.
 */
final class NewEntries {

    private static final String APPENDING_THREAD = "JRaft-NodeImpl-Disruptor-";

    /** Whether the thread is appending, and not sending already: a replicator's own tasks must run after it. */
    private static final ThreadLocal<Boolean> APPENDING =
            ThreadLocal.withInitial(() -> Thread.currentThread().getName().startsWith(APPENDING_THREAD));

    private NewEntries() {}

    /** Whether this task of JRaft's tells a replicator of the entries that the calling thread is appending. */
    static boolean areSentBy(Runnable task) {
        return task.getClass().getNestHost() == LogManagerImpl.class && APPENDING.get();
    }

    /** Runs such a task. It must not throw, for the entries are still to be handed to the leader's own disk. */
    static void send(Runnable task) {
        APPENDING.set(false);
        try {
            task.run();
        } finally {
            APPENDING.set(true);
        }
    }
}
