package io.nemcon.core.recovery;

import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.protocol.Answer.UnfinishedBranch;
import io.nemcon.core.text.Durations;

/** The texts of incidents about branches, for the operator who has to resolve them. */
final class IncidentMessages {

    private IncidentMessages() {}

    static String decisionForgotten(Listed branch) {
        boolean mayHaveLastResource = branch.requireBranchId().mayBeDecidedElsewhere()
                && !branch.decider().equals(DeciderTag.GROUP);
        String lastResourceHint = mayHaveLastResource
                ? "; if one of its databases has the table nemcon_decision, check there first whether it has"
                        + " committed the transaction as the last resource"
                : "";
        String state = branch.preparedAgoMs() > 0
                ? "has been prepared for " + Durations.rounded(branch.preparedAgoMs())
                : "is prepared";
        return "branch '" + branch.text() + "' " + state
                + ", but the group no longer has the decision; an operator must commit or roll it back"
                + lastResourceHint;
    }

    static String heuristicCommit(UnfinishedBranch branch) {
        return "the decision was ABORT, but the database committed the branch, according to commit marker '"
                + branch.witness().evidence() + "'";
    }

    static String heuristicRollback(UnfinishedBranch branch) {
        return "the decision was COMMIT, but the database rolled the branch back, according to commit marker '"
                + branch.witness().evidence() + "'";
    }

    static String noCommitMarker(UnfinishedBranch branch) {
        return "it has no commit marker" + destinationsOf(branch);
    }

    private static String destinationsOf(UnfinishedBranch branch) {
        return branch.witness().isOfBroker() && !branch.witness().destinations().isEmpty()
                ? ", and its messages concern " + branch.witness().destinations()
                : "";
    }

    static String unknownCommitMarker(UnfinishedBranch branch) {
        if (branch.witness().isOfBroker()) {
            return "the broker may have restarted since the prepare" + destinationsOf(branch);
        }
        return "the database does not know its commit marker '"
                + branch.witness().evidence() + "'";
    }

    /**
     * Describes a branch that had to commit and is no longer prepared, without proof that it committed.
     *
     * @param database false for a plain XA resource, which may be a message broker
     */
    static String lostBranch(String reason, boolean database) {
        return "the decision was COMMIT and the branch is no longer prepared, but there is no proof"
                + " that it committed: " + reason
                + (database
                        ? "; was the database restored or failed over?"
                        : "; the application may have committed it just before it stopped, or the resource has lost it");
    }
}
