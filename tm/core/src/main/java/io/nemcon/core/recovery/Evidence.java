package io.nemcon.core.recovery;

import io.nemcon.core.protocol.Answer.UnfinishedBranch;
import io.nemcon.core.text.Durations;

/** Words of incidents about branches, for the person who settles them. */
final class Evidence {

    static final String NO_WITNESS = "it has no commit marker";

    private Evidence() {}

    static String forgotten(Listed one) {
        String where = one.known() != null && one.known().mayBeDecidedElsewhere()
                ? "; one of its databases may have committed the transaction as the last resource, so"
                        + " check their tables nemcon_decision first"
                : "";
        return "branch '" + one.text() + "' has been prepared for " + Durations.rounded(one.preparedAgoMs())
                + ", but the group no longer has the decision; an operator must commit or roll it back" + where;
    }

    static String committed(UnfinishedBranch one) {
        return "the decision was ABORT, but the database committed the branch, according to commit marker '"
                + one.witness().evidence() + "'";
    }

    static String rolledBack(UnfinishedBranch one) {
        return "the decision was COMMIT, but the database rolled the branch back, according to commit marker '"
                + one.witness().evidence() + "'";
    }

    static String unknown(UnfinishedBranch one) {
        return "the database does not know its commit marker '" + one.witness().evidence() + "'";
    }

    /** @param database false for a plain XA resource, which may be a message broker */
    static String lost(String because, boolean database) {
        return "the decision was COMMIT and the branch is no longer prepared, but there is no proof"
                + " that it committed: " + because
                + (database
                        ? "; was the database restored or failed over?"
                        : "; the application may have committed it just before it stopped, or the resource has lost it");
    }
}
