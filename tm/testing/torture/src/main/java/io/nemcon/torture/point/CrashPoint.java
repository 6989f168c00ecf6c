package io.nemcon.torture.point;

/**
 * Steps at which a node, a client or an agent can be stopped, paused or made to fail: before each I/O and send, and
 * after it where that makes a difference. {@link CrashPoints} says where each stands in the product.
 *
 * <p>A point named by a participle ({@link #CLIENT_PREPARED}) comes after the step. If it fails, the step was done and
 * its answer is lost.
 */
public enum CrashPoint {
    /** A client's request has arrived. Fails like one that is not taken. */
    NODE_REQUEST_RECEIVED,
    /** An entry is given to the log. Fails like one that the log does not take. */
    NODE_BEFORE_PROPOSE,
    /** The log has taken the entry; nobody knows yet whether it will be committed. */
    NODE_PROPOSED(false),
    /** An entry is committed, and about to be applied. */
    NODE_BEFORE_APPLY(false),
    /** The entry is applied here, and nobody was answered. */
    NODE_APPLIED(false),
    /** A read, or a heartbeat, asks the log for a confirmation. */
    NODE_BEFORE_READ_INDEX,
    /** The log has confirmed it, and nothing was read yet. */
    NODE_READ_CONFIRMED,
    /** A client is answered. Fails like a request whose outcome is not known. */
    NODE_BEFORE_REPLY,
    /** The leader proposes its first entry, before which it takes no request. */
    NODE_BEFORE_LEADER_STARTED,
    /** The leader proposes the end of a session whose lease is over. */
    NODE_BEFORE_EXPIRY_PROPOSED,
    /** An agent is told that there may be work. Fails like a message that gets lost. */
    NODE_BEFORE_AGENT_WANTED,
    /** The owner of a pending transaction is asked whether it knows it. Fails like a message that gets lost. */
    NODE_BEFORE_OWNER_ASKED,
    /** A session that has joined a transaction is asked for its vote. Fails like a message that gets lost. */
    NODE_BEFORE_VOTES_ASKED,
    /** A joined session is told how the transaction was decided. Fails like a message that gets lost. */
    NODE_BEFORE_OUTCOME_TOLD,
    /** A client is told that its claim on a lock has changed. Fails like a message that gets lost. */
    NODE_BEFORE_LOCK_NEWS,
    /** A watcher is told about changes. Fails like one that can't be told now. */
    NODE_BEFORE_WATCHER_TOLD,
    /** A client is told that its session has ended. Fails like a message that gets lost. */
    NODE_BEFORE_SESSION_END_TOLD,
    /** A snapshot's file is written. */
    NODE_BEFORE_SNAPSHOT_SAVED,
    /** The file is there, and Raft does not know it yet. */
    NODE_SNAPSHOT_SAVED,
    /** A snapshot's file is read. */
    NODE_BEFORE_SNAPSHOT_LOADED,
    /** A request is sent to a peer. Fails like one that is not delivered. */
    NODE_BEFORE_RAFT_REQUEST,
    /** A peer's request has arrived. Fails like one that is not taken. */
    NODE_RAFT_REQUEST_RECEIVED,
    /**
     * A peer is answered, after what it asked for was forced to disk. Fails like a request whose outcome is not known.
     */
    NODE_BEFORE_RAFT_REPLY,

