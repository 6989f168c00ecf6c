package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;

/**
 * A granted claim, and what needs it: its owner, until it is given back, each transaction that was open under it, and the minimum time of a {@link TimedLock}.
 * It is released when none of them is left. Thread-safe.
 */
final class Grant {

    private final LockClaim claim;

    /** Guarded by this, like the next one. */
    private boolean owned = true;

    private int retainers;

    Grant(LockClaim claim) {
        this.claim = claim;
    }

    LockClaim claim() {
        return claim;
    }

    /** Keeps the claim, for a transaction or a minimum time, until {@link #releaseRetained}. */
    synchronized void retain() {
        retainers++;
    }

    void releaseRetained() {
        synchronized (this) {
            retainers--;
        }
        releaseIfUnneeded();
    }

    /** Gives it back: the owner needs it no longer, and its listeners are removed. */
    void giveBack() {
        claim.onLost(() -> {});
        claim.onAskedBack(() -> {});
        synchronized (this) {
            owned = false;
        }
        releaseIfUnneeded();
    }

    /**
     * Gives it an owner again while a transaction still keeps it. False if it has an owner, or is not held any more.
     */
    synchronized boolean takeBack() {
        if (owned || retainers == 0 || !claim.isHeld()) {
            return false;
        }
        owned = true;
        return true;
    }

    private void releaseIfUnneeded() {
        boolean unneeded;
        synchronized (this) {
            unneeded = !owned && retainers == 0;
        }
        if (unneeded) {
            claim.release();
        }
    }
}
