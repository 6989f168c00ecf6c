package io.nemcon.simulation.planted;

import org.jspecify.annotations.Nullable;

/** Bugs of the kind that coordinators have had, or that their authors were tempted by. One is active at a time. */
public enum Plant {
    // the ledger
    ENDED_SESSION_COMMITS("a client that wakes up after its session's end may still commit"),
    SECOND_DECISION_COUNTS("DECIDE does not look whether it is decided already"),
    ABORT_IS_NOT_RECORDED("an abort is answered and not remembered: what is not there is pending"),
    COMMITS_END_WITH_THEIR_SESSION("outcomes are dropped when the session ends: presumed abort without a horizon"),
    WATERMARK_BEFORE_OUTCOME("below the watermark everything is aborted, also what is committed"),
    AGENT_OUTLIVES_ITS_SESSION("the end of a session leaves it agent of its resources"),
    REPLICA_USES_ITS_OWN_CLOCK("apply takes time from the machine instead of the entry"),
    SNAPSHOT_WITHOUT_OUTCOMES("a snapshot does not hold the committed transactions"),
    SAME_ENTRY_SAME_ID("two sessions opened by one entry get one id"),
    LEADER_FORMS_THE_GROUP_ANEW("each new leader gives the group a new id"),
    FORGETS_BEFORE_ALL_BRANCHES("the first report of a finished branch retires the whole transaction, unasked"),
    OUTCOMES_GO_UNSCANNED("outcomes are forgotten before every resource was scanned"),
    ENDED_BEFORE_OUTCOME("whether the session has ended is asked before the outcome"),
    OPERATOR_OVERRULES("an operator's word counts also where there is a decision"),
    LATE_WORD_COUNTS("of what a process says about being an agent the last to arrive counts"),

    // locks
    LOCKS_ARE_NOT_LOOKED_AT("a decision does not look whether the locks that it relies on are held"),
    LOCK_PASSES_AT_THE_DECISION("a lock passes on with the decision, and not when that is carried out everywhere"),
    LOCK_STAYS_WITH_THE_COMMITTED("a lock never passes on once a transaction was committed under it"),
    LOCK_IS_GIVEN_TWICE("who is next gets the lock though another one has it"),
    LATE_CLAIM_COUNTS("a claim that comes after its release is granted, and nobody releases it"),
    LOCK_GOES_UNASKED("a lock goes with its session, though a database may commit under it yet"),
    LOCK_GOES_UNSEARCHED("a lock passes on when a database has committed, though another branch is still prepared"),
    ANNOUNCED_LOCK_GOES_UNASKED("a session's lock passes on though the last resource may still commit under it"),

    // undo mode
    LOCK_PASSES_BEFORE_THE_UNDO("a lock passes on with an abort, and not when what others have seen is undone"),
    JOINED_LOCK_PASSES_BEFORE_THE_UNDO("a joined service's lock passes on with an abort, before the work is undone"),
    NOTHING_IS_ANNOUNCED("an owner prepares what others see at once without a word to the group"),
    UNDO_IS_REPORTED_UNSEEN("an owner reports a branch as undone that gave no answer"),
    NOT_VOTED_IS_UNDONE("an agent takes a branch that has not voted yet for undone"),
    UNDO_STOPS_NO_VOTE("a vote counts that comes after the branch was undone"),
    VOTE_IS_A_COMMIT("the vote writes the branch down as committed"),
    GUARD_GOES_BEFORE_THE_UNDO("a row is free for others when its undo begins, and not when the old image is back"),

    // transactions that a database decides
    DATABASE_IS_ASKED_BY_READING("who has to know what a database decided only reads: no row is taken for an abort"),
    VISIBLE_DECISION_IS_BELIEVED("the row of a decision is believed before the synchronous standby has it"),
    MISSING_ROW_PROVES_A_ROLLBACK("a missing row is taken for a rollback, although the table may have lost it"),
    NEW_TIMELINE_IS_TRUSTED("a server that was restored or promoted is trusted to have all its decisions"),
    LOST_DECISION_IS_ROLLED_BACK("a deciding commit whose connection broke is taken for rolled back, unasked"),
    REFUSED_ROW_IS_NO_HINDRANCE("a database commits although the row of its decision was refused"),
    UNANSWERED_DATABASE_HAS_ABORTED("an agent takes the group's word for an abort before the databases have answered"),
    COMMITTED_ROW_GOES_AT_ONCE("the row of a decision goes before every branch is committed"),
    ABORTED_ROW_GOES_EARLY("a row that refuses a commit goes while that commit may still come"),
    DECIDES_BEFORE_ALL_HAVE_VOTED("a database is to decide as soon as the first branch is prepared"),

