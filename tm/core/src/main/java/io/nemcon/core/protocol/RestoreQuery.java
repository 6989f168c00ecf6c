package io.nemcon.core.protocol;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import java.util.List;

/** A question of an agent that holds the branches of a restored database until an operator has decided about them. */
public sealed interface RestoreQuery extends Query {

    ResourceName resource();

    /**
     * Asks the same as {@link Query.Unfinished}, which is refused while the resource's branches are held. An agent that
     * sends this one asks {@link MayCommit} before each commit.
     */
    record UnfinishedWhileHeld(ResourceName resource) implements RestoreQuery {}

    /** Asks whether these prepared branches may be committed. Answered with {@link Answer.Clearances}. */
    record MayCommit(ResourceName resource, List<BranchId> branches) implements RestoreQuery {

        /** Branches in one question. Longer lists are sent in parts. */
        public static final int BRANCHES_MAX = 1_000;

        public MayCommit {
            branches = List.copyOf(branches);
        }
    }
}
