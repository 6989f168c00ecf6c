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
import static io.nemcon.simulation.fault.FaultKind.STANDBY_LAGS;
import static io.nemcon.simulation.fault.FaultKind.STANDBY_PROMOTED;
import static io.nemcon.simulation.fault.FaultKind.TREE_FAILS;
import static io.nemcon.simulation.fault.FaultKind.WALL_CLOCK;
import static io.nemcon.simulation.fault.Trigger.Point.COMMIT_PREPARED;
import static io.nemcon.simulation.fault.Trigger.Point.LAST_RESOURCE_COMMIT;
import static io.nemcon.simulation.fault.Trigger.Point.ONE_PHASE_COMMIT;
import static io.nemcon.simulation.fault.Trigger.Point.PREPARE;
import static io.nemcon.simulation.fault.Trigger.Point.UNDO_VOTE;
import static io.nemcon.simulation.planted.DirectedScenario.scenario;
import static io.nemcon.simulation.planted.Injection.fault;
import static io.nemcon.simulation.planted.Workload.seconds;

/**
 * The directed scenario of each planted bug, for the tests and for {@code nemcon simulate --planted}.
 *
 * <p>Periods and durations are in milliseconds. They are chosen against the timeouts of a simulated world: a session
 * expires after 4 s of silence or 1 s without a connection, a request to the ledger times out after 1.5 s, and a
 * database command after 2 s.
 *
 * <p>A scenario should find its bug with most seeds. If it stops doing so, aim its faults better instead of looking for
 * another seed.
 */
final class Catalogue {

    private Catalogue() {}