    // nodes and leases
    RESULTS_ARE_MIXED_UP("the results of commands that share an entry are mixed up"),
    FORMER_SESSION_LIVES_ON("an embedded ledger that starts anew leaves its former session to its lease"),
    EXPIRES_ON_LEADER_CHANGE("a new leader grants less than a time to live"),
    READS_FROM_MEMORY("queries are answered without a read index"),
    PRESUMES_ABORT_FROM_MEMORY("a node that knows nothing of a transaction says that it is aborted"),
    HEARTBEAT_WITHOUT_MAJORITY("a leader acknowledges heartbeats without confirming that it leads"),
    NEW_LEADER_GRANTS_NOTHING("a new leader does not take up the sessions that it finds"),
    NO_GRACE("a lost connection ends the session at once"),
    NOTHING_EXPIRES("sessions of dead processes live for ever"),
    WALL_CLOCK_IS_THE_LEDGERS("a wall clock that is set back stops the ledger's time"),
    LEASES_OUTLIVE_LEADERSHIP("a deposed leader keeps its leases and uses them when it leads again"),

    // the owner's side
    ROLLS_BACK_WHEN_DECIDE_IS_SILENT("an unanswered DECIDE is followed by a rollback"),
    SAYS_ROLLED_BACK_WHEN_DECIDE_IS_SILENT("an unanswered DECIDE is told as a rollback"),
    COMMITS_WHEN_DECIDE_IS_SILENT("an unanswered DECIDE is followed by a commit"),
    COMMITS_BEFORE_DECIDE("branches are committed as soon as all have voted"),
    IGNORES_A_NO("a branch that votes NO is left out, the others commit"),
    SILENCE_IS_A_YES("a prepare without an answer counts as YES"),
    NAMES_ONE_BRANCH("the decision names the first branch only"),
    DECIDES_WITHOUT_WITNESS("the decision does not say what proves the commit"),
    LOST_REPLY_IS_AN_ABORT("a DECIDE whose reply is lost counts as refused"),
    TIMEOUT_MEETS_COMMIT("the timeout rolls back a transaction whose commit has begun"),
    ANSWERS_ARE_SWAPPED("the answers of branches that are asked side by side are mixed up"),
    NUMBERS_COME_AGAIN("a transaction's number is given a second time"),
    UNSETTLED_IS_COMMITTED("a one-phase commit without an answer is told as committed"),
    UNSETTLED_IS_ROLLED_BACK("a one-phase commit without an answer is told as rolled back"),
    KEYS_ARE_GUESSED("two processes open their sessions with the same key"),
    FIRST_VOTE_DECIDES("the votes are not waited for"),
    WATERMARK_PASSES_WHAT_IS_OPEN("the word on the lowest open transaction passes over it"),

    // transactions that other processes join
    DIFFERING_JOINS_ARE_TAKEN("a commit is applied whoever has joined since the votes were asked for"),
    JOINS_AFTER_THE_DECISION("a transaction is joined that is decided already"),
    PLACES_COME_AGAIN("two sessions that join have branches of the same numbers"),
    LEADER_LEAVES_ONE_OUT("of several that joined the last one is not asked for its vote"),
    LEADER_IGNORES_A_NO("a session that joined and votes NO is left out, the others commit"),
    NAMES_THE_OWNERS_BRANCHES("the decision names the owner's branches only"),
    VOTES_WHILE_AT_WORK("a process that joined votes before its threads have left"),
    SILENCE_AFTER_YES_IS_AN_ABORT("a process that joined voted YES, hears nothing and rolls back"),
    UNKNOWN_VOTES_READ_ONLY("a process agrees to what it knows nothing of"),
    OWNER_FORGETS_THAT_OTHERS_JOIN("an owner commits as if it had called nobody"),
    COMMIT_DOES_NOT_WAIT_FOR_SERVICES("the leader says that phase two is over as soon as the transaction is decided"),
    STILL_UNDECIDED_IS_AN_ABORT("votes that are still being asked for are told as an abort"),

