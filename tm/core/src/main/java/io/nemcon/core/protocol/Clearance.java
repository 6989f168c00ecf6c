package io.nemcon.core.protocol;

/** What an agent has to do with a prepared branch of a committed transaction. See {@link RestoreQuery.MayCommit}. */
public enum Clearance {
    COMMIT,
    /** Leave it prepared. */
    HOLD,
    /** Leave it prepared, and open the incident that lists it as held. */
    HOLD_AND_REPORT,
    /** Leave it prepared, and report what the other databases show of its transaction. */
    HOLD_AND_EXAMINE,
    /**
     * It is recorded as finished. If a list that is read after this answer still has it, the database was restored,
     * unless a crash can undo a commit there.
     */
    FINISHED_BEFORE,
    /**
     * It may be left over from a restore whose incident was closed before an agent had reported the branch. If a list
     * that is read after this answer still has it, an operator has to say what was restored.
     */
    UNREVIEWED
}