    static DirectedScenario scenarioOf(Plant plant) {
        return switch (plant) {
            // commit and recovery
            case COMMITS_BEFORE_DECIDE,
                    NAMES_ONE_BRANCH,
                    READ_ONLY_LEAK,
                    REPLICA_USES_ITS_OWN_CLOCK,
                    NUMBERS_COME_AGAIN,
                    FIRST_VOTE_DECIDES -> scenario("no faults", seconds(4));
            case COMMITS_END_WITH_THEIR_SESSION,
                    AGENT_OUTLIVES_ITS_SESSION,
                    AGENT_ABORTS_WHEN_OWNER_IS_GONE,
                    AGENT_SEES_NO_BRANCH,
                    NOTHING_EXPIRES,
                    NO_GRACE ->
                scenario("owner dies in phase two", seconds(10).services())
                        .every(2_500, COMMIT_PREPARED, fault(KILL_APP, 500));
            case KEYS_ARE_GUESSED, INSTANCES_OUTLIVE_THEIR_SESSION, ENDED_SESSION_COMMITS, SECOND_DECISION_COUNTS ->
                scenario("session expires in phase one", seconds(20).services())
                        .every(7_000, PREPARE, fault(PAUSE_APP, 6_000).onceSent());
            case ENDED_BEFORE_OUTCOME, LOST_REPLY_IS_AN_ABORT ->
                scenario("owner loses its decision and its session", seconds(30).singleNode())
                        .every(
                                8_000,
                                PREPARE,
                                fault(PAUSE_NODE, 300),
                                fault(ISOLATE_APP, 6_000).afterMs(100));
            case ROLLS_BACK_WHEN_DECIDE_IS_SILENT,
                    SAYS_ROLLED_BACK_WHEN_DECIDE_IS_SILENT,
                    COMMITS_WHEN_DECIDE_IS_SILENT,
                    TIMEOUT_MEETS_COMMIT ->
                scenario("ledger is unavailable for the decision", seconds(40).singleNode())
                        .every(20_000, PREPARE, fault(PAUSE_NODE, 17_000));
            case IGNORES_A_NO, PREPARE_FAILS_SILENTLY ->
                scenario("prepare is refused", seconds(5)).every(500, PREPARE, fault(DATABASE_REFUSED));
            case SILENCE_IS_A_YES ->
                scenario("database is unreachable in phase one", seconds(20))
                        .every(10_000, PREPARE, fault(DATABASE_CRASH, 8_000));
            case WATERMARK_PASSES_WHAT_IS_OPEN ->
                scenario("slow network", seconds(10).threads(4)).throughout(SLOW_NETWORK, 100);
            case DECIDES_WITHOUT_WITNESS, AGENT_BELIEVES_NO_WITNESS ->
                scenario("branch is committed but not reported", seconds(10))
                        .every(2_500, COMMIT_PREPARED, fault(KILL_APP, 500).onceSent());
            case LOST_ONE_PHASE_IS_ROLLED_BACK ->
                scenario("reply to a one-phase commit is lost", seconds(6))
                        .every(500, ONE_PHASE_COMMIT, fault(DATABASE_LOST_AFTER));
            case UNSETTLED_IS_COMMITTED, UNSETTLED_IS_ROLLED_BACK ->
                scenario("database dies at a one-phase commit", seconds(70).threads(1))
                        .every(
                                12_000,
                                ONE_PHASE_COMMIT,
                                fault(DATABASE_CRASH_AT_COMMAND, 10_000).withAmount(0));
            case NUMBER_OF_A_FORMER_LIFE_IS_BELIEVED ->
                scenario("restarted database reuses a transaction id", seconds(10))
                        .every(
                                2_000,
                                ONE_PHASE_COMMIT,
                                fault(DATABASE_CRASH, 10),
                                fault(PAUSE_APP, 1_000).onceSent());
            case EXPIRES_ON_LEADER_CHANGE, NEW_LEADER_GRANTS_NOTHING ->
                scenario("leader and application die together", seconds(10))
                        .every(
                                3_000,
                                PREPARE,
                                fault(KILL_NODE, 1_000),
                                fault(KILL_APP, 1_000).onceSent());
            case ONE_FAILURE_ENDS_THE_AGENT ->
                scenario("database is down for a recovery scan", seconds(8))
                        .every(8_000, fault(DATABASE_CRASH, 6_000).afterMs(1_000))
                        .every(8_000, COMMIT_PREPARED, fault(DATABASE_CRASH, 6_000), fault(KILL_APP, 500));
            case AGENT_COMMITS_WHAT_IS_PENDING ->
                scenario(
                                "agents scan while a vote is outstanding",
                                seconds(40).standbys().thinkMs(100))
                        .every(20_000, PREPARE, fault(STANDBY_LAGS, 15_000));

            // the ledger, its leaders and its readers
            case SAME_ENTRY_SAME_ID, RESULTS_ARE_MIXED_UP ->
                scenario("applications start together", seconds(3).apps(6).threads(1));
            case OPERATOR_OVERRULES ->
                scenario("operator resolves transactions", seconds(15).operator())
                        .throughout(SLOW_NETWORK, 50);
            case LATE_WORD_COUNTS ->
                scenario(
                                "registrations of agents are reordered",
                                seconds(3).apps(4).threads(0).reopenDataSourcesMs(200))
                        .throughout(REPEAT, 700);
            case SNAPSHOT_WITHOUT_OUTCOMES, LEADER_FORMS_THE_GROUP_ANEW ->
                scenario("leader restarts from a snapshot", seconds(8))
                        .every(3_000, fault(SNAPSHOT), fault(KILL_NODE, 500).afterMs(200));
            case LEASES_OUTLIVE_LEADERSHIP ->
                scenario("leadership moves back and forth", seconds(30).threads(1))
                        .every(2_500, fault(DEPOSE));
            case READS_FROM_MEMORY, PRESUMES_ABORT_FROM_MEMORY, HEARTBEAT_WITHOUT_MAJORITY ->
                scenario("deposed leader keeps answering", seconds(20).apps(3).reads())
                        .every(4_000, fault(STALE_LEADER, 3_500).withAmount(50));
            case WATCH_GOES_ON_FROM_NOW ->
                scenario("watcher is cut off", seconds(15).apps(3).threads(0).services())
                        .every(3_000, fault(KILL_NODE, 1_000), fault(PAUSE_APP, 2_000));
            case WALL_CLOCK_IS_THE_LEDGERS ->
                scenario("wall clock is set back", seconds(5))
                        .every(2_000, fault(WALL_CLOCK).withAmount(-1_000));
            case FORMER_SESSION_LIVES_ON ->
                scenario("embedded ledger restarts", seconds(5).embedded()).every(2_000, fault(KILL_APP, 200));
            case AGE_IS_NOT_LOOKED_AT, SESSION_READS_GO_BACK ->
                scenario(
                                "readers fail over to a stale follower",
                                seconds(25).apps(4).threads(1).reads())
                        .every(
                                25_000,
                                fault(BLOCK_ONE_WAY, 25_000).on(1),
                                fault(BLOCK_ONE_WAY, 25_000).on(2))
                        .every(4_000, fault(KILL_NODE, 1_500).afterMs(2_000));
            case OUTCOMES_GO_UNSCANNED ->
                scenario("session ends while a database is down", seconds(14))
                        .every(
                                14_000,
                                fault(DATABASE_CRASH, 12_000),
                                fault(KILL_APP, 500).afterMs(1_000));
            case ANSWERS_ARE_SWAPPED ->
                scenario(
                        "read-only XA branches vote beside writers",
                        seconds(10).thinkMs(200).databases(3).xaDatabases(3));

            // locks
            case ERROR_IS_ROLLED_BACK, NOT_PREPARED_IS_COMMITTED ->
                scenario("commit of a prepared branch is lost", seconds(6).locked(100))
                        .every(500, COMMIT_PREPARED, fault(DATABASE_LOST_BEFORE));
            case LOCK_PASSES_AT_THE_DECISION, LOCK_STAYS_WITH_THE_COMMITTED, LOCK_IS_GIVEN_TWICE ->
                scenario("contended locks", seconds(8).threads(3).locked(100)).throughout(SLOW_NETWORK, 30);
            case LOCKS_ARE_NOT_LOOKED_AT ->
                scenario(
                                "lock holder loses its session",
                                seconds(100).threads(3).thinkMs(50).locked(100))
                        .throughout(SLOW_NETWORK, 30)
                        .every(
                                6_000,
                                fault(PAUSE_APP, 5_000),
                                fault(PAUSE_APP, 5_000).on(1));
            case LOCK_GOES_UNASKED, LOCK_GOES_UNSEARCHED, ANNOUNCED_LOCK_GOES_UNASKED ->
                scenario(
                                "lock holder dies after the last resource commit",
                                seconds(40).lastResource().locked(100))
                        .every(4_000, LAST_RESOURCE_COMMIT, fault(KILL_APP, 500).onceSent());
            case WATERMARK_BEFORE_OUTCOME ->
                scenario(
                        "outcomes are read under load",
                        seconds(10).reads().locked(50).lastResource().databases(3));
            case FORGETS_BEFORE_ALL_BRANCHES ->
                scenario(
                                "lock holder and database die in phase two",
                                seconds(20).locked(100))
                        .every(5_000, COMMIT_PREPARED, fault(DATABASE_CRASH, 4_000), fault(KILL_APP, 500));
            case LATE_CLAIM_COUNTS ->
                scenario(
                                "lock requests time out during elections",
                                seconds(20).threads(8).locked(100))
                        .every(1_200, fault(KILL_NODE, 500));

            // undo mode
            case LOCK_PASSES_BEFORE_THE_UNDO, NOTHING_IS_ANNOUNCED, VOTE_IS_A_COMMIT ->
                scenario(
                                "lock holder dies after a vote in undo mode",
                                seconds(20).undoDatabases(2).locked(100))
                        .every(
                                5_000,
                                UNDO_VOTE,
                                fault(KILL_APP, 500).onceSent(),
                                fault(DATABASE_CRASH, 3_000).afterMs(30));
            case JOINED_LOCK_PASSES_BEFORE_THE_UNDO ->
                scenario(
                                "joined transaction fails in undo mode",
                                seconds(30).apps(3).joined().undoDatabases(2).locked(60))
                        .every(3_000, UNDO_VOTE, fault(KILL_APP, 500).onceSent());
            case UNDO_IS_REPORTED_UNSEEN ->
                scenario(
                                "database is unreachable for the undo",
                                seconds(40).undoDatabases(2).locked(100))
                        .every(
                                14_000,
                                UNDO_VOTE,
                                fault(ISOLATE_DATABASE, 12_000).withAmount(2).onceSent());
            case NOT_VOTED_IS_UNDONE, UNDO_STOPS_NO_VOTE ->
                scenario(
                                "vote arrives after the undo",
                                seconds(24).undoDatabases(2).locked(100))
                        .every(8_000, UNDO_VOTE, fault(PAUSE_APP, 7_000));
            case GUARD_GOES_BEFORE_THE_UNDO ->
                scenario(
                                "writers wait for rows that are undone",
                                seconds(35).undoDatabases(2).accounts(2).threads(3))
                        .every(
                                1_500,
                                UNDO_VOTE,
                                fault(DATABASE_LOST_AFTER),
                                fault(PAUSE_APP, 800).onceSent())
                        .throughout(SLOW_NETWORK, 10);

            // last resource commit
            case DATABASE_IS_ASKED_BY_READING, REFUSED_ROW_IS_NO_HINDRANCE, ABORTED_ROW_GOES_EARLY ->
                scenario(
                                "last resource commit arrives late",
                                seconds(80).threads(1).lastResource())
                        .every(20_000, LAST_RESOURCE_COMMIT, fault(PAUSE_APP, 18_000));
            case AGENT_ABORTS_WHAT_IS_PENDING, UNANSWERED_DATABASE_HAS_ABORTED, COMMITTED_ROW_GOES_AT_ONCE ->
                scenario("owner dies at the last resource commit", seconds(10).lastResource())
                        .every(3_000, LAST_RESOURCE_COMMIT, fault(KILL_APP, 500).onceSent());
            case LOST_DECISION_IS_ROLLED_BACK ->
                scenario("reply to the last resource commit is lost", seconds(6).lastResource())
                        .every(1_000, LAST_RESOURCE_COMMIT, fault(DATABASE_LOST_AFTER));
            case DECIDES_BEFORE_ALL_HAVE_VOTED ->
                scenario(
                                "prepare is refused beside a last resource",
                                seconds(6).databases(3).lastResource())
                        .every(500, PREPARE, fault(DATABASE_REFUSED));
            case VISIBLE_DECISION_IS_BELIEVED ->
                scenario(
                                "standby is promoted without the decision",
                                seconds(20).lastResource().standbys())
                        .every(6_000, LAST_RESOURCE_COMMIT, fault(STANDBY_PROMOTED, 4_000));
            case MISSING_ROW_PROVES_A_ROLLBACK, NEW_TIMELINE_IS_TRUSTED ->
                scenario("restore loses the decision", seconds(10).lastResource())
                        .every(
                                3_000,
                                LAST_RESOURCE_COMMIT,
                                fault(DATABASE_RESTORED, 100).withAmount(1));

            // transactions that other processes join
            case ABORT_IS_NOT_RECORDED,
                    DIFFERING_JOINS_ARE_TAKEN,
                    JOINS_AFTER_THE_DECISION,
                    PLACES_COME_AGAIN,
                    LEADER_LEAVES_ONE_OUT,
                    NAMES_THE_OWNERS_BRANCHES,
                    VOTES_WHILE_AT_WORK,
                    OWNER_FORGETS_THAT_OTHERS_JOIN ->
                scenario(
                        "joins race with the commit",
                        seconds(8).apps(3).joined().thinkMs(200));
            case COMMIT_DOES_NOT_WAIT_FOR_SERVICES ->
                scenario("joined commits are slow", seconds(8).apps(3).joined().thinkMs(100))
                        .throughout(SLOW_NETWORK, 30);
            case LEADER_IGNORES_A_NO ->
                scenario("joined branch is refused", seconds(8).apps(3).joined())
                        .every(300, PREPARE, fault(DATABASE_REFUSED));
            case SILENCE_AFTER_YES_IS_AN_ABORT ->
                scenario(
                                "ledger is unavailable for joined votes",
                                seconds(50).singleNode().joined())
                        .every(12_000, PREPARE, fault(PAUSE_NODE, 10_000).afterMs(1));
            case STILL_UNDECIDED_IS_AN_ABORT ->
                scenario(
                                "joined vote is slow",
                                seconds(30)
                                        .apps(3)
                                        .threads(3)
                                        .thinkMs(100)
                                        .accounts(200)
                                        .joined())
                        .throughout(SLOW_NETWORK, 30)
                        .every(2_000, fault(PAUSE_APP, 1_400));
            case UNKNOWN_VOTES_READ_ONLY ->
                scenario(
                                "joined votes are reordered",
                                seconds(8).apps(3).joined().thinkMs(100))
                        .throughout(REORDER, 500);

            // the ZooKeeper tree
            case EPHEMERALS_OUTLIVE_THEIR_SESSION, SEQUENCE_COUNTS_CHILDREN ->
                scenario("tree without faults", seconds(15).apps(4).tree());
            case UNANSWERED_WRITES_ARE_SENT_AGAIN, FORWARDED_WRITES_OVERTAKE ->
                scenario("leader of the tree changes", seconds(20).apps(3).tree())
                        .throughout(SLOW_NETWORK, 60)
                        .every(2_000, fault(KILL_NODE, 500));
            case FORMER_CONNECTION_COUNTS ->
                scenario("forwarded writes are delayed", seconds(60).apps(5).tree())
                        .throughout(SLOW_NETWORK, 2)
                        .every(
                                1_300,
                                fault(PAUSE_NODE, 400).onNode(0),
                                fault(PAUSE_NODE, 600).onNode(0).afterMs(401));
            case ATTACH_RENEWS_NOTHING ->
                scenario(
                                "tree clients return before their expiry",
                                seconds(30).apps(3).tree())
                        .every(5_000, fault(PAUSE_APP, 3_000));
            case RENEWAL_WITHOUT_MAJORITY ->
                scenario(
                                "deposed leader renews tree sessions",
                                seconds(25).apps(3).tree())
                        .every(8_000, fault(STALE_LEADER, 7_000).withAmount(50));
            case PINNED_NODE_IS_REMOVED, NODE_OUTLIVES_ITS_PIN, RESTORED_TREE_HAS_NO_PINS ->
                scenario("pin outlives its session", seconds(20).tree())
                        .every(
                                9_000,
                                COMMIT_PREPARED,
                                fault(DATABASE_CRASH, 7_000),
                                fault(KILL_APP, 500),
                                fault(SNAPSHOT).afterMs(100),
                                fault(KILL_NODE, 200).afterMs(300));
            case TREE_SNAPSHOT_JUMPS_THE_QUEUE ->
                scenario("frequent snapshots of the tree", seconds(8).apps(3).tree())
                        .every(100, fault(SNAPSHOT));
            case FAILED_TREE_IS_LEFT_OUT, FAILED_TREE_STOPS_THE_LEDGER ->
                scenario("tree fails before a snapshot", seconds(8).tree())
                        .every(
                                3_000,
                                fault(TREE_FAILS, 2_000).onNode(0),
                                fault(SNAPSHOT).onNode(0).afterMs(1_500));
            case SYNC_ASKS_NOBODY ->
                scenario("tree of a follower is stale", seconds(15).apps(4).tree())
                        .every(
                                1_500,
                                fault(BLOCK_ONE_WAY, 1_000).on(1),
                                fault(BLOCK_ONE_WAY, 1_000).on(2));
        };
    }
}
