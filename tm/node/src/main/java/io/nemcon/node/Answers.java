package io.nemcon.node;

import io.nemcon.node.host.Host;

/**
 * Completes the futures of waiting callers, on a thread of its own when there are many. Waking many threads takes about
 * as long as forcing a batch to disk, so that thread does it while the log forces the next batch. A few callers are
 * answered directly, which saves the hand-over, and so are all while the log has no next batch. Thread-safe.
 */
final class Answers implements AutoCloseable {

    /** Number of waiting callers from which the other thread answers. */
    private static final int MANY = 4;

    /** Batches that may wait for the thread. Beyond that the log's own thread answers. */
    private static final int QUEUE_MAX = 64;

    private final Host.Workforce thread;

    private final boolean callersAreThreads;

    /** @param callersAreThreads false if answers wake nobody: then the hand-over would take longer than they do */
    Answers(Host host, boolean callersAreThreads) {
        this.callersAreThreads = callersAreThreads;
        this.thread = host.workforce("nemcon-answers", 1, QUEUE_MAX);
    }

    /**
     * @param count number of callers that wait
     * @param logIsBusy whether other callers wait for a later entry
     */
    void give(int count, boolean logIsBusy, Runnable answers) {
        if (!callersAreThreads || !logIsBusy || count < MANY || !thread.execute(answers)) {
            answers.run();
        }
    }

    /** Answers that were handed over before are still delivered. */
    @Override
    public void close() {
        thread.close();
    }
}
