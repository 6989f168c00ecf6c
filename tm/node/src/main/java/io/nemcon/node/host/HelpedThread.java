package io.nemcon.node.host;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A workforce for many short tasks, a few of which may block: one thread runs them all, and another one is added
 * whenever no task was started for a while. A thread pool wakes an idle thread for each task, which takes longer than a
 * short task does; in a process that tells a thousand listeners that was half of its time. Thread-safe.
 */
final class HelpedThread implements Host.Workforce {

    private static final Logger LOG = LoggerFactory.getLogger(HelpedThread.class);

    /** Time without a started task after which another thread is added: this long at least, and at most twice that. */
    private static final long HELD_UP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Host.Workforce threads;
    private final int threadsMax;
    private final int waitingMax;
    private final Host.Timer timer;
    private final NeededTimer looking;

    // The remaining fields are guarded by this object's monitor.
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int working;
    private boolean closed;

    /** Number of tasks started so far, and the same at the last check. */
    private long taken;

    private long takenBefore;

    /** @param threads start a task at once, threadsMax of them; closed with this, as is the timer */
    HelpedThread(Host.Workforce threads, int threadsMax, int waitingMax, Host.Timer timer) {
        this.threads = threads;
        this.threadsMax = threadsMax;
        this.waitingMax = waitingMax;
        this.timer = timer;
        this.looking = new NeededTimer(timer, HELD_UP_NS, this::anyWaits, this::helpIfHeldUp);
    }

    @Override
    public boolean execute(Runnable task) {
        boolean hasThread;
        synchronized (this) {
            if (closed || working > 0 && waiting.size() >= waitingMax) {
                return false;
            }
            waiting.add(task);
            hasThread = working == 0 && addThread();
        }
        if (!hasThread) {
            looking.wake(); // it waits behind another one, which may block
        }
        return true;
    }

    /** Returns whether there was one more. Call with the lock held. */
    private boolean addThread() {
        if (working < threadsMax && threads.execute(this::work)) {
            working++;
            return true;
        }
        return false;
    }

    private void work() {
        Runnable task;
        while ((task = next()) != null) {
            try {
                task.run();
            } catch (RuntimeException | Error unexpected) { // it counts as working until next() returns null
                LOG.error("a task failed", unexpected);
            }
        }
    }

    /** The next task. Null if there is none: the calling thread then has to end, and no longer counts as working. */
    private synchronized @Nullable Runnable next() {
        Runnable task = waiting.poll();
        if (task == null) {
            working--;
        } else {
            taken++;
        }
        return task;
    }

    private synchronized boolean anyWaits() {
        return !waiting.isEmpty();
    }

    private synchronized void helpIfHeldUp() {
        if (!waiting.isEmpty() && taken == takenBefore) {
            addThread();
        }
        takenBefore = taken;
    }

    /**
     * Takes no more tasks. Threads that the waiting ones may need are started now, because nothing checks for that
     * later.
     */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            for (int left = waiting.size(); left > 0 && working < threadsMax; left--) {
                addThread();
            }
        }
        timer.close();
        threads.close();
    }
}
