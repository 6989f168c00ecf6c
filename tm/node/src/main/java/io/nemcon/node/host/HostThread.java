package io.nemcon.node.host;

import org.jspecify.annotations.Nullable;

/**
 * A daemon thread that can be stopped without interrupting a driver. Thread-safe.
 *
 * <p>An interrupt closes any {@link java.nio.channels.FileChannel} that the thread uses, and with it an embedded
 * database for all of its users. So {@link #interruptWait} sets the interrupt status only while the thread is in one of
 * the {@link Host}'s waits, and the status is cleared before that wait ends. At any other time the request is kept until
 * the next such wait.
 */
final class HostThread extends Thread {

    private final Object lock = new Object();

    /** Whether the thread is in a wait of the host. This field and the following ones are guarded by the lock. */
    private boolean waiting;

    /** Whether the current or next wait has to throw. */
    private boolean pending;

    /** Whether {@link #interruptWait} was ever called. */
    private boolean stopping;

    HostThread(String name, Runnable body) {
        super(body, name);
        setDaemon(true);
    }

    /** Makes the current wait throw {@link InterruptedException}, or the next one if the thread is not waiting. */
    void interruptWait() {
        synchronized (lock) {
            stopping = true;
            pending = true;
            if (waiting) {
                super.interrupt();
            }
        }
    }

    /**
     * Defers the interrupt if a stopping thread restores its own status after it has caught the exception, because it may
     * go on to call a driver. Other interrupts take effect at once: some drivers implement their timeouts with them.
     */
    @Override
    public void interrupt() {
        synchronized (lock) {
            if (stopping && Thread.currentThread() == this) {
                pending = true;
                return;
            }
        }
        super.interrupt();
    }

    /**
     * Marks the beginning of a wait, if the current thread is of this class.
     *
     * @return the current thread, to be passed to {@link #endWait}; null if it is of another class
     */
    static @Nullable HostThread beginWait() throws InterruptedException {
        if (!(Thread.currentThread() instanceof HostThread thread)) {
            return null;
        }
        synchronized (thread.lock) {
            if (thread.pending) {
                thread.pending = false;
                throw new InterruptedException("thread " + thread.getName() + " is being stopped");
            }
            thread.waiting = true;
        }
        return thread;
    }

    /** @param interrupted whether the wait has thrown {@link InterruptedException}, which fulfils a pending request */
    static void endWait(@Nullable HostThread thread, boolean interrupted) {
        if (thread == null) {
            return;
        }
        synchronized (thread.lock) {
            thread.waiting = false;
            if (thread.pending) {
                Thread.interrupted(); // the request may have arrived just as the wait ended
                thread.pending = !interrupted;
            }
        }
    }
}
