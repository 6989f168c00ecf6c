package io.nemcon.node.host;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * A reentrant lock whose owner may wait while it holds the lock, for a database for instance: other threads wait for it
 * through the host. Not fair. Waiting for the lock is not interruptible; an interrupt is kept for later. Thread-safe.
 */
public final class HostLock {

    private static final AtomicReferenceFieldUpdater<HostLock, @Nullable Thread> OWNER =
            AtomicReferenceFieldUpdater.newUpdater(HostLock.class, Thread.class, "owner");

    private final Host host;
    private volatile @Nullable Thread owner;

    /** Null until a thread has to wait: each transaction has several of these locks, and hardly any is contended. */
    private volatile @Nullable Queue<CompletableFuture<Void>> waiting;

    /** Number of times that the owner has locked it beyond the first. Owner only. */
    private int again;

    public HostLock(Host host) {
        this.host = host;
    }

    public void lock() {
        Thread self = Thread.currentThread();
        if (owner == self) {
            again++;
            return;
        }
        while (!OWNER.compareAndSet(this, null, self)) {
            awaitUnlock();
        }
    }

    /**
     * Gets in line before it checks the lock: so either this thread sees that it is free, or the thread that frees it
     * sees this one.
     */
    private void awaitUnlock() {
        CompletableFuture<Void> unlocked = new CompletableFuture<>();
        Queue<CompletableFuture<Void>> queue = queue();
        queue.add(unlocked);
        if (owner == null) {
            queue.remove(unlocked);
        } else {
            host.awaitDone(unlocked);
        }
    }

    private synchronized Queue<CompletableFuture<Void>> queue() {
        Queue<CompletableFuture<Void>> queue = waiting;
        if (queue == null) {
            queue = new ConcurrentLinkedQueue<>();
            waiting = queue;
        }
        return queue;
    }

    /** @throws IllegalMonitorStateException if the calling thread does not hold the lock */
    public void unlock() {
        if (owner != Thread.currentThread()) {
            throw new IllegalMonitorStateException(
                    Thread.currentThread().getName() + " unlocks a lock that it does not hold");
        }
        if (again > 0) {
            again--;
            return;
        }
        owner = null;
        Queue<CompletableFuture<Void>> queue = waiting;
        CompletableFuture<Void> next = queue == null ? null : queue.poll();
        if (next != null) {
            next.complete(null);
        }
    }
}
