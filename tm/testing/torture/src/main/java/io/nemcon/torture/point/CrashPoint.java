package io.nemcon.torture.point;

/**
 * The steps at which a coordinator node, a client or a recovery agent can be crashed, paused or made to fail. There is
 * a point before each I/O operation and each message sent, and one after it where that makes a difference. {@link
 * CrashPoints} maps the points to methods of the product.
 *
 * <p>A point without {@code BEFORE} in its name ({@link #CLIENT_PREPARED}) comes after its step. Unless its comment
 * says otherwise, an error at such a point means that the step was executed, but its response was lost.
 */
public enum CrashPoint {
    /** A client's request has arrived. An injected error rejects the request. */
    NODE_REQUEST_RECEIVED,
    /** An entry is about to be proposed to the replicated log. An injected error makes the log reject it. */
    NODE_BEFORE_PROPOSE,
    /** The replicated log has accepted an entry, which may or may not be committed later. */
    NODE_PROPOSED(false),
    /** A log entry is committed, and about to be applied. */
    NODE_BEFORE_APPLY(false),
    /** This node has applied a log entry, but has not responded to any client yet. */
    NODE_APPLIED(false),
    /** A read or a heartbeat is about to request a Raft read index. */
    NODE_BEFORE_READ_INDEX,
    /** The Raft read index is confirmed, but the read has not been executed yet. */
    NODE_READ_CONFIRMED,
    /** The node is about to respond to a client. An injected error leaves the request's outcome unknown. */
    NODE_BEFORE_REPLY,
    /** A new leader is about to propose its first log entry. It accepts no request before that entry. */
    NODE_BEFORE_LEADER_STARTED,
    /** The leader is about to propose the end of a session whose lease has expired. */
    NODE_BEFORE_EXPIRY_PROPOSED,
    /** The leader is about to notify a recovery agent of possible work. An injected error drops the message. */
    NODE_BEFORE_AGENT_WANTED,
    /**
     * The leader is about to ask an application whether it still knows one of its undecided transactions. An injected
     * error drops the message.
     */
    NODE_BEFORE_OWNER_ASKED,
    /**
     * The leader is about to request the vote of a process that has joined a transaction. An injected error drops the
     * message.
     */
    NODE_BEFORE_VOTES_ASKED,
    /** The leader is about to send a transaction's outcome to a joined process. An injected error drops the message. */
    NODE_BEFORE_OUTCOME_TOLD,
    /**
     * The leader is about to notify a client that its lock request has changed state. An injected error drops the
     * message.
     */
    NODE_BEFORE_LOCK_NEWS,
    /**
     * The node is about to send changes to a watching client. An injected error makes this attempt to send them fail.
     */
    NODE_BEFORE_WATCHER_TOLD,
    /** The leader is about to notify a client that its session has ended. An injected error drops the message. */
    NODE_BEFORE_SESSION_END_TOLD,
    /** A snapshot file is about to be written. */
    NODE_BEFORE_SNAPSHOT_SAVED,
    /** The snapshot file is written, but Raft does not know of it yet. */
    NODE_SNAPSHOT_SAVED,
    /** A snapshot file is about to be read. */
    NODE_BEFORE_SNAPSHOT_LOADED,
    /** A Raft request is about to be sent to a peer. An injected error prevents its delivery. */
    NODE_BEFORE_RAFT_REQUEST,
    /** A peer's Raft request has arrived. An injected error rejects the request. */
    NODE_RAFT_REQUEST_RECEIVED,
    /**
     * The node is about to respond to a peer, after forcing the requested changes to disk. An injected error drops the
     * response.
     */
    NODE_BEFORE_RAFT_REPLY,