    // services, watches and reads
    INSTANCES_OUTLIVE_THEIR_SESSION("the end of a session leaves its instances of services where they are"),
    WATCH_GOES_ON_FROM_NOW("a watch that was cut off goes on with what happens next"),
    SESSION_READS_GO_BACK("a node that is behind answers a session that has seen more"),
    AGE_IS_NOT_LOOKED_AT("a read is answered and taken however old its state is"),

    // agents
    AGENT_ABORTS_WHAT_IS_PENDING("presumed abort while the owner is alive"),
    AGENT_COMMITS_WHAT_IS_PENDING("presumed commit"),
    AGENT_ABORTS_WHEN_OWNER_IS_GONE("what a dead owner left is rolled back, whatever was decided"),
    AGENT_BELIEVES_NO_WITNESS("the witness is not asked"),
    AGENT_SEES_NO_BRANCH("the list of prepared branches comes back empty"),
    ONE_FAILURE_ENDS_THE_AGENT("a database that is away for a moment ends its recovery"),

    // drivers and adapters
    NUMBER_OF_A_FORMER_LIFE_IS_BELIEVED(
            "a witness is believed though its number may have been given again since a crash"),
    LOST_ONE_PHASE_IS_ROLLED_BACK("a one-phase commit whose connection broke is taken for rolled back, unasked"),
    READ_ONLY_LEAK("a branch that wrote votes read-only"),
    PREPARE_FAILS_SILENTLY("PREPARE in a failed transaction answers YES"),
    ERROR_IS_ROLLED_BACK("a commit that is answered with an error is taken for rolled back (XAER_RMERR)"),
    NOT_PREPARED_IS_COMMITTED("a branch that is not prepared any more is taken for committed (XAER_NOTA)"),

    // the tree of ZooKeeper's clients
    UNANSWERED_WRITES_ARE_SENT_AGAIN("a follower forwards writes again whose outcome is unknown"),
    FORWARDED_WRITES_OVERTAKE("a follower forwards writes while earlier ones wait for their retry"),
    FORMER_CONNECTION_COUNTS("a session takes commands of a connection that it has left"),
    SYNC_ASKS_NOBODY("a sync is answered without a read index"),
    ATTACH_RENEWS_NOTHING("the timeout of a session goes on when it attaches again"),
    RENEWAL_WITHOUT_MAJORITY("a leader acknowledges renewals without confirming that it leads"),
    EPHEMERALS_OUTLIVE_THEIR_SESSION("the end of a session leaves its ephemeral nodes"),
    SEQUENCE_COUNTS_CHILDREN("a sequential node gets the number of its siblings, so numbers come again"),
    PINNED_NODE_IS_REMOVED("a delete or an expiry does not look at the pins"),
    NODE_OUTLIVES_ITS_PIN("a node that waited for its pin stays when the pin is gone"),
    RESTORED_TREE_HAS_NO_PINS("a tree that is read from a snapshot does not get the pins from the ledger"),
    TREE_SNAPSHOT_JUMPS_THE_QUEUE("a snapshot takes the tree before that has applied the entries that wait for it"),
    FAILED_TREE_IS_LEFT_OUT("a node whose tree has failed takes snapshots without it"),
    FAILED_TREE_STOPS_THE_LEDGER("an entry for a failed tree throws on the ledger's thread");

    private static volatile @Nullable Plant active;

    private final String message;

    Plant(String message) {
        this.message = message;
    }

    public String message() {
        return message;
    }

    /** Whether this bug is active. */
    public boolean grows() {
        return active == this;
    }

    static void grow(@Nullable Plant plant) {
        active = plant;
    }
}
