package io.nemcon.core.ledger;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.SessionCommand;

/**
 * Decides when a join needs its transaction's key. Older services can't read a header with a key, so callers send none
 * while an older application or node is in the group. Joins without a key are accepted then, and for a while after it.
 */
record JoinKeys(Ledger ledger) {

    /** How long headers without a key are still accepted, because they may be on their way. */
    static final long GRACE_MS = 10 * 60 * 1_000;

    /** Whether every process that could be called can read a key, and every node can check it. */
    boolean areKnownToAll() {
        return ledger.version >= LedgerVersions.WITH_JOIN_KEYS && ledger.sessions.aliveWithoutJoinKeys() == 0;
    }

    /** Whether the join may take place, in a transaction of this owner. */
    boolean admits(SessionCommand.Join join, Session owner) {
        if (join.key() != JoinSecret.NO_KEY) {
            return hasRightKey(join);
        }
        return owner.joinSecret() == null || !areKnownToAll() || ledger.timeMs < ledger.keylessUntilMs;
    }

    boolean hasRightKey(SessionCommand.Join join) {
        Session owner = ledger.ownerOf(join.gtrid());
        JoinSecret secret = owner == null ? null : owner.joinSecret();
        return secret != null && secret.keyOf(join.gtrid()) == join.key();
    }

    /** Runs a change of the ledger, and begins the grace period if it removes the last obstacle to keys. */
    void watch(Runnable change) {
        boolean known = areKnownToAll();
        change.run();
        if (!known && areKnownToAll() && ledger.sessions.alive().stream().anyMatch(one -> one.joinSecret() != null)) {
            ledger.keylessUntilMs = ledger.timeMs + GRACE_MS;
        }
    }
}
