package io.nemcon.simulation.planted;

import static io.nemcon.simulation.fault.FaultKind.BLOCK_ONE_WAY;
import static io.nemcon.simulation.fault.FaultKind.DATABASE_CRASH;
import static io.nemcon.simulation.fault.FaultKind.DATABASE_CRASH_AT_COMMAND;
import static io.nemcon.simulation.fault.FaultKind.DATABASE_LOST_AFTER;
import static io.nemcon.simulation.fault.FaultKind.DATABASE_LOST_BEFORE;
import static io.nemcon.simulation.fault.FaultKind.DATABASE_REFUSED;
import static io.nemcon.simulation.fault.FaultKind.DATABASE_RESTORED;
import static io.nemcon.simulation.fault.FaultKind.DEPOSE;
import static io.nemcon.simulation.fault.FaultKind.ISOLATE_APP;
import static io.nemcon.simulation.fault.FaultKind.ISOLATE_DATABASE;
import static io.nemcon.simulation.fault.FaultKind.KILL_APP;
import static io.nemcon.simulation.fault.FaultKind.KILL_NODE;
import static io.nemcon.simulation.fault.FaultKind.PAUSE_APP;
import static io.nemcon.simulation.fault.FaultKind.PAUSE_NODE;
import static io.nemcon.simulation.fault.FaultKind.REORDER;
import static io.nemcon.simulation.fault.FaultKind.REPEAT;
import static io.nemcon.simulation.fault.FaultKind.SLOW_NETWORK;
import static io.nemcon.simulation.fault.FaultKind.SNAPSHOT;
import static io.nemcon.simulation.fault.FaultKind.STALE_LEADER;
import static io.nemcon.simulation.fault.FaultKind.STANDBY_PROMOTED;
import static io.nemcon.simulation.fault.FaultKind.TREE_FAILS;
import static io.nemcon.simulation.fault.FaultKind.WALL_CLOCK;
import static io.nemcon.simulation.fault.Trigger.Point.COMMIT_PREPARED;
import static io.nemcon.simulation.fault.Trigger.Point.LAST_RESOURCE_COMMIT;
import static io.nemcon.simulation.fault.Trigger.Point.ONE_PHASE_COMMIT;
import static io.nemcon.simulation.fault.Trigger.Point.PREPARE;
import static io.nemcon.simulation.fault.Trigger.Point.UNDO_VOTE;
import static io.nemcon.simulation.planted.DirectedScenario.scenario;
import static io.nemcon.simulation.planted.FaultInjection.fault;
import static io.nemcon.simulation.planted.Workload.lastingSeconds;

/**
 * Maps each planted bug to a scenario that is designed to expose it, for the tests and for {@code nemcon simulate
 * --planted}.
 *
 * <p>Periods and durations are in milliseconds. They are chosen to fit the simulation's timeouts: a session expires
 * after 4 s without a heartbeat or 1 s without a connection, a request to the ledger times out after 1.5 s, and a
 * database command after 2 s.
 *
 * <p>A scenario should find its bug with most seeds. If it stops doing so, aim its faults better instead of looking for
 * another seed.
 */
final class ScenarioCatalogue {

    private ScenarioCatalogue() {}

