package io.nemcon.xa.engine;

import io.nemcon.core.recovery.Testimony;

/** The state of a branch in undo mode, according to its row. */
public enum UndoState {
    /** There is no row: the branch never voted, or it ended so long ago that its row was removed. */
    ABSENT,
    /** The branch is prepared. */
    VOTED,
    UNDOING,
    COMMITTED,
    UNDONE;

    /** Returns what this state proves after the branch, which has voted, was asked to commit. */
    public BranchStatus afterCommit() {
        return switch (this) {
            case COMMITTED -> BranchStatus.COMMITTED;
            case VOTED -> BranchStatus.PENDING;
            case UNDOING, UNDONE -> BranchStatus.rolledBack("the undo log shows it as undone or being undone");
            case ABSENT -> BranchStatus.unknown("it was prepared, but the undo log no longer has a row for it");
        };
    }

    /** Returns what this state proves after an undo. */
    BranchStatus afterUndo() {
        return switch (this) {
            case UNDONE -> BranchStatus.rolledBack("the commit did not reach the database");
            case COMMITTED -> BranchStatus.committed("the branch was already committed when its undo was attempted");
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