    CLIENT_BEFORE_SESSION_OPENED,
    CLIENT_SESSION_OPENED,
    /** The client is about to request the id of the coordinator group, which it does once for each session. */
    CLIENT_BEFORE_GROUP_ASKED,
    CLIENT_BEFORE_HEARTBEAT,
    CLIENT_HEARTBEAT_ANSWERED,
    /** A request of any kind is about to be sent to a coordinator node. An injected error prevents its delivery. */
    CLIENT_BEFORE_CALL,
    /** A coordinator node's response to a request of any kind has arrived. */
    CLIENT_CALL_ANSWERED,
    /** A notification from a coordinator node has arrived. An injected error drops it. */
    CLIENT_NEWS_RECEIVED,
    CLIENT_BEFORE_BRANCH_OPENED,
    /** A branch that appears to be read-only is about to be ended. */
    CLIENT_BEFORE_READ_ONLY_END,
    CLIENT_READ_ONLY_ENDED,
    CLIENT_BEFORE_PREPARE,
    CLIENT_PREPARED,
    CLIENT_BEFORE_DECIDE,
    /** The client has received the decision, but has not passed it to the branches or the application yet. */
    CLIENT_DECIDED,
    /** The client is about to query a transaction's outcome, because its DECIDE request did not return one. */
    CLIENT_BEFORE_OUTCOME_ASKED,
    CLIENT_BEFORE_COMMIT,
    CLIENT_COMMITTED,
    /** Branches are about to be committed asynchronously, after {@code commit()} has returned to the application. */
    CLIENT_BEFORE_LATE_COMMIT,
    CLIENT_LATE_COMMITTED,
    /**
     * A branch is about to send its last message to the database, with the asynchronous commits of other transactions
     * piggybacked on it.
     */
    CLIENT_BEFORE_TAKEN_ALONG,
    /** A local commit in undo mode has also committed the piggybacked branches of earlier transactions. */
    CLIENT_TAKEN_ALONG,
    CLIENT_BEFORE_ROLLBACK,
    CLIENT_ROLLED_BACK,
    CLIENT_BEFORE_ONE_PHASE,
    CLIENT_ONE_PHASE_COMMITTED,
    CLIENT_BEFORE_FINISHED_REPORTED,
    CLIENT_FINISHED_REPORTED,
    /** The client is about to join another process's transaction, and has done no work in it yet. */
    CLIENT_BEFORE_JOIN,
    /** The leader has admitted the client to the transaction. */
    CLIENT_JOINED,
    /** The client is about to send its vote on a joined transaction to the leader. */
    CLIENT_BEFORE_VOTE,
    /** The vote is handed to the connection. It gets no reply, so the leader may or may not have it. */
    CLIENT_VOTED,
    /** The client is about to query the outcomes of transactions that it has joined. */
    CLIENT_BEFORE_JOINED_OUTCOMES_ASKED,
    /**
     * The client is about to abort a transaction that the coordinator asked about and that the client does not know.
     */
    CLIENT_BEFORE_UNKNOWN_ABORTED,
    /** The client is about to request distributed locks. */
    CLIENT_BEFORE_LOCK_CLAIMED,
    CLIENT_LOCK_CLAIMED,
    /** The client is about to release distributed locks, or to ask their holder to release them. */
    CLIENT_BEFORE_LOCK_RELEASED,
    /** The client is about to query the state of its lock requests. */
    CLIENT_BEFORE_CLAIMS_ASKED,
    /**
     * A transaction that depends on distributed locks is about to register its undo-mode branches with the coordinator,
     * because their changes become visible before the decision.
     */
    CLIENT_BEFORE_ANNOUNCED,
    CLIENT_ANNOUNCED,
    /** The client is about to register a database with the coordinator as a last resource of this session. */
    CLIENT_BEFORE_DECIDER_TOLD,
    CLIENT_DECIDER_TOLD,
    /**
     * The client is about to ask the coordinator about a last resource commit whose response was lost, and of which the
     * database has no record.
     */
    CLIENT_BEFORE_DECISION_DOUBTED,
    /** The client is about to register or deregister a service instance, or to report its health. */
    CLIENT_BEFORE_INSTANCE_TOLD,
    CLIENT_INSTANCE_TOLD,
    CLIENT_BEFORE_INSTANCES_ASKED,
    /** The client is about to open a watch at a coordinator node. An injected error reports the watch as lost. */
    CLIENT_BEFORE_WATCH,
    CLIENT_BEFORE_SESSION_CLOSED,

