package io.nemcon.simulation.planted;

import org.jspecify.annotations.Nullable;

/**
 * The bugs that can be planted in the product, to test that the simulation finds them (mutation testing). They are
 * typical mistakes of transaction coordinators. At most one is active at a time.
 */
public enum PlantedBug {
    // Bugs in the ledger, the coordinator's replicated state machine.
    ENDED_SESSION_MAY_STILL_COMMIT("a client may still commit after its session has ended"),
    SECOND_DECISION_OVERRIDES_FIRST("DECIDE does not check for an earlier decision"),
    ABORT_IS_NOT_RECORDED("an abort is acknowledged but not recorded, so the transaction stays pending"),
    COMMITS_FORGOTTEN_AT_SESSION_END("a session's commit decisions are forgotten when it ends"),
    COMMIT_BELOW_WATERMARK_READS_AS_ABORTED(
            "even committed transactions count as aborted below the session's watermark"),
    AGENT_STAYS_REGISTERED_AFTER_SESSION_END("an ended session remains the recovery agent of its resources"),
    REPLICA_USES_ITS_OWN_CLOCK("a node applies a log entry with its own time instead of the entry's"),
    SNAPSHOT_LOSES_TRANSACTION_OUTCOMES("a snapshot does not hold the committed transactions"),
    SESSIONS_OF_ONE_LOG_ENTRY_SHARE_ID("two sessions that one log entry opens get the same id"),
    NEW_LEADER_CHANGES_GROUP_ID("each new leader gives the group a new id"),
    TRANSACTION_FINISHES_WITH_FIRST_BRANCH("a transaction counts as finished as soon as one branch is reported"),
    OUTCOMES_PURGED_BEFORE_RECOVERY_SCAN("outcomes are forgotten before every resource was scanned"),
    SESSION_END_HIDES_LOGGED_OUTCOME("DECIDE reports an ended session without looking up the logged outcome"),
    OPERATOR_MAY_CONTRADICT_DECISION("an operator's resolution is not refused although there is a decision"),
    STALE_AGENT_REGISTRATION_ACCEPTED("a delayed agent registration or withdrawal overrides a newer one"),

    // Bugs in distributed locks.
    COMMIT_IGNORES_LOST_LOCKS("a commit decision does not check that the transaction's locks are still held"),
    LOCK_RELEASED_BEFORE_PHASE_TWO("a lock is released at the decision, before all branches have committed"),
    LOCK_NEVER_RELEASED_AFTER_COMMIT("a lock is never released once a transaction has committed under it"),
    LOCK_GRANTED_TWICE("the next waiter gets a lock that is still held"),
    LOCK_REQUEST_GRANTED_AFTER_ITS_RELEASE(
            "a lock request that arrives after its release is granted and never released"),
    LOCK_RELEASED_WHILE_LAST_RESOURCE_IN_DOUBT(
            "a lock ends with its session, although the last resource may still commit under it"),
    LOCK_RELEASED_WHILE_BRANCH_IS_PREPARED(
            "a lock is released after the last resource commit, while another branch is still prepared"),
    SESSION_LOCK_RELEASED_WHILE_COMMIT_IN_DOUBT(
            "a session's lock is released although the last resource may still commit under it"),

    // Bugs in undo mode.
    LOCK_RELEASED_BEFORE_UNDO("a lock is released at the abort, before the visible changes are undone"),
    JOINED_SERVICE_LOCK_RELEASED_BEFORE_UNDO(
            "a joined service's lock is released at the abort, before its changes are undone"),
    UNDO_BRANCH_NOT_REGISTERED_BEFORE_PREPARE(
            "changes become visible before their branch is registered with the coordinator"),
    UNCONFIRMED_UNDO_REPORTED_AS_FINISHED("a branch is reported as undone although its database did not respond"),
    UNPREPARED_BRANCH_ASSUMED_UNDONE("an agent treats a branch that may still be prepared later as undone"),
    PREPARE_ACCEPTED_AFTER_UNDO("a branch can still be prepared after it was undone"),
    UNDO_PREPARE_MARKS_BRANCH_COMMITTED("prepare in undo mode records the branch as committed"),
    ROW_WRITABLE_BEFORE_UNDO_COMPLETES("others may write a row as soon as its undo begins, before it is restored"),

