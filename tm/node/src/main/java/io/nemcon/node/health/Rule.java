package io.nemcon.node.health;

/**
 * The kinds of problems, in the order of their rank: the worst comes first, and a cause comes before its effects. The
 * names appear in JSON and in metrics, so they never change.
 */
public enum Rule {
    TWO_GROUPS(Severity.CRITICAL, Area.CLUSTER),
    NOT_FOUNDED(Severity.CRITICAL, Area.CLUSTER),
    DISK_LOST(Severity.CRITICAL, Area.CLUSTER),
    NO_LEADER(Severity.CRITICAL, Area.CLUSTER),
    CERTIFICATE_INVALID(Severity.CRITICAL, Area.CLUSTER),
    INCIDENT(Severity.CRITICAL, Area.INCIDENTS),
    DATABASE_UNREACHABLE(Severity.CRITICAL, Area.DATABASES),
    GROUP_UNREACHABLE(Severity.CRITICAL, Area.DATABASES),
    RECOVERY_STOPPED(Severity.CRITICAL, Area.DATABASES),
    UNDO_LOG_DAMAGED(Severity.CRITICAL, Area.DATABASES),
    BRANCHES_UNFINISHED(Severity.CRITICAL, Area.DATABASES),
    PREPARED_TOO_LONG(Severity.CRITICAL, Area.DATABASES),
    TRANSACTIONS_STUCK(Severity.CRITICAL, Area.TRANSACTIONS),
    PREPARED_NEAR_LIMIT(Severity.CRITICAL, Area.DATABASES),
    QUORUM_AT_RISK(Severity.CRITICAL, Area.CLUSTER),
    DISK_NEARLY_FULL(Severity.CRITICAL, Area.CLUSTER),
    DISK_SLOW(Severity.CRITICAL, Area.CLUSTER),
    MEMORY_BUDGET_FULL(Severity.CRITICAL, Area.CLUSTER),
    TREE_FAILED(Severity.CRITICAL, Area.CLUSTER),
    SERVICE_DOWN(Severity.CRITICAL, Area.SERVICES),
    OUTBOX_BEHIND(Severity.CRITICAL, Area.DATABASES),
    OUTBOX_NOT_DELIVERED(Severity.CRITICAL, Area.DATABASES),
    CHECK_INCOMPLETE(Severity.WARNING, Area.CLUSTER),
    NODE_STARTING(Severity.WARNING, Area.CLUSTER),
    NODE_UNREACHABLE(Severity.WARNING, Area.CLUSTER),
    NODES_PARTITIONED(Severity.WARNING, Area.CLUSTER),
    CLIENTS_PARTITIONED(Severity.WARNING, Area.CLUSTER),
    NODE_BEHIND(Severity.WARNING, Area.CLUSTER),
    TWO_VOTERS(Severity.WARNING, Area.CLUSTER),
    FOUNDING_UNSAFE(Severity.WARNING, Area.CLUSTER),
    CERTIFICATE_EXPIRING(Severity.WARNING, Area.CLUSTER),
    CREDENTIALS_REJECTED(Severity.WARNING, Area.CLUSTER),
    MEMORY_BUDGET_NEARLY_FULL(Severity.WARNING, Area.CLUSTER),
    TREE_NEARLY_FULL(Severity.WARNING, Area.CLUSTER),
    ZOOKEEPER_PORT_NEARLY_FULL(Severity.WARNING, Area.CLUSTER),
    NO_AGENT(Severity.WARNING, Area.DATABASES),
    AGENT_SILENT(Severity.WARNING, Area.DATABASES),
    AGENT_NAME_DIFFERS(Severity.WARNING, Area.DATABASES),
    SCAN_OVERDUE(Severity.WARNING, Area.DATABASES),
    REDO_LOG_BEHIND(Severity.WARNING, Area.DATABASES),
    OUTBOX_FAILING(Severity.WARNING, Area.DATABASES),
    MINOR_INCIDENT(Severity.WARNING, Area.INCIDENTS),
    SERVICE_SUSPECT(Severity.WARNING, Area.SERVICES),
    ROW_WAIT(Severity.WARNING, Area.LOCKS),
    LOCK_WAIT(Severity.WARNING, Area.LOCKS);

    /** How long anything may wait before it is a problem. Decisions are carried out, and locks held, for moments. */
    public static final long WAIT_MAX_MS = 60_000;

    private final Severity severity;
    private final Area area;

    Rule(Severity severity, Area area) {
        this.severity = severity;
        this.area = area;
    }

    public Severity severity() {
        return severity;
    }

    public Area area() {
        return area;
    }
}