    static DirectedScenario scenarioOf(PlantedBug bug) {
        return switch (bug) {
            // Scenarios for commit and recovery.
            case COMMITS_BEFORE_DECISION_IS_LOGGED,
                    DECISION_LISTS_ONLY_FIRST_BRANCH,
                    WRITING_BRANCH_VOTES_READ_ONLY,
                    REPLICA_USES_ITS_OWN_CLOCK,
                    TRANSACTION_NUMBERS_REUSED,
                    DECIDES_AFTER_FIRST_VOTE -> scenario("no faults", lastingSeconds(4));
            // The database is down until the session has expired, or agents would finish the commit before that.
            case COMMITS_FORGOTTEN_AT_SESSION_END, AGENT_ROLLS_BACK_ALL_BRANCHES_OF_DEAD_APP ->
                scenario("session expires in phase two", lastingSeconds(10))
                        .injectEvery(5_000, COMMIT_PREPARED, fault(DATABASE_CRASH, 2_500), fault(KILL_APP, 500));
            case AGENT_STAYS_REGISTERED_AFTER_SESSION_END,
                    RECOVERY_SCAN_FINDS_NO_BRANCHES,
                    SESSIONS_NEVER_EXPIRE,
                    DISCONNECT_ENDS_SESSION_IMMEDIATELY ->
                scenario("owner dies in phase two", lastingSeconds(10).withServiceDiscovery())
                        .injectEvery(2_500, COMMIT_PREPARED, fault(KILL_APP, 500));
            case SESSION_KEYS_COLLIDE,
                    SERVICE_INSTANCES_OUTLIVE_THEIR_SESSION,
                    ENDED_SESSION_MAY_STILL_COMMIT,
                    SECOND_DECISION_OVERRIDES_FIRST ->
                scenario("session expires in phase one", lastingSeconds(20).withServiceDiscovery())
                        .injectEvery(7_000, PREPARE, fault(PAUSE_APP, 6_000).afterCommandIsSent());
            case SESSION_END_HIDES_LOGGED_OUTCOME, LOST_DECISION_REPLY_TREATED_AS_ABORT ->
                scenario(
                                "owner loses its decision and its session",
                                lastingSeconds(30).singleNode())
                        .injectEvery(
                                8_000,
                                PREPARE,
                                fault(PAUSE_NODE, 300),
                                fault(ISOLATE_APP, 6_000).afterMs(100));
            case ROLLS_BACK_ON_DECISION_TIMEOUT,
                    REPORTS_ROLLBACK_ON_DECISION_TIMEOUT,
                    COMMITS_ON_DECISION_TIMEOUT,
                    TIMEOUT_ROLLS_BACK_DURING_COMMIT ->
                scenario(
                                "ledger is unavailable for the decision",
                                lastingSeconds(40).singleNode())
                        .injectEvery(20_000, PREPARE, fault(PAUSE_NODE, 17_000));
            case REFUSED_PREPARE_IGNORED, PREPARE_FAILS_SILENTLY ->
                scenario("prepare is refused", lastingSeconds(5)).injectEvery(500, PREPARE, fault(DATABASE_REFUSED));
            case UNANSWERED_PREPARE_COUNTS_AS_YES ->
                scenario("database is unreachable in phase one", lastingSeconds(20))
                        .injectEvery(10_000, PREPARE, fault(DATABASE_CRASH, 8_000));
            case WATERMARK_SKIPS_OPEN_TRANSACTIONS ->
                scenario("slow network", lastingSeconds(10).threadsPerApp(4)).injectThroughout(SLOW_NETWORK, 100);
            case BROKERS_COMMIT_BESIDE_DATABASES ->
                scenario(
                        "broker beside databases",
                        lastingSeconds(4).databases(3).xaDatabases(1));
            case BROKERS_IGNORE_DATABASES_OF_SERVICES ->
                scenario(
                        "brokers in services",
                        lastingSeconds(6).databases(3).xaDatabases(1).withJoinedServices());
            case AGENT_COMMITS_BROKERS_AT_ONCE ->
                scenario(
                                "database is down in phase two",
                                lastingSeconds(30).databases(3).xaDatabases(1).maxThinkTimeMs(50))
                        .injectEvery(
                                7_000,
                                COMMIT_PREPARED,
                                fault(DATABASE_CRASH, 5_000).onTarget(1),
                                fault(KILL_APP, 500));
            case DECISION_OMITS_COMMIT_MARKERS, AGENT_IGNORES_COMMIT_MARKERS ->
                scenario("branch is committed but not reported", lastingSeconds(10))
                        .injectEvery(
                                2_500, COMMIT_PREPARED, fault(KILL_APP, 500).afterCommandIsSent());
            case LOST_ONE_PHASE_REPLY_TREATED_AS_ROLLBACK ->
                scenario("reply to a one-phase commit is lost", lastingSeconds(6))
                        .injectEvery(500, ONE_PHASE_COMMIT, fault(DATABASE_LOST_AFTER));
            case IN_DOUBT_ONE_PHASE_REPORTED_AS_COMMITTED, IN_DOUBT_ONE_PHASE_REPORTED_AS_ROLLED_BACK ->
                scenario(
                                "database dies at a one-phase commit",
                                lastingSeconds(70).threadsPerApp(1))
                        .injectEvery(
                                12_000,
                                ONE_PHASE_COMMIT,
                                fault(DATABASE_CRASH_AT_COMMAND, 10_000).withAmount(0));
            case REUSED_TRANSACTION_ID_TRUSTED_AFTER_CRASH ->
                scenario("restarted database reuses a transaction id", lastingSeconds(10))
                        .injectEvery(
                                2_000,
                                ONE_PHASE_COMMIT,
                                fault(DATABASE_CRASH, 10),
                                fault(PAUSE_APP, 1_000).afterCommandIsSent());
            case NEW_LEADER_SHORTENS_SESSION_LEASES, NEW_LEADER_STARTS_NO_SESSION_LEASES ->
                scenario("leader and application die together", lastingSeconds(10))
                        .injectEvery(
                                3_000,
                                PREPARE,
                                fault(KILL_NODE, 1_000),
                                fault(KILL_APP, 1_000).afterCommandIsSent());
            case AGENT_STOPS_AFTER_ONE_FAILED_SCAN ->
                scenario("database is down for a recovery scan", lastingSeconds(8))
                        .injectEvery(8_000, fault(DATABASE_CRASH, 6_000).afterMs(1_000))
                        .injectEvery(8_000, COMMIT_PREPARED, fault(DATABASE_CRASH, 6_000), fault(KILL_APP, 500));
            case AGENT_COMMITS_UNDECIDED_BRANCHES ->
                scenario(
                                "owner dies before its last resource commits",
                                lastingSeconds(10).withLastResource())
                        .injectEvery(2_500, PREPARE, fault(KILL_APP, 500).afterCommandIsSent());

            // Scenarios for the ledger, leader changes and reads.
            case SESSIONS_OF_ONE_LOG_ENTRY_SHARE_ID, RESULTS_OF_BATCHED_COMMANDS_SWAPPED ->
                scenario(
                                "applications start together",
                                lastingSeconds(5).apps(6).threadsPerApp(1))
                        .injectEvery(
                                1_000,
                                fault(KILL_APP, 100),
                                fault(KILL_APP, 100).onTarget(1),
                                fault(KILL_APP, 100).onTarget(2),
                                fault(KILL_APP, 100).onTarget(3));
            case OPERATOR_MAY_CONTRADICT_DECISION ->
                scenario("operator resolves transactions", lastingSeconds(15).withOperatorActions())
                        .injectThroughout(SLOW_NETWORK, 50);
            case STALE_AGENT_REGISTRATION_ACCEPTED ->
                scenario(
                                "registrations of agents are reordered",
                                lastingSeconds(3).apps(4).threadsPerApp(0).reopenDataSourcesWithinMs(200))
                        .injectThroughout(REPEAT, 700);
            case SNAPSHOT_LOSES_TRANSACTION_OUTCOMES, NEW_LEADER_CHANGES_GROUP_ID ->
                scenario("leader restarts from a snapshot", lastingSeconds(8))
                        .injectEvery(
                                3_000, fault(SNAPSHOT), fault(KILL_NODE, 500).afterMs(200));
            case LEASES_OUTLIVE_LEADERSHIP ->
                scenario("leadership moves back and forth", lastingSeconds(30).threadsPerApp(1))
                        .injectEvery(2_500, fault(DEPOSE));
            case READS_SKIP_QUORUM_CHECK, STALE_NODE_PRESUMES_ABORT, HEARTBEAT_ACKNOWLEDGED_WITHOUT_QUORUM ->
                scenario(
                                "deposed leader keeps answering",
                                lastingSeconds(20).apps(3).withLedgerReads())
                        .injectEvery(4_000, fault(STALE_LEADER, 3_500).withAmount(50));
            case RECONNECTED_WATCH_SKIPS_MISSED_EVENTS ->
                scenario(
                                "watcher is cut off",
                                lastingSeconds(15).apps(3).threadsPerApp(0).withServiceDiscovery())
                        .injectEvery(3_000, fault(KILL_NODE, 1_000), fault(PAUSE_APP, 2_000));
            case LEDGER_TIME_FOLLOWS_WALL_CLOCK ->
                scenario("wall clock is set back", lastingSeconds(5))
                        .injectEvery(2_000, fault(WALL_CLOCK).withAmount(-1_000));
            case OLD_SESSION_SURVIVES_EMBEDDED_RESTART ->
                scenario("embedded ledger restarts", lastingSeconds(5).withEmbeddedLedger())
                        .injectEvery(2_000, fault(KILL_APP, 200));
            case READ_IGNORES_STALENESS_LIMIT, SESSION_READS_NOT_MONOTONIC ->
                scenario(
                                "readers fail over to a stale follower",
                                lastingSeconds(25).apps(4).threadsPerApp(1).withLedgerReads())
                        .injectEvery(
                                25_000,
                                fault(BLOCK_ONE_WAY, 25_000).onTarget(1),
                                fault(BLOCK_ONE_WAY, 25_000).onTarget(2))
                        .injectEvery(4_000, fault(KILL_NODE, 1_500).afterMs(2_000));
            case OUTCOMES_PURGED_BEFORE_RECOVERY_SCAN ->
                scenario("session ends while a database is down", lastingSeconds(14))
                        .injectEvery(
                                14_000,
                                fault(DATABASE_CRASH, 12_000),
                                fault(KILL_APP, 500).afterMs(1_000));
            case PARALLEL_BRANCH_RESPONSES_SWAPPED ->
                scenario(
                        "read-only XA branches vote beside writers",
                        lastingSeconds(10).maxThinkTimeMs(200).databases(3).xaDatabases(3));

            // Scenarios for distributed locks.
            case COMMIT_ERROR_TREATED_AS_ROLLBACK, MISSING_PREPARED_BRANCH_ASSUMED_COMMITTED ->
                scenario(
                                "commit of a prepared branch is lost",
                                lastingSeconds(6).lockingTransactionPercent(100))
                        .injectEvery(500, COMMIT_PREPARED, fault(DATABASE_LOST_BEFORE));
            case LOCK_RELEASED_BEFORE_PHASE_TWO, LOCK_NEVER_RELEASED_AFTER_COMMIT, LOCK_GRANTED_TWICE ->
                scenario("contended locks", lastingSeconds(8).threadsPerApp(3).lockingTransactionPercent(100))
                        .injectThroughout(SLOW_NETWORK, 30);
            case COMMIT_IGNORES_LOST_LOCKS ->
                scenario(
                                "lock holder loses its session",
                                lastingSeconds(100)
                                        .threadsPerApp(3)
                                        .maxThinkTimeMs(50)
                                        .lockingTransactionPercent(100))
                        .injectThroughout(SLOW_NETWORK, 30)
                        .injectEvery(
                                6_000,
                                fault(PAUSE_APP, 5_000),
                                fault(PAUSE_APP, 5_000).onTarget(1));
            case LOCK_RELEASED_WHILE_LAST_RESOURCE_IN_DOUBT,
                    LOCK_RELEASED_WHILE_BRANCH_IS_PREPARED,
                    SESSION_LOCK_RELEASED_WHILE_COMMIT_IN_DOUBT ->
                scenario(
                                "lock holder dies after the last resource commit",
                                lastingSeconds(40).withLastResource().lockingTransactionPercent(100))
                        .injectEvery(
                                4_000,
                                LAST_RESOURCE_COMMIT,
                                fault(KILL_APP, 500).afterCommandIsSent());
            case COMMIT_BELOW_WATERMARK_READS_AS_ABORTED ->
                scenario(
                        "outcomes are read under load",
                        lastingSeconds(10)
                                .withLedgerReads()
                                .lockingTransactionPercent(50)
                                .withLastResource()
                                .databases(3));
            case TRANSACTION_FINISHES_WITH_FIRST_BRANCH ->
                scenario(
                                "lock holder and database die in phase two",
                                lastingSeconds(20).lockingTransactionPercent(100))
                        .injectEvery(5_000, COMMIT_PREPARED, fault(DATABASE_CRASH, 4_000), fault(KILL_APP, 500));
            case LOCK_REQUEST_GRANTED_AFTER_ITS_RELEASE ->
                scenario(
                                "lock requests time out during elections",
                                lastingSeconds(20).threadsPerApp(8).lockingTransactionPercent(100))
                        .injectEvery(1_200, fault(KILL_NODE, 500));

            // Scenarios for undo mode.
            case LOCK_RELEASED_BEFORE_UNDO,
                    UNDO_BRANCH_NOT_REGISTERED_BEFORE_PREPARE,
                    UNDO_PREPARE_MARKS_BRANCH_COMMITTED ->
                scenario(
                                "lock holder dies after a vote in undo mode",
                                lastingSeconds(20).undoDatabases(2).lockingTransactionPercent(100))
                        .injectEvery(
                                5_000,
                                UNDO_VOTE,
                                fault(KILL_APP, 500).afterCommandIsSent(),
                                fault(DATABASE_CRASH, 3_000).afterMs(30));
            case JOINED_SERVICE_LOCK_RELEASED_BEFORE_UNDO ->
                scenario(
                                "joined transaction fails in undo mode",
                                lastingSeconds(30)
                                        .apps(3)
                                        .withJoinedServices()
                                        .undoDatabases(2)
                                        .lockingTransactionPercent(60))
                        .injectEvery(3_000, UNDO_VOTE, fault(KILL_APP, 500).afterCommandIsSent());
            case UNCONFIRMED_UNDO_REPORTED_AS_FINISHED ->
                scenario(
                                "database is unreachable for the undo",
                                lastingSeconds(40).undoDatabases(2).lockingTransactionPercent(100))
                        .injectEvery(
                                14_000,
                                UNDO_VOTE,
                                fault(ISOLATE_DATABASE, 12_000).withAmount(2).afterCommandIsSent());
            case UNPREPARED_BRANCH_ASSUMED_UNDONE, PREPARE_ACCEPTED_AFTER_UNDO ->
                scenario(
                                "vote arrives after the undo",
                                lastingSeconds(24).undoDatabases(2).lockingTransactionPercent(100))
                        .injectEvery(8_000, UNDO_VOTE, fault(PAUSE_APP, 7_000));
            case ROW_WRITABLE_BEFORE_UNDO_COMPLETES ->
                scenario(
                                "writers wait for rows that are undone",
                                lastingSeconds(35)
                                        .undoDatabases(2)
                                        .accountsPerDatabase(2)
                                        .threadsPerApp(3))
                        .injectEvery(
                                1_500,
                                UNDO_VOTE,
                                fault(DATABASE_LOST_AFTER),
                                fault(PAUSE_APP, 800).afterCommandIsSent())
                        .injectThroughout(SLOW_NETWORK, 10);

            // Scenarios for last resource commit.
            case DECISION_LOOKUP_DOES_NOT_FENCE_LATE_COMMIT,
                    LAST_RESOURCE_COMMITS_DESPITE_ABORT_ROW,
                    ABORT_ROW_DELETED_WHILE_COMMIT_MAY_ARRIVE ->
                scenario(
                                "last resource commit arrives late",
                                lastingSeconds(80).threadsPerApp(1).withLastResource())
                        .injectEvery(20_000, LAST_RESOURCE_COMMIT, fault(PAUSE_APP, 18_000));
            case AGENT_ROLLS_BACK_UNDECIDED_BRANCHES,
                    AGENT_ABORTS_BEFORE_LAST_RESOURCE_RESPONDS,
                    DECISION_ROW_DELETED_BEFORE_PHASE_TWO ->
                scenario(
                                "owner dies at the last resource commit",
                                lastingSeconds(10).withLastResource())
                        .injectEvery(
                                3_000,
                                LAST_RESOURCE_COMMIT,
                                fault(KILL_APP, 500).afterCommandIsSent());
            case LOST_LAST_RESOURCE_REPLY_TREATED_AS_ROLLBACK ->
                scenario(
                                "reply to the last resource commit is lost",
                                lastingSeconds(6).withLastResource())
                        .injectEvery(1_000, LAST_RESOURCE_COMMIT, fault(DATABASE_LOST_AFTER));
            case LAST_RESOURCE_COMMITS_BEFORE_ALL_PREPARED ->
                scenario(
                                "prepare is refused beside a last resource",
                                lastingSeconds(6).databases(3).withLastResource())
                        .injectEvery(500, PREPARE, fault(DATABASE_REFUSED));
            case UNREPLICATED_DECISION_ROW_TRUSTED ->
                scenario(
                                "standby is promoted without the decision",
                                lastingSeconds(20).withLastResource().withStandbyDatabases())
                        .injectEvery(6_000, LAST_RESOURCE_COMMIT, fault(STANDBY_PROMOTED, 4_000));
            case LOST_DECISION_ROW_TREATED_AS_ROLLBACK, RESTORED_SERVER_ASSUMED_TO_HAVE_ALL_DECISIONS ->
                scenario("restore loses the decision", lastingSeconds(10).withLastResource())
                        .injectEvery(
                                3_000,
                                LAST_RESOURCE_COMMIT,
                                fault(DATABASE_RESTORED, 100).withAmount(1));

            // Scenarios for transactions that other services join.
            case ABORT_IS_NOT_RECORDED,
                    COMMIT_IGNORES_SERVICES_THAT_JOINED_LATE,
                    JOIN_ACCEPTED_AFTER_DECISION,
                    JOINED_SERVICES_SHARE_BRANCH_NUMBERS,
                    LAST_JOINED_SERVICE_NOT_ASKED_TO_PREPARE,
                    DECISION_OMITS_BRANCHES_OF_JOINED_SERVICES,
                    SERVICE_PREPARES_WHILE_CALLS_ARE_RUNNING,
                    CALLER_COMMITS_WITHOUT_JOINED_SERVICES ->
                scenario(
                        "joins race with the commit",
                        lastingSeconds(8).apps(3).withJoinedServices().maxThinkTimeMs(200));
            case NEW_LEADER_DOES_NOT_WAIT_FOR_SERVICES, NEW_LEADER_FORGETS_ADMITTED_CALLS ->
                scenario(
                                "leaders change during calls",
                                lastingSeconds(20)
                                        .apps(3)
                                        .threadsPerApp(4)
                                        .withJoinedServices()
                                        .maxThinkTimeMs(50))
                        .injectThroughout(SLOW_NETWORK, 10)
                        .injectEvery(900, fault(DEPOSE))
                        .injectEvery(7_000, fault(STALE_LEADER, 1_500).withAmount(50));
            case COMMIT_DOES_NOT_WAIT_FOR_SERVICES ->
                scenario(
                                "joined commits are slow",
                                lastingSeconds(8).apps(3).withJoinedServices().maxThinkTimeMs(100))
                        .injectThroughout(SLOW_NETWORK, 30);
            case REFUSED_PREPARE_OF_JOINED_SERVICE_IGNORED ->
                scenario("joined branch is refused", lastingSeconds(8).apps(3).withJoinedServices())
                        .injectEvery(300, PREPARE, fault(DATABASE_REFUSED));
            case PREPARED_SERVICE_ROLLS_BACK_ON_TIMEOUT ->
                scenario(
                                "ledger is unavailable for joined votes",
                                lastingSeconds(50).singleNode().withJoinedServices())
                        .injectEvery(12_000, PREPARE, fault(PAUSE_NODE, 10_000).afterMs(1));
            case PENDING_OUTCOME_TREATED_AS_ABORT ->
                scenario(
                                "joined vote is slow",
                                lastingSeconds(30)
                                        .apps(3)
                                        .threadsPerApp(3)
                                        .maxThinkTimeMs(100)
                                        .accountsPerDatabase(200)
                                        .withJoinedServices())
                        .injectThroughout(SLOW_NETWORK, 30)
                        .injectEvery(2_000, fault(PAUSE_APP, 1_400));
            case SERVICE_VOTES_READ_ONLY_ON_UNKNOWN_TRANSACTION ->
                scenario(
                                "joined votes are reordered",
                                lastingSeconds(8).apps(3).withJoinedServices().maxThinkTimeMs(100))
                        .injectThroughout(REORDER, 500);

            // Scenarios for the ZooKeeper tree.
            case EPHEMERALS_OUTLIVE_THEIR_SESSION, SEQUENTIAL_ZNODE_NUMBERS_REUSED ->
                scenario("tree without faults", lastingSeconds(15).apps(4).withZooKeeperTree());
            case UNANSWERED_WRITES_ARE_SENT_AGAIN, FORWARDED_WRITES_REORDERED ->
                scenario(
                                "leader of the tree changes",
                                lastingSeconds(20).apps(3).withZooKeeperTree())
                        .injectThroughout(SLOW_NETWORK, 60)
                        .injectEvery(2_000, fault(KILL_NODE, 500));
            case SESSION_ACCEPTS_COMMANDS_FROM_OLD_CONNECTION ->
                scenario(
                                "forwarded writes are delayed",
                                lastingSeconds(60).apps(5).withZooKeeperTree())
                        .injectThroughout(SLOW_NETWORK, 2)
                        .injectEvery(
                                1_300,
                                fault(PAUSE_NODE, 400).onNode(0),
                                fault(PAUSE_NODE, 600).onNode(0).afterMs(401));
            case RECONNECT_DOES_NOT_RENEW_SESSION ->
                scenario(
                                "tree clients return before their expiry",
                                lastingSeconds(30).apps(3).withZooKeeperTree())
                        .injectEvery(5_000, fault(PAUSE_APP, 3_000));
            case SESSION_RENEWED_WITHOUT_QUORUM ->
                scenario(
                                "deposed leader renews tree sessions",
                                lastingSeconds(25).apps(3).withZooKeeperTree())
                        .injectEvery(8_000, fault(STALE_LEADER, 7_000).withAmount(50));
            case ZNODE_REMOVED_WHILE_PINNED_BY_LOCK,
                    DELETED_ZNODE_REMAINS_AFTER_UNPIN,
                    SNAPSHOT_RESTORE_LOSES_ZNODE_PINS ->
                scenario("pin outlives its session", lastingSeconds(20).withZooKeeperTree())
                        .injectEvery(
                                9_000,
                                COMMIT_PREPARED,
                                fault(DATABASE_CRASH, 7_000),
                                fault(KILL_APP, 500),
                                fault(SNAPSHOT).afterMs(100),
                                fault(KILL_NODE, 200).afterMs(300));
            case ZNODE_SNAPSHOT_MISSES_QUEUED_ENTRIES ->
                scenario(
                                "frequent snapshots of the tree",
                                lastingSeconds(8).apps(3).withZooKeeperTree())
                        .injectEvery(100, fault(SNAPSHOT));
            case SNAPSHOT_OMITS_FAILED_ZNODE_TREE, FAILED_ZNODE_TREE_STOPS_LEDGER ->
                scenario("tree fails before a snapshot", lastingSeconds(8).withZooKeeperTree())
                        .injectEvery(
                                3_000,
                                fault(TREE_FAILS, 2_000).onNode(0),
                                fault(SNAPSHOT).onNode(0).afterMs(1_500));
            case ZOOKEEPER_SYNC_SKIPS_QUORUM_CHECK ->
                scenario(
                                "tree of a follower is stale",
                                lastingSeconds(15).apps(4).withZooKeeperTree())
                        .injectEvery(
                                1_500,
                                fault(BLOCK_ONE_WAY, 1_000).onTarget(1),
                                fault(BLOCK_ONE_WAY, 1_000).onTarget(2));
        };
    }
}
