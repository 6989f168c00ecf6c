package io.nemcon.core.protocol;

/** Kinds of problems that agents find and may not settle by themselves. */
public enum IncidentKind {
    /** Prepared, and older than what the group remembers. */
    FORGOTTEN_BRANCH,
    /** Decided to commit, and neither prepared nor proved committed by its witness. */
    LOST_BRANCH,
    /** Committed in the database against a decision to abort. */
    HEURISTIC_COMMIT,
    /** Rolled back in the database against a decision to commit. */
    HEURISTIC_ROLLBACK,
    /** Prepared by another transaction manager or another group; never touched. */
    FOREIGN_BRANCH,
    /** Ended by its resource itself: partly each way, or it can't tell which. */
    HEURISTIC_MIXED,
    /**
     * No agent has scanned the resource since sessions ended longer ago than outcomes are kept, so none of those is
     * forgotten. Opened by the ledger itself, about no branch, and closed by the next scan.
     */
    RESOURCE_NOT_SCANNED,
    /**
     * The database is in an older state than before, as after a backup was restored: what came after that state is
     * lost. It is about no branch. While it is open, no transaction with a branch there is committed, unless an
     * operator has chosen otherwise ({@link OperatorCommand.ChooseOnLoss}).
     */
    RESOURCE_SET_BACK
}
