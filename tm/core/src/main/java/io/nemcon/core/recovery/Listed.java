package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import org.jspecify.annotations.Nullable;

/**
 * A branch in a resource's list of those that are prepared.
 *
 * @param branch null if its id is not of our form: it belongs to another transaction manager
 * @param text the resource's own name for it
 * @param preparedAgoMs its age by the resource's own clock; 0 if the resource does not tell
 * @param atWork whether it is not prepared yet. Such branches are listed by resources that keep them when their
 *     application has died; while that lives they are left alone
 * @param decider who decides its transaction, as the branch recorded it when it was prepared
 * @param onePhase whether it was sent its commit without a vote, and a crash left it prepared. No decision will come,
 *     and its application may have been told that it is committed
 */
public record Listed(
        @Nullable BranchId branch,
        String text,
        long preparedAgoMs,
        boolean atWork,
        DeciderTag decider,
        boolean onePhase) {

    /** Creates the entry of a branch that needs a decision. */
    public Listed(@Nullable BranchId branch, String text, long preparedAgoMs, boolean atWork, DeciderTag decider) {
        this(branch, text, preparedAgoMs, atWork, decider, false);
    }

    /** Creates the entry of a branch that has not recorded who decides. */
    public Listed(@Nullable BranchId branch, String text, long preparedAgoMs, boolean atWork) {
        this(branch, text, preparedAgoMs, atWork, DeciderTag.UNKNOWN);
    }

    /** Creates the entry of a prepared branch. */
    public Listed(@Nullable BranchId branch, String text, long preparedAgoMs) {
        this(branch, text, preparedAgoMs, false);
    }

    /** Returns the branch's id, which must be of our form. */
    BranchId known() {
        if (branch == null) {
            throw new IllegalStateException("internal error: " + text + " is not a branch of this group");
        }
        return branch;
    }
}
