package io.nemcon.xa.decision;

/**
 * What a database says about itself, as far as it matters for last resource commit. The texts are only compared, and
 * are empty where the database does not tell.
 *
 * @param run identifies the server's run from one start to the next. A restore or a failover ends it
 * @param timeline identifies the server's history. A promotion or a point-in-time recovery begins another one
 * @param synchronous whether a commit is acknowledged only when a standby has it, so that a failover loses none
 * @param table identifies the table of decisions, which is another one after it was dropped and created again
 * @param unsuitable why last resource commit is not known to be as safe here as a decision by the group; empty if the
 *     configuration is on the allow-list
 * @param weakness what can go wrong if the database has to decide all the same, as full sentences
 */
public record ServerState(
        String run, String timeline, boolean synchronous, String table, String unsuitable, String weakness) {

    /** What holds for every database that does not show a restore. */
    public static final String RESTORE_UNNOTICED =
            "A restore from a backup or a failover is not detected, and may leave the last transactions committed"
                    + " only in the other databases.";

    /** The reason against a server on which a standby is seen. */
    public static final String HAS_STANDBY =
            "it has a standby or a physical replication slot, and a failover could lose decisions";

    /** How the reason begins against a server on which only the role of a standby is seen. */
    public static final String MAY_HAVE_STANDBY = "it may have a standby that is not connected now";

    static final String NOT_POSTGRESQL = "last resource commit is only proven safe on PostgreSQL";

    /** Returns the state of a database about which nothing is known. */
    public static ServerState unknown(String weakness) {
        return ofRun("", weakness);
    }

    /** Returns the state of a database of which only the run of its server is known. */
    public static ServerState ofRun(String run, String weakness) {
        return new ServerState(run, "", false, "", NOT_POSTGRESQL, weakness);
    }
}
