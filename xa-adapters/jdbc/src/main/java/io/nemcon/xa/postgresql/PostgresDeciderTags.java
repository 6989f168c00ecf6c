package io.nemcon.xa.postgresql;

/**
 * Records with a prepared transaction who decides it, as a shared advisory lock whose key is the tag. A prepared
 * transaction keeps its locks through restarts and failovers, every role can read them, and agents that don't know of
 * tags are not disturbed, as they would be by another form of the transaction's name.
 */
final class PostgresDeciderTags {

    /** First half of the lock's key: "NEMD". */
    private static final int KEY = 0x4E454D44;

    /** Query for the transaction id and the tag of each prepared transaction that has one. */
    static final String OF_PREPARED = "with held as materialized (select * from pg_catalog.pg_locks where pid is null)"
            + " select x.transactionid::text, max(t.objid::int8) from held x join held t using (virtualtransaction)"
            + " where x.locktype = 'transactionid' and x.mode = 'ExclusiveLock' and t.locktype = 'advisory'"
            + " and t.classid = " + KEY + " and t.objsubid = 2 group by 1 having count(distinct t.objid) = 1";

    /** SQL condition: whether this role may take such a lock. */
    static final String ALLOWED = PostgresFunctions.mayCall("pg_try_advisory_xact_lock_shared(int4, int4)");

    private PostgresDeciderTags() {}

    /** Returns an SQL expression that records the tag in the current transaction, and never waits. */
    static String record(String tag) {
        return "pg_catalog.pg_try_advisory_xact_lock_shared(" + KEY + ", " + tag + ")";
    }
}
