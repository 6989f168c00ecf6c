package io.nemcon.server.access;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Topics;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.access.NamePatterns;
import io.nemcon.wire.server.Credentials;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of one application, for one request.
 *
 * @param all the credentials of the node
 */
record Permissions(Credential credential, Credentials all, LedgerFacts facts) {

    /** Prefix of the elections by which the processes of a resource choose who delivers its outbox. */
    private static final String OUTBOX_ELECTIONS = Topics.ELECTIONS + "outbox/";

    /** Prefix of the locks by which a joined service recognizes a repeated call. The transaction's id follows. */
    private static final String CALL_LOCKS = "nemcon-call/";

    boolean owns(SessionId session) {
        return isOwn(facts.credentialOf(session));
    }

    boolean owns(Gtrid gtrid) {
        return isOwn(facts.credentialOf(gtrid));
    }

    private boolean isOwn(@Nullable String stored) {
        return stored != null && SessionOwners.mayUse(credential, stored);
    }

    /** Requires that the sender may act for a session. One that has ended has nothing left to change. */
    void requireSession(SessionId session) {
        if (!isOwn(facts.credentialOfSender(session)) && facts.ledger().isAlive(session)) {
            throw new PermissionDeniedException(
                    denied("may not act for session " + session + ", which belongs to another credential"));
        }
    }

    PermissionDeniedException notItsOwn(Gtrid gtrid) {
        return new PermissionDeniedException(
                denied("may not act on tx " + gtrid + ", which belongs to another credential"));
    }

    void requireJoin(Gtrid gtrid) {
        if (credential.joins().matchesAll()) {
            return;
        }
        String stored = facts.credentialOf(gtrid);
        if (stored != null && !isOwn(stored)) {
            require(credential.joins(), SessionOwners.credentialName(stored), "join the transactions of", "joins");
        }
    }

    boolean useResource(ResourceName resource) {
        return credential.resources().matches(resource.value());
    }

    void requireResource(ResourceName resource) {
        require(credential.resources(), resource.value(), "use the resource", "resources");
    }

    /** Returns those of the branches that are in its resources. */
    List<DecidedBranch> allowed(List<DecidedBranch> branches) {
        return branches.stream()
                .filter(branch -> useResource(branch.resource()))
                .toList();
    }

    /** Whether the credential that began a transaction has a list of resources, and this one is in it. */
    boolean isListedForOwner(Gtrid gtrid, ResourceName resource) {
        String stored = facts.credentialOf(gtrid);
        return stored != null
                && all.named().stream()
                        .anyMatch(owner -> owner.name().equals(SessionOwners.credentialName(stored))
                                && !owner.resources().matchesAll()
                                && owner.resources().matches(resource.value()));
    }

    void requireService(ServiceName service) {
        require(credential.services(), service.toString(), "register the service", "services");
    }

    void requireLock(LockName lock) {
        String name = lock.value();
        Gtrid called = name.startsWith(CALL_LOCKS)
                ? Gtrid.parse(name.substring(CALL_LOCKS.length()).split("/", 2)[0])
                : null;
        if (called != null) {
            requireJoin(called);
        } else if (name.startsWith(OUTBOX_ELECTIONS)) {
            require(
                    credential.resources(),
                    name.substring(OUTBOX_ELECTIONS.length()).split("/", 2)[0], // An owner may follow the resource.
                    "deliver the outbox of",
                    "resources");
        } else if (name.startsWith(Topics.ELECTIONS)) {
            require(credential.locks(), name.substring(Topics.ELECTIONS.length()), "stand in the election", "locks");
        } else {
            require(credential.locks(), name, "take the lock", "locks");
        }
    }

    /** A transaction keeps the locks of its tokens until it is finished, whoever has taken them. */
    void requireTokens(List<Long> tokens) {
        if (!credential.locks().matchesAll()) {
            tokens.forEach(token -> facts.ownership().locksOf(token).forEach(this::requireLock));
        }
    }

    private void require(NamePatterns allowed, String name, String deed, String field) {
        if (!allowed.matches(name)) {
            throw new PermissionDeniedException(denied("may not " + deed + " '" + name + "': add that name to "
                    + credential.name() + "." + field + " in the nodes' credentials file"));
        }
    }

    private String denied(String what) {
        return "permission denied: the credential '" + credential.name() + "' " + what;
    }
}
