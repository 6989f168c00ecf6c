package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A granted claim, and what needs it: its owner, until it is given back, each transaction that was open under it, and the minimum time of a {@link TimedLock}.
 * It is released when none of them is left. Thread-safe.
 */
final class Grant {

    private final LockClaim claim;
    private final ReentrantLock lock = new ReentrantLock();

    /** Guarded by the lock, like the next one. */
    private boolean owned = true;

    private int retainers;

    Grant(LockClaim claim) {
        this.claim = claim;
    }

    LockClaim claim() {
        return claim;
    }

    /** Keeps the claim, for a transaction or a minimum time, until {@link #releaseRetained}. */
    void retain() {
        lock.lock();
        try {
            retainers++;
        } finally {
            lock.unlock();
        }
    }

    void releaseRetained() {
        lock.lock();
        try {
            retainers--;
        } finally {
            lock.unlock();
        }
        releaseIfUnneeded();
    }

    /** Gives it back: the owner needs it no longer, and its listeners are removed. */
    void giveBack() {
        claim.onLost(() -> {});
        claim.onAskedBack(() -> {});
        lock.lock();
        try {
            owned = false;
        } finally {
            lock.unlock();
        }
        releaseIfUnneeded();
    }

    /**
     * Gives it an owner again while a transaction still keeps it. False if it has an owner, or is not held any more.
     */
    boolean takeBack() {
        lock.lock();
        try {
            if (owned || retainers == 0 || !claim.isHeld()) {
                return false;
            }
            owned = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void releaseIfUnneeded() {
        boolean unneeded;
        lock.lock();
        try {
            unneeded = !owned && retainers == 0;
        } finally {
            lock.unlock();
        }
        if (unneeded) {
            claim.release();
        }
    }
}
