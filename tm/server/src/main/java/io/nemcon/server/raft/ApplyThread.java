package io.nemcon.server.raft;

import io.nemcon.server.raft.disk.Activity;
import java.util.ArrayDeque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that calls the listener and all callbacks: one at a time, in the order in which steps were handed in.
 *
 * <p>Thread-safe. Raft's state machine thread calls {@link #feed}, which blocks while too much is waiting. All others
 * call {@link #submit}, which never blocks. The apply thread itself waits for nobody, so {@code feed} always comes to
 * an end.
 */
final class ApplyThread {

    private static final Logger LOG = LoggerFactory.getLogger(ApplyThread.class);

    private final int bytesWaitingMax;
    private final int actionsWaitingMax;
    private final Consumer<Throwable> onFailure;
    private final Thread thread;
    private final Activity steps = new Activity();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition room = lock.newCondition();
    private ArrayDeque<Step> waiting = new ArrayDeque<>();
    private long bytesWaiting;
    private int actionsWaiting;

    private boolean closing;
    private boolean ended;

    /** Whether something failed, so that the state machine must not be touched any more. Apply thread only. */
    private boolean failed;

    /** A piece of work for the thread. */
    abstract static class Step {

        abstract void run();

        /** Called instead of {@link #run} once the log has failed. Whoever waits for this step has to be answered. */
        void abandon() {}

        long bytes() {
            return 0;
        }
    }

    /** An action that runs even after a failure. */
    private static final class Action extends Step {

        private final Runnable body;

        private Action(Runnable body) {
            this.body = body;
        }

        @Override
        void run() {
            body.run();
        }

        @Override
        void abandon() {
            body.run();
        }
    }

    /**
     * Creates the thread without starting it.
     *
     * @param onFailure called once, on the thread, with the first exception that a step threw
     */
    ApplyThread(String name, RaftLimits limits, Consumer<Throwable> onFailure) {
        this.bytesWaitingMax = limits.applyBytesWaitingMax();
        this.actionsWaitingMax = limits.actionsWaitingMax();
        this.onFailure = onFailure;
        this.thread = new Thread(this::loop, name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Returns a number that identifies the step in progress; 0 if there is none. */
    long currentStep() {
        return steps.current();
    }

    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /**
     * Queues a step. Blocks while {@code bytesWaitingMax} are queued. For one thread only. Returns false if the apply
     * thread has ended; then the step was abandoned.
     */
    boolean feed(Step step) {
        lock.lock();
        try {
            while (bytesWaiting >= bytesWaitingMax && !ended) {
                room.awaitUninterruptibly();
            }
            if (add(step)) {
                return true;
            }
        } finally {
            lock.unlock();
        }
        step.abandon();
        return false;
    }

    /**
     * Queues work whose amount is limited elsewhere: answers to proposals and reads, and notifications. Returns false
     * if the thread has ended.
     */
    boolean submit(Runnable body) {
        lock.lock();
        try {
            return add(new Action(body));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Queues an action from outside. Returns false if it will not run, because {@code actionsWaitingMax} are queued or
     * the thread has ended.
     */
    boolean execute(Runnable body) {
        lock.lock();
        try {
            if (actionsWaiting >= actionsWaitingMax) {
                return false;
            }
            boolean added = add(new Action(() -> {
                done();
                body.run();
            }));
            actionsWaiting += added ? 1 : 0;
            return added;
        } finally {
            lock.unlock();
        }
    }

    private void done() {
        lock.lock();
        actionsWaiting--;
        lock.unlock();
    }

    private boolean add(Step step) {
        if (ended) {
            return false;
        }
        waiting.add(step);
        bytesWaiting += step.bytes();
        work.signal();
        return true;
    }

    /** Reports a failure, after which the state machine is not touched any more. Apply thread only. */
    void fail(Throwable cause) {
        if (failed) {
            return;
        }
        failed = true;
        try {
            onFailure.accept(cause);
        } catch (Throwable e) {
            LOG.error("the listener threw an exception when it was notified that the log has failed", e);
        }
    }

    /**
     * Runs all queued steps, then ends the thread. Returns when it has ended. Must not be called by the apply thread
     * itself.
     */
    void close() {
        lock.lock();
        try {
            closing = true;
            work.signal();
        } finally {
            lock.unlock();
        }
        Uninterrupted.join(thread);
    }

    private void loop() {
        ArrayDeque<Step> taken = new ArrayDeque<>();
        while (true) {
            taken = exchange(taken);
            if (taken.isEmpty()) {
                return;
            }
            for (Step step = taken.poll(); step != null; step = taken.poll()) {
                take(step);
                release(step.bytes());
            }
        }
    }

    /**
     * Waits for work. Returns the queued steps, and leaves the empty queue in their place. What it returns is empty
     * only at the end.
     */
    private ArrayDeque<Step> exchange(ArrayDeque<Step> empty) {
        lock.lock();
        try {
            while (waiting.isEmpty() && !closing) {
                work.awaitUninterruptibly();
            }
            if (waiting.isEmpty()) {
                ended = true;
                room.signalAll();
                return waiting;
            }
            ArrayDeque<Step> full = waiting;
            waiting = empty;
            return full;
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("CatchAndPrintStackTrace")
    private void take(Step step) {
        steps.begin();
        try {
            if (failed) {
                step.abandon();
            } else {
                step.run();
            }
        } catch (Throwable e) {
            if (failed) {
                LOG.error("another error occurred after the log had failed", e);
            }
            fail(e);
        } finally {
            steps.end();
        }
    }

    private void release(long bytes) {
        if (bytes == 0) {
            return;
        }
        lock.lock();
        try {
            bytesWaiting -= bytes;
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
