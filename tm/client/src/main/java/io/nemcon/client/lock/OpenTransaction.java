package io.nemcon.client.lock;

import io.nemcon.client.session.LockClaim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.LockWant;

/** An open transaction, as the lock classes see it. Thread-safe. */
public interface OpenTransaction {

    Gtrid gtrid();

    /** Called by a thread of the transaction that is about to wait for this request. */
    void onLockRequest(LockClaim claim);

    /**
     * Called before a thread of the transaction requests a lock that its commit would depend on.
     *
     * @throws LockException if the transaction could not commit under such a lock
     */
    void checkMayDependOnThreadLock();

    /**
     * Called before a thread of the transaction requests a lock that it does not hold in any way.
     *
     * @throws LockException if the transaction reads from a snapshot, which may lack what the last holder wrote
     */
    void checkReadsAreFresh(LockWant want);

    /**
     * Runs the action when the transaction has ended here, on the thread that ended it; at once if it has ended. The
     * action must not block.
     */
    void whenOver(Runnable action);
}
