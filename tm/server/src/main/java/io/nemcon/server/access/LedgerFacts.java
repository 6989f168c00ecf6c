package io.nemcon.server.access;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.Ownership;
import io.nemcon.node.GroupException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What {@link ApplicationRules} need to know about sessions and transactions. */
final class LedgerFacts {

    /** Thrown where only the ledger has the answer. The request is then checked again on the ledger's thread. */
    static final class LedgerNeededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private LedgerNeededException() {
            super(null, null, false, false);
        }
    }

    /** Sessions that a connection remembers. A client has one, or a few while it replaces an expired one. */
    private static final int KNOWN_SESSIONS_MAX = 16;

    private final Map<SessionId, String> known;
    private final @Nullable Ledger ledger;

    /**
     * @param known the credentials of the sessions that the connection has used. They never change, so most requests
     *     are authorized without the ledger
     * @param ledger null unless the caller is on the thread of the leader's ledger
     */
    LedgerFacts(Map<SessionId, String> known, @Nullable Ledger ledger) {
        this.known = known;
        this.ledger = ledger;
    }

    Ledger ledger() {
        if (ledger == null) {
            throw new LedgerNeededException();
        }
        return ledger;
    }

    Ownership ownership() {
        return new Ownership(ledger());
    }

    /** Like {@link #credentialOf(SessionId)}, and remembers the answer for the connection. */
    @Nullable
    String credentialOfSender(SessionId session) {
        String credential = credentialOf(session);
        if (credential != null && !known.containsKey(session)) {
            if (known.size() >= KNOWN_SESSIONS_MAX) {
                known.clear();
            }
            known.put(session, credential);
        }
        return credential;
    }

    /** Returns the name that the ledger has for the credential of a session; null if it will never know the session. */
    @Nullable
    String credentialOf(SessionId session) {
        String credential = known.get(session);
        if (credential != null) {
            return credential;
        }
        if (ownership().isInFuture(session)) {
            throw notYetKnown(session);
        }
        return ownership().credentialOf(session);
    }

    /** Returns the same for the session that began a transaction. */
    @Nullable
    String credentialOf(Gtrid gtrid) {
        String credential = known.get(gtrid.session());
        if (credential != null) {
            return credential;
        }
        if (ownership().isInFuture(gtrid)) {
            throw notYetKnown(gtrid.session());
        }
        return ownership().credentialOf(gtrid.session());
    }

    /**
     * The request can't be allowed, because another credential could open that session before it is applied. It can't
     * be denied either, because this node may have been replaced by a leader that knows the session.
     */
    private static GroupException notYetKnown(SessionId session) {
        return new GroupException(GroupException.Knowledge.NOT_DONE, "this node does not know session " + session);
    }
}