    // Bugs in last resource commit.
    DECISION_LOOKUP_DOES_NOT_FENCE_LATE_COMMIT(
            "a missing decision row counts as an abort, but nothing prevents a late commit"),
    UNREPLICATED_DECISION_ROW_TRUSTED("a decision row is trusted before the synchronous standby has it"),
    LOST_DECISION_ROW_TREATED_AS_ROLLBACK(
            "a missing decision row counts as a rollback, although the table may have lost it"),
    RESTORED_SERVER_ASSUMED_TO_HAVE_ALL_DECISIONS(
            "a server that was restored or promoted is trusted to have all its decisions"),
    LOST_LAST_RESOURCE_REPLY_TREATED_AS_ROLLBACK(
            "a last resource commit whose connection broke is assumed to have rolled back"),
    LAST_RESOURCE_COMMITS_DESPITE_ABORT_ROW("the last resource commits although its decision row was refused"),
    AGENT_ABORTS_BEFORE_LAST_RESOURCE_RESPONDS("an agent assumes an abort before the last resources have responded"),
    DECISION_ROW_DELETED_BEFORE_PHASE_TWO("a decision row is deleted before all branches have committed"),
    ABORT_ROW_DELETED_WHILE_COMMIT_MAY_ARRIVE(
            "the row that blocks a late commit is deleted while that commit may still arrive"),
    LAST_RESOURCE_COMMITS_BEFORE_ALL_PREPARED("the last resource commits as soon as the first branch is prepared"),

    // Bugs in coordinator nodes and session leases.
    RESULTS_OF_BATCHED_COMMANDS_SWAPPED("the results of commands that share an entry are mixed up"),
    OLD_SESSION_SURVIVES_EMBEDDED_RESTART(
            "a restarted embedded ledger keeps its former session until the lease expires"),
    NEW_LEADER_SHORTENS_SESSION_LEASES("a new leader grants sessions less than their time to live"),
    READS_SKIP_QUORUM_CHECK("queries are answered without a read index"),
    STALE_NODE_PRESUMES_ABORT("a node that knows nothing of a transaction says that it is aborted"),
    HEARTBEAT_ACKNOWLEDGED_WITHOUT_QUORUM("a leader acknowledges heartbeats without confirming that it leads"),
    NEW_LEADER_STARTS_NO_SESSION_LEASES("a new leader starts no leases for the existing sessions"),
    DISCONNECT_ENDS_SESSION_IMMEDIATELY("a lost connection ends the session at once"),
    SESSIONS_NEVER_EXPIRE("sessions of dead processes live for ever"),
    LEDGER_TIME_FOLLOWS_WALL_CLOCK("a wall clock that is set back stops the ledger's time"),
    LEASES_OUTLIVE_LEADERSHIP("a deposed leader keeps its leases and uses them when it leads again"),

