package io.nemcon.xa.decision;

import io.nemcon.client.risk.RiskKind;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a database server that matter for last resource commit. The ids are only compared for equality, and
 * are empty if the database does not provide them.
 *
 * @param incarnation identifies the server's run from one start to the next. A restore or a failover changes it
 * @param timeline identifies the server's history. A promotion or a point-in-time recovery begins another one
 * @param standbys which of them a commit waits for
 * @param decisionTableId identifies the decision table, and changes when the table is dropped and recreated
 * @param unsuitableReason why last resource commit on this server is not known to be as safe as the coordinator's log;
 *     empty if it is safe
 * @param riskDescription says, in full sentences, what can go wrong if the database has to be the last resource anyway
 * @param risk the kind of that risk; null unless it is known to exist
 */
public record ServerState(
        String incarnation,
        String timeline,
        Standbys standbys,
        String decisionTableId,
        String unsuitableReason,
        String riskDescription,
        @Nullable RiskKind risk) {

    /** The standbys that have every acknowledged commit. */
    public enum Standbys {
        NONE_SYNCHRONOUS,
        /** A failover loses no commit only if the right standby takes over. */
        SOME_SYNCHRONOUS,
        ALL_SYNCHRONOUS
    }

    /** A state without a known risk. */
    public ServerState(
            String incarnation,
            String timeline,
            Standbys standbys,
            String decisionTableId,
            String unsuitableReason,
            String riskDescription) {
        this(incarnation, timeline, standbys, decisionTableId, unsuitableReason, riskDescription, null);
    }

    /** Whether a commit is acknowledged only when a standby has it. */
    public boolean synchronousReplication() {
        return standbys != Standbys.NONE_SYNCHRONOUS;
    }

    /** The risk of a database in which commits are not counted, because it has several primaries. */
    public static final String UNDETECTED_RESTORE_WARNING =
            "A restore from a backup or a failover is not detected, and may leave the last transactions committed"
                    + " only in the other databases.";

    /** The reason why a server with a visible standby is not used as the last resource. */
    public static final String REASON_HAS_STANDBY =
            "it has a standby or a physical replication slot, and a failover could lose decisions";

    /**
     * The start of the reason why a server is not used as the last resource if it has a replication role but no visible
     * standby.
     */
    public static final String REASON_MAY_HAVE_STANDBY = "it may have a standby that is not connected now";

    /** The reason if the server does not tell how it forces and replicates its commits. */
    public static final String REASON_UNREADABLE = "the server's replication status can't be read";

    static final String REASON_NOT_POSTGRESQL = "last resource commit is only proven safe on PostgreSQL";

    /** Returns the state of a database about which nothing is known. */
    public static ServerState unknown(String riskDescription) {
        return ofIncarnation("", riskDescription);
    }

    /** Returns the state of a database for which only the server's incarnation is known. */
    public static ServerState ofIncarnation(String incarnation, String riskDescription) {
        return new ServerState(incarnation, "", Standbys.NONE_SYNCHRONOUS, "", REASON_NOT_POSTGRESQL, riskDescription);
    }

    /** Returns the state of a database that is known not to force its commits to disk. */
    public static ServerState ofUnforcedCommits(String incarnation, String riskDescription) {
        return new ServerState(
                incarnation,
                "",
                Standbys.NONE_SYNCHRONOUS,
                "",
                REASON_NOT_POSTGRESQL,
                riskDescription,
                RiskKind.UNFORCED_COMMITS);
    }
}
