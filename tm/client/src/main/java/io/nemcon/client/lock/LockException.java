package io.nemcon.client.lock;

/** Thrown when a lock is not granted. The group has no claim left of the call that failed. */
public class LockException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Why a lock was not granted. */
    public enum Kind {
        /**
         * Threads would have waited for each other for ever, and this one asked last. Release what you hold, and begin
         * again.
         */
        DEADLOCK,
        /** The request is refused; the message names the limit or the rule. */
        REFUSED,
        /** The group did not answer in time. */
        UNREACHABLE,
        /** The transaction that the lock was for has ended or timed out. */
        TRANSACTION_OVER,
        /**
         * The transaction reads from a snapshot (REPEATABLE READ or above) that may be older than the lock, and could
         * miss what the last holder wrote; or a cache has old data that can't be renewed. Lock first, then read.
         */
        TOO_LATE,
        /** The lock was held or waited for, and is lost: its session ended, or an operator took it away. */
        LOST
    }

    private final Kind kind;

    public LockException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public LockException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Returns why the lock was not granted. */
    public Kind kind() {
        return kind;
    }
}