    // Bugs in the application that owns the transaction.
    ROLLS_BACK_ON_DECISION_TIMEOUT("an unanswered DECIDE is followed by a rollback"),
    REPORTS_ROLLBACK_ON_DECISION_TIMEOUT("an unanswered DECIDE is reported as a rollback"),
    COMMITS_ON_DECISION_TIMEOUT("an unanswered DECIDE is followed by a commit"),
    COMMITS_BEFORE_DECISION_IS_LOGGED("branches are committed as soon as all have voted"),
    REFUSED_PREPARE_IGNORED("a branch that votes NO is left out, the others commit"),
    UNANSWERED_PREPARE_COUNTS_AS_YES("a prepare without an answer counts as YES"),
    DECISION_LISTS_ONLY_FIRST_BRANCH("the decision names the first branch only"),
    DECISION_OMITS_COMMIT_MARKERS("the decision does not contain the commit markers of its branches"),
    LOST_DECISION_REPLY_TREATED_AS_ABORT("a DECIDE whose reply is lost counts as refused"),
    TIMEOUT_ROLLS_BACK_DURING_COMMIT("the timeout rolls back a transaction whose commit has begun"),
    PARALLEL_BRANCH_RESPONSES_SWAPPED("the responses of branches that are called in parallel are mixed up"),
    TRANSACTION_NUMBERS_REUSED("a transaction's sequence number is used a second time"),
    IN_DOUBT_ONE_PHASE_REPORTED_AS_COMMITTED("an unanswered one-phase commit is reported as committed"),
    IN_DOUBT_ONE_PHASE_REPORTED_AS_ROLLED_BACK("an unanswered one-phase commit is reported as rolled back"),
    SESSION_KEYS_COLLIDE("two processes open their sessions with the same key"),
    DECIDES_AFTER_FIRST_VOTE("the decision does not wait for the remaining votes"),
    WATERMARK_SKIPS_OPEN_TRANSACTIONS("a session's watermark advances past transactions that are still open"),

    // Bugs in transactions that other services join.
    COMMIT_IGNORES_SERVICES_THAT_JOINED_LATE(
            "a commit is accepted although a service joined after the votes were requested"),
    JOIN_ACCEPTED_AFTER_DECISION("a service can join a transaction that is already decided"),
    NEW_LEADER_DOES_NOT_WAIT_FOR_SERVICES("a new leader decides before the services have reported their calls"),
    NEW_LEADER_FORGETS_ADMITTED_CALLS("a new leader takes the repeat of an earlier call for a new one"),
    JOINED_SERVICES_SHARE_BRANCH_NUMBERS("two joined sessions get the same branch numbers"),
    LAST_JOINED_SERVICE_NOT_ASKED_TO_PREPARE("the last of several joined sessions is not asked for its vote"),
    REFUSED_PREPARE_OF_JOINED_SERVICE_IGNORED("a session that joined and votes NO is left out, the others commit"),
    DECISION_OMITS_BRANCHES_OF_JOINED_SERVICES("the decision names the owner's branches only"),
    SERVICE_PREPARES_WHILE_CALLS_ARE_RUNNING("a joined service votes while its threads still work in the transaction"),
    PREPARED_SERVICE_ROLLS_BACK_ON_TIMEOUT("a joined service that voted YES rolls back if no decision arrives in time"),
    SERVICE_VOTES_READ_ONLY_ON_UNKNOWN_TRANSACTION(
            "a service votes read-only instead of NO on a transaction that it does not know"),
    CALLER_COMMITS_WITHOUT_JOINED_SERVICES("an application commits as if it had not propagated its transaction"),
    COMMIT_DOES_NOT_WAIT_FOR_SERVICES("the leader says that phase two is over as soon as the transaction is decided"),
    PENDING_OUTCOME_TREATED_AS_ABORT("a transaction whose votes are still being collected is reported as aborted"),

    // Bugs in service discovery, watches and reads.
    SERVICE_INSTANCES_OUTLIVE_THEIR_SESSION("service instances stay registered after their session has ended"),
    RECONNECTED_WATCH_SKIPS_MISSED_EVENTS("a watch skips the events that happened while it was disconnected"),
    SESSION_READS_NOT_MONOTONIC("a node that is behind answers a session that has seen more"),
    READ_IGNORES_STALENESS_LIMIT("a read is answered and accepted however stale its state is"),

