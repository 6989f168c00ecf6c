package io.nemcon.xa.engine;

import io.nemcon.core.recovery.Testimony;

/** The state of a branch in undo mode, according to its row. */
public enum UndoState {
    /** There is no row: the branch never voted, or it ended so long ago that its row was removed. */
    ABSENT,
    VOTED,
    UNDOING,
    COMMITTED,
    UNDONE;

    /** Returns what this state proves after the branch, which has voted, was asked to commit. */
    public BranchStatus afterCommit() {
        return switch (this) {
            case COMMITTED -> BranchStatus.COMMITTED;
            case VOTED -> BranchStatus.PENDING;
            case UNDOING, UNDONE -> BranchStatus.rolledBack("somebody had it undone");
            case ABSENT -> BranchStatus.unknown("it has voted, and the database has no row of it any more");
        };
    }

    /** Returns what this state proves after an undo. */
    BranchStatus afterUndo() {
        return switch (this) {
            case UNDONE -> BranchStatus.rolledBack("the commit did not arrive");
            case COMMITTED -> BranchStatus.committed("somebody had committed it before it was to be undone");
            case ABSENT, VOTED, UNDOING -> BranchStatus.PENDING;
        };
    }

    /** Returns what this state tells an agent. */
    public Testimony status() {
        return switch (this) {
            case COMMITTED -> Testimony.COMMITTED;
            case UNDONE -> Testimony.ROLLED_BACK;
            case VOTED, UNDOING -> Testimony.IN_PROGRESS;
            case ABSENT -> Testimony.UNKNOWN;
        };
    }
}
