package io.nemcon.core.ledger;

/** Limits of one group. They are constants, because every replica has to refuse alike. */
public final class Limits {

    /** Live sessions in a group. */
    public static final int SESSIONS_ALIVE_MAX = 100_000;
    /** Resources in a group. */
    public static final int RESOURCES_MAX = 10_000;
    /** Agents of one resource. */
    public static final int AGENTS_PER_RESOURCE_MAX = 10_000;
    /** Open incidents. */
    public static final int INCIDENTS_OPEN_MAX = 100_000;

    /** Closed incidents that are kept. The oldest is dropped first. */
    public static final int INCIDENTS_CLOSED_MAX = 10_000;

    /** Records in the audit log. The oldest is dropped first. */
    public static final int AUDIT_ROWS_MAX = 10_000;

    /** Age of a record in the audit log, in milliseconds: one year. */
    public static final long AUDIT_AGE_MS_MAX = 365L * 24 * 3_600_000;

    /** Last resource commits that are remembered as having branches which the group was not told of. */
    static final int UNLISTED_COMMITS_MAX = 10_000;

    /** Refused servers that are remembered for one resource, and as many former primaries. */
    static final int FORMER_SERVERS_MAX = 4;

    /** Decisions of operators that are kept. */
    public static final int RESOLUTIONS_MAX = 100_000;
    /** Decided transactions with unfinished branches. At the limit commits are refused, but rollbacks are not. */
    public static final int UNFINISHED_TRANSACTIONS_MAX = 1_000_000;

    /** Undecided transactions that other sessions have joined. */
    public static final int JOINED_TRANSACTIONS_MAX = 100_000;

    /**
     * Aborted transactions about which last resources are being asked. At the limit, those that agents find wait for a
     * later round. Those that their applications abort are always accepted.
     */
    public static final int SETTLEMENTS_MAX = 100_000;

    /** Results that the group keeps for one session, so that it can answer repeated requests. */
    public static final int RESULTS_PER_SESSION_MAX = 10_000;

    /** Lock requests in a group, granted or waiting. */
    public static final int CLAIMS_MAX = 2_000_000;

    /** Waiters for one lock. */
    public static final int WAITERS_PER_LOCK_MAX = 100_000;

    /** Instances of all services. */
    public static final int INSTANCES_MAX = 200_000;

    /** Instances of one service. */
    public static final int INSTANCES_PER_SERVICE_MAX = 20_000;
    /** Service instances that one session registers. */
    public static final int INSTANCES_PER_SESSION_MAX = 10_000;

    /** Service instances that are mirrored from ZooKeeper's clients, only before ledger version 13. */
    public static final int FOREIGN_INSTANCES_MAX = 10_000;

    /** Estimated bytes of the mirrored instances, only before ledger version 13. */
    public static final int FOREIGN_BYTES_MAX = 32 * 1024 * 1024;

    /** Service instances of Eureka's clients, and those of Consul's, only before ledger version 13. */
    public static final int INSTANCES_PER_PROTOCOL_MAX = 20_000;

    /** Service instances that expire with one log entry. Further ones expire with the next. */
    public static final int INSTANCES_EXPIRED_PER_ENTRY_MAX = 1_000;

    /**
     * Longest time to live of a session, in milliseconds. Until a silent session ends, nobody else can end its
     * transactions.
     */
    public static final int SESSION_TTL_MS_MAX = 3_600_000;

    /**
     * Shortest time to live of a session, in milliseconds. With less, a heartbeat that is slightly late would end it.
     */
    public static final int SESSION_TTL_MS_MIN = 100;

    private Limits() {}
}
