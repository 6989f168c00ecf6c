package io.nemcon.client.lock;

/**
 * Thrown by {@link DistributedLock#unlock} when the lock was lost before, or when the group cannot confirm that it was
 * not: another holder may have had it meanwhile. No transaction commits after the loss of a lock that it relies on;
 * check what else was done under it.
 */
public final class LockLostException extends LockException {

    private static final long serialVersionUID = 1L;

    public LockLostException(String message) {
        super(Kind.LOST, message);
    }
}
