package io.nemcon.core.id;

/**
 * Says who decides a transaction: the group, or one database by last resource commit. A branch records the tag in its
 * own database when it is prepared, so that recovery asks only the database that could have decided the transaction.
 *
 * <p>The tag of a database is a hash of its name. If two names have the same hash, recovery asks both, which is safe.
 * The values are written into databases and must never change.
 */
public record DeciderTag(int value) {

    /** Nothing was recorded, so any database that the session has registered may have decided. */
    public static final DeciderTag UNKNOWN = new DeciderTag(0);

    /** No database decides the transaction. */
    public static final DeciderTag GROUP = new DeciderTag(1);

    /** Returns the tag of this database, which is positive and differs from the two constants. */
    public static DeciderTag of(ResourceName decider) {
        return new DeciderTag((int) decider.hash() & Integer.MAX_VALUE | 2);
    }

    /** Whether this database could have decided a transaction that has this tag. */
    public boolean includes(ResourceName decider) {
        return equals(UNKNOWN) || equals(of(decider));
    }
}