    AGENT_BEFORE_REGISTERED,
    AGENT_REGISTERED,
    /** The agent is about to request the id of the coordinator group, which it does only once. */
    AGENT_BEFORE_GROUP_ASKED,
    /** The process is about to poll the coordinator for the state of all its recovery agents. */
    AGENT_BEFORE_POLL,
    /** The agent is about to read the database's identity and current transaction number. */
    AGENT_BEFORE_POSITION_ASKED,
    /** The agent is about to ask the coordinator whether the database was replaced or restored. */
    AGENT_BEFORE_STANDING_ASKED,
    /** The agent is about to report that the database was restored to an earlier state. */
    AGENT_BEFORE_SET_BACK_REPORTED,
    AGENT_BEFORE_UNFINISHED_ASKED,
    AGENT_BEFORE_PREPARED_LISTED,
    /** The agent is about to ask the database how many branches are prepared, and how many the server allows. */
    AGENT_BEFORE_PREPARED_COUNTED,
    AGENT_BEFORE_OUTCOMES_ASKED,
    AGENT_BEFORE_COMMIT,
    AGENT_COMMITTED,
    AGENT_BEFORE_ROLLBACK,
    AGENT_ROLLED_BACK,
    /** The agent is about to look up a commit marker. */
    AGENT_BEFORE_WITNESS_ASKED,
    /** The agent is about to make the coordinator ask applications about their undecided transactions. */
    AGENT_BEFORE_OWNER_ASKED,
    AGENT_BEFORE_FINISHED_REPORTED,
    AGENT_BEFORE_SCAN_REPORTED,
    AGENT_BEFORE_INCIDENT_REPORTED,
    /** The coordinator has acknowledged the agent's report of finished branches, a recovery scan or an incident. */
    AGENT_REPORTED,
    /** The agent is about to make a resource forget a heuristically completed branch. */
    AGENT_BEFORE_FORGET,
    /** The agent is about to list the commit markers that are old enough to be purged. */
    AGENT_BEFORE_OLD_WITNESSES_LISTED,
    /** The agent is about to ask the coordinator for the outcomes of transactions with old commit markers. */
    AGENT_BEFORE_OLD_OUTCOMES_ASKED,
    /** The agent is about to ask the coordinator for unfinished branches, whose commit markers must stay. */
    AGENT_BEFORE_OLD_UNFINISHED_ASKED,
    /** The agent is about to purge old commit markers. */
    AGENT_BEFORE_OLD_WITNESSES_REMOVED,
    /** The agent is about to ask the coordinator which transactions' outcomes it must look up in this last resource. */
    AGENT_BEFORE_DECISIONS_ASKED,
    /** The agent is about to report the last resource's decisions to the coordinator. */
    AGENT_BEFORE_DECISIONS_REPORTED,
    AGENT_DECISIONS_REPORTED,
    /**
     * The agent is about to ask the coordinator for the outcomes of old transactions whose decision rows are still in
     * the last resource.
     */
    AGENT_BEFORE_OLD_DECISIONS_ASKED,
    /** The agent is about to purge the data of finished transactions from a resource. */
    AGENT_BEFORE_TIDIED,
    /** The agent is about to copy the changes of committed branches to the redo log. */
    AGENT_BEFORE_COPIED,
    /** The changes are on disk in the redo log, but the agent has not reported that yet. */
    AGENT_COPIED,
    /** The agent is about to deregister, or to step down as the active agent. */
    AGENT_BEFORE_SIGNED_OFF;

    private final boolean canFail;

    CrashPoint() {
        this(true);
    }

    CrashPoint(boolean canFail) {
        this.canFail = canFail;
    }

    /** Whether an error can be injected at this point. If not, the process can only be crashed or paused. */
    public boolean canFail() {
        return canFail;
    }
}
