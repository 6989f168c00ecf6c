package io.nemcon.xa.engine;

import io.nemcon.core.protocol.Decision;

/** The command whose effect is unknown, or that has to be repeated over another connection. */
public enum Doubt {
    /** The branch is to be rolled back. It has not voted as far as is known, but a vote may be on its way. */
    VOTE(Decision.ABORT, "could not be verified as rolled back"),
    COMMIT_PREPARED(Decision.COMMIT, "its commit could not be verified"),
    ROLLBACK_PREPARED(Decision.ABORT, "its rollback could not be verified"),
    ONE_PHASE_COMMIT(Decision.COMMIT, "the database did not answer the commit"),
    /** The commit of the last resource. */
    DECISION(Decision.COMMIT, "the last resource did not answer the commit that decides the transaction");

    private final Decision decision;
    private final String unresolved;

    Doubt(Decision decision, String unresolved) {
        this.decision = decision;
        this.unresolved = unresolved;
    }

    /** Returns how the branch has to end if it turns out to be prepared. */
    public Decision decision() {
        return decision;
    }

    String unresolved() {
        return unresolved;
    }
}