    // Bugs in recovery agents.
    AGENT_ROLLS_BACK_UNDECIDED_BRANCHES("an agent rolls back the branches of undecided transactions"),
    AGENT_COMMITS_UNDECIDED_BRANCHES("an agent commits the branches of undecided transactions"),
    AGENT_ROLLS_BACK_ALL_BRANCHES_OF_DEAD_APP(
            "an agent rolls back a dead application's branches, whatever was decided"),
    BROKERS_COMMIT_BESIDE_DATABASES("an application commits its brokers in parallel with its databases"),
    BROKERS_IGNORE_DATABASES_OF_SERVICES("a process commits its brokers without waiting for the other processes"),
    AGENT_COMMITS_BROKERS_AT_ONCE("an agent commits a broker's branch without waiting for the databases"),
    AGENT_IGNORES_COMMIT_MARKERS("an agent does not check commit markers"),
    RECOVERY_SCAN_FINDS_NO_BRANCHES("the list of prepared branches comes back empty"),
    AGENT_STOPS_AFTER_ONE_FAILED_SCAN("a short outage of a database stops its recovery for good"),

    // Bugs in database drivers and adapters.
    REUSED_TRANSACTION_ID_TRUSTED_AFTER_CRASH(
            "a commit marker is trusted although its transaction id may have been reused since a crash"),
    LOST_ONE_PHASE_REPLY_TREATED_AS_ROLLBACK(
            "a one-phase commit whose connection broke is assumed to have rolled back"),
    WRITING_BRANCH_VOTES_READ_ONLY("a branch that wrote votes read-only"),
    PREPARE_FAILS_SILENTLY("PREPARE in a failed transaction answers YES"),
    COMMIT_ERROR_TREATED_AS_ROLLBACK("a commit that returns an error is assumed to have rolled back (XAER_RMERR)"),
    MISSING_PREPARED_BRANCH_ASSUMED_COMMITTED(
            "a branch that is no longer prepared is assumed to have committed (XAER_NOTA)"),

    // Bugs in the znode tree that serves ZooKeeper clients.
    UNANSWERED_WRITES_ARE_SENT_AGAIN("a follower forwards writes again whose outcome is unknown"),
    FORWARDED_WRITES_REORDERED("a follower forwards writes while earlier ones wait for their retry"),
    SESSION_ACCEPTS_COMMANDS_FROM_OLD_CONNECTION("a session accepts commands from a connection that it has left"),
    ZOOKEEPER_SYNC_SKIPS_QUORUM_CHECK("a sync is answered without a read index"),
    RECONNECT_DOES_NOT_RENEW_SESSION("a session's timeout is not reset when it reconnects"),
    SESSION_RENEWED_WITHOUT_QUORUM("a leader acknowledges renewals without confirming that it leads"),
    EPHEMERALS_OUTLIVE_THEIR_SESSION("the end of a session leaves its ephemeral nodes"),
    SEQUENTIAL_ZNODE_NUMBERS_REUSED("a sequential node is numbered by counting its siblings, so numbers repeat"),
    ZNODE_REMOVED_WHILE_PINNED_BY_LOCK("a delete or an expiry ignores the pins"),
    DELETED_ZNODE_REMAINS_AFTER_UNPIN("a node whose removal waited for a pin stays when the pin is gone"),
    SNAPSHOT_RESTORE_LOSES_ZNODE_PINS("a tree that is read from a snapshot does not get the pins from the ledger"),
    ZNODE_SNAPSHOT_MISSES_QUEUED_ENTRIES("a snapshot captures the tree before its queued entries are applied"),
    SNAPSHOT_OMITS_FAILED_ZNODE_TREE("a node whose tree has failed takes snapshots without it"),
    FAILED_ZNODE_TREE_STOPS_LEDGER("an entry for a failed tree throws on the ledger's thread");

    private static volatile @Nullable PlantedBug activeBug;

    private final String description;

    PlantedBug(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    public boolean isActive() {
        return activeBug == this;
    }

    static void activate(@Nullable PlantedBug bug) {
        activeBug = bug;
    }
}
