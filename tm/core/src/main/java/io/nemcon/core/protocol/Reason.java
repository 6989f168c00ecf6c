package io.nemcon.core.protocol;

/** The reason why a transaction was rolled back. */
public enum Reason {
    /** It was not rolled back. */
    NONE,
    /** The application rolled it back. */
    APPLICATION,
    /**
     * A database refused to prepare, for example because of a deferred constraint, or its connection was lost and the
     * branch is certainly not prepared.
     */
    VOTED_NO,
    /** A database did not answer its prepare, and the branch may be prepared. Recovery rolls it back. */
    PREPARE_UNANSWERED,
    /** It reached its timeout. */
    TIMEOUT,
    /** The session that began it had ended before a decision. */
    SESSION_ENDED,
    /** An agent found a prepared branch, and the application no longer knew the transaction or was disconnected. */
    OWNER_UNKNOWN,
    /** The application had already reported to the group that it would not commit this transaction. */
    BELOW_WATERMARK,
    /** An operator rolled it back. */
    OPERATOR,
    /** A limit of the group did not let it commit; the exception's message names the limit. */
    LIMIT_REACHED,
    /** An error in its own process, such as too little memory, ended the commit before the decision. */
    OWNER_FAILED,
    /** A service that joined it refused to prepare. */
    JOINED_VOTED_NO,
    /** A service that joined it did not prepare in time. */
    JOINED_UNANSWERED,
    /** The session of a process that joined it ended before the decision. */
    JOINED_SESSION_ENDED,
    /** A lock that it depended on was lost. */
    LOCK_LOST,
    /** It was chosen as the victim of a deadlock, or it waited for another branch of itself. */
    DEADLOCK
}