    CLIENT_BEFORE_SESSION_OPENED,
    CLIENT_SESSION_OPENED,
    /** The client asks for the group's id, once a session. */
    CLIENT_BEFORE_GROUP_ASKED,
    CLIENT_BEFORE_HEARTBEAT,
    CLIENT_HEARTBEAT_ANSWERED,
    /** Any request is sent to a node. Fails like one that is not delivered. */
    CLIENT_BEFORE_CALL,
    /** The answer has arrived. */
    CLIENT_CALL_ANSWERED,
    /** News from a node has arrived. Fails like a message that gets lost. */
    CLIENT_NEWS_RECEIVED,
    CLIENT_BEFORE_BRANCH_OPENED,
    /** A branch that looks as if it only read is asked to end. */
    CLIENT_BEFORE_READ_ONLY_END,
    CLIENT_READ_ONLY_ENDED,
    CLIENT_BEFORE_PREPARE,
    CLIENT_PREPARED,
    CLIENT_BEFORE_DECIDE,
    /** The decision is known here, and nobody was told. */
    CLIENT_DECIDED,
    /** The client asks for the outcome of a decision that was not answered. */
    CLIENT_BEFORE_OUTCOME_ASKED,
    CLIENT_BEFORE_COMMIT,
    CLIENT_COMMITTED,
    /** A branch is committed for which no application waits: each was told of the commit before. */
    CLIENT_BEFORE_LATE_COMMIT,
    CLIENT_LATE_COMMITTED,
    /** A branch's last message is sent, and has the database commit late branches of other transactions too. */
    CLIENT_BEFORE_TAKEN_ALONG,
    CLIENT_TAKEN_ALONG,
    CLIENT_BEFORE_ROLLBACK,
    CLIENT_ROLLED_BACK,
    CLIENT_BEFORE_ONE_PHASE,
    CLIENT_ONE_PHASE_COMMITTED,
    CLIENT_BEFORE_FINISHED_REPORTED,
    CLIENT_FINISHED_REPORTED,
    /** Another process's transaction is joined, before any work is done in it. */
    CLIENT_BEFORE_JOIN,
    /** The join is in the log. */
    CLIENT_JOINED,
    /** The vote on a joined transaction is sent to the leader. */
    CLIENT_BEFORE_VOTE,
    CLIENT_VOTED,
    /** The client asks how joined transactions were decided. */
    CLIENT_BEFORE_JOINED_OUTCOMES_ASKED,
    /** The group asked for a transaction that is unknown here: it is decided ABORT. */
    CLIENT_BEFORE_UNKNOWN_ABORTED,
    /** Locks are claimed. */
    CLIENT_BEFORE_LOCK_CLAIMED,
    CLIENT_LOCK_CLAIMED,
    /** Locks are given up, or somebody is asked to. */
    CLIENT_BEFORE_LOCK_RELEASED,
    /** The client asks for the state of its claims. */
    CLIENT_BEFORE_CLAIMS_ASKED,
    /** The group is told which branches of a transaction that relies on locks can be seen before it is decided. */
    CLIENT_BEFORE_ANNOUNCED,
    CLIENT_ANNOUNCED,
    /** The group is told that a database decides transactions of this session. */
    CLIENT_BEFORE_DECIDER_TOLD,
    CLIENT_DECIDER_TOLD,
    /** The group is asked about a decision whose answer was lost, because the database has no trace of it. */
    CLIENT_BEFORE_DECISION_DOUBTED,
    /** An instance of a service is registered or deregistered, or its health is reported. */
    CLIENT_BEFORE_INSTANCE_TOLD,
    CLIENT_INSTANCE_TOLD,
    CLIENT_BEFORE_INSTANCES_ASKED,
    /** A watch is opened at a node. Fails like a watch that is lost. */
    CLIENT_BEFORE_WATCH,
    CLIENT_BEFORE_SESSION_CLOSED,

    AGENT_BEFORE_REGISTERED,
    AGENT_REGISTERED,
    /** The agent asks for the group's id, once. */
    AGENT_BEFORE_GROUP_ASKED,
    /** The process asks for the state of all its agents. */
    AGENT_BEFORE_POLL,
    AGENT_BEFORE_POSITION_ASKED,
    AGENT_BEFORE_STANDING_ASKED,
    AGENT_BEFORE_SET_BACK_REPORTED,
    AGENT_BEFORE_UNFINISHED_ASKED,
    AGENT_BEFORE_PREPARED_LISTED,
    /** The agent asks how many branches are prepared, and how many the server allows. */
    AGENT_BEFORE_PREPARED_COUNTED,
    AGENT_BEFORE_OUTCOMES_ASKED,
    AGENT_BEFORE_COMMIT,
    AGENT_COMMITTED,
    AGENT_BEFORE_ROLLBACK,
    AGENT_ROLLED_BACK,
    AGENT_BEFORE_WITNESS_ASKED,
    /** The agent has the group ask the owners of pending transactions. */
    AGENT_BEFORE_OWNER_ASKED,
    AGENT_BEFORE_FINISHED_REPORTED,
    AGENT_BEFORE_SCAN_REPORTED,
    AGENT_BEFORE_INCIDENT_REPORTED,
    /** One of these three reports was acknowledged. */
    AGENT_REPORTED,
    /** The agent has a resource forget a branch that it ended by itself. */
    AGENT_BEFORE_FORGET,
    AGENT_BEFORE_OLD_WITNESSES_LISTED,
    AGENT_BEFORE_OLD_OUTCOMES_ASKED,
    AGENT_BEFORE_OLD_UNFINISHED_ASKED,
    AGENT_BEFORE_OLD_WITNESSES_REMOVED,
    /** The agent asks the group which transactions this resource has to decide. */
    AGENT_BEFORE_DECISIONS_ASKED,
    /** The resource's decisions are reported to the group. */
    AGENT_BEFORE_DECISIONS_REPORTED,
    AGENT_DECISIONS_REPORTED,
    /** The agent asks the group for the outcomes of old decisions that the resource still has notes of. */
    AGENT_BEFORE_OLD_DECISIONS_ASKED,
    /** Data of finished transactions are removed from a resource. */
    AGENT_BEFORE_TIDIED,
    /** The changes of committed branches are copied out of a resource. */
    AGENT_BEFORE_COPIED,
    /** The copy is on disk, and nobody knows of it. */
    AGENT_COPIED,
    AGENT_BEFORE_SIGNED_OFF;

    private final boolean canFail;

    CrashPoint() {
        this(true);
    }

    CrashPoint(boolean canFail) {
        this.canFail = canFail;
    }

    /** Whether the step can fail here. If not, a process can only die or stand still at it. */
    public boolean canFail() {
        return canFail;
    }
}
