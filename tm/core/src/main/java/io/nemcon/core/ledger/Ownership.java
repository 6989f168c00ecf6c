package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockWant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers the questions about a ledger that a node needs to authorize a request. Only for the ledger's thread. */
public record Ownership(Ledger ledger) {

    /** Whether a later entry may still open a session with this id. */
    public boolean isInFuture(SessionId session) {
        return session.index() / Ledger.IDS_PER_ENTRY > ledger.index;
    }

    /** Whether a later entry may still open the session that begins this transaction. */
    public boolean isInFuture(Gtrid gtrid) {
        return gtrid.group().equals(ledger.group) && isInFuture(gtrid.session());
    }

    /** Returns the credential that opened a session: empty for the shared one, null if the session is unknown. */
    public @Nullable String credentialOf(SessionId id) {
        Session session = ledger.sessions.find(id);
        return session == null ? null : session.credential;
    }

    /** Returns the resources that a session has registered as last resources. */
    public List<ResourceName> lastResourcesOf(SessionId id) {
        Session session = ledger.sessions.find(id);
        return session == null ? List.of() : List.copyOf(session.deciders);
    }

    /** Returns the resources that still have to say whether they have committed a transaction. */
    public List<ResourceName> resourcesAskedAbout(Gtrid gtrid) {
        Settlements.Question question = ledger.settlements.find(gtrid);
        return question == null ? List.of() : List.copyOf(question.silent);
    }

    /** Returns the locks that were granted with a fencing token, as long as they are held or kept. */
    public List<LockName> locksOf(long token) {
        return ledger.locks.withToken(token).stream().map(LockWant::lock).toList();
    }

    /** Returns the known resources. */
    public List<ResourceName> resources() {
        return ledger.resources.all().stream().map(resource -> resource.name).toList();
    }
}
