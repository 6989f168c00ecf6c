package io.nemcon.torture.point;

/**
 * The kinds of transactions that an app of the matrix can run. Each moves the same amount, and records its gtrid in the
 * databases that it changes.
 */
public enum WorkKind {
    /** From the first database to the second. */
    TRANSFER,
    /** Within the first database only. */
    ONE_PHASE,
    /** Like {@link #ONE_PHASE}, with a read in the second database. */
    READ_BESIDE,
    /** A transfer that the app rolls back. */
    GIVEN_UP,
    /** A transfer that the second database refuses when it is prepared. */
    REFUSED,
    /** No work; stays open until it is released. */
    HELD,
    /** A transfer under the one lock of the matrix, which belongs to the transaction. */
    LOCKED,
    /** The same with a lock that belongs to the thread, which releases it afterwards. */
    UNDER_LOCK,
    /** No work; holds the lock until it is released. */
    LOCK_HELD,
    /** A transfer by an instance of a service, which is registered while the transfer takes place. */
    SERVED,
    /** A transfer whose second half is made by another process that joins the transaction. */
    JOINED,
    /** The same, and the app rolls it back. */
    JOINED_GIVEN_UP,
    /** The same, and the other process's branch is refused when it is prepared. */
    JOINED_REFUSED;

    public static final int AMOUNT = 7;

    /** Whether it is committed if nothing goes wrong. */
    boolean isToCommit() {
        return this != GIVEN_UP && !isHeld() && this != JOINED_GIVEN_UP;
    }

    /** Whether it stays open until it is released. */
    boolean isHeld() {
        return this == HELD || this == LOCK_HELD;
    }

    /** Whether the money goes from the first database to the second. */
    public boolean writesToBoth() {
        return this != ONE_PHASE && this != READ_BESIDE && !isHeld();
    }
}
