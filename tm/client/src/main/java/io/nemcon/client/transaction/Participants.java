package io.nemcon.client.transaction;

import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.JdbcBranch;
import io.nemcon.client.context.Participant;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The processes that are known to take part in one transaction, from the headers of service calls and replies.
 * Thread-safe.
 */
public final class Participants {

    private final SessionId ownSession;
    private final ServiceIdentity identity;
    private final BranchList branches;
    private final RiskRegistry risks;

    /** For each other session, the hashes of the service and resources in which it has written. Guarded by this. */
    private final Map<SessionId, Set<Integer>> writeHashesBySession = new LinkedHashMap<>();

    private volatile boolean hasUnflushedChanges;

    Participants(SessionId ownSession, ServiceIdentity identity, BranchList branches, RiskRegistry risks) {
        this.risks = risks;
        this.ownSession = ownSession;
        this.identity = identity;
        this.branches = branches;
    }

    SessionId ownSession() {
        return ownSession;
    }

    synchronized void add(List<Participant> participants) {
        for (Participant participant : participants) {
            SessionId session = participant.session();
            if (!session.equals(ownSession)
                    && (writeHashesBySession.containsKey(session)
                            || writeHashesBySession.size() < CommandCodec.JOINS_MAX)) {
                writeHashesBySession
                        .computeIfAbsent(session, first -> new HashSet<>())
                        .addAll(participant.written());
            }
        }
    }

    /**
     * Whether a receipt shows that its call may have written: a participant's write is new, or the called service, which
     * comes first, has written and does not rule out that this call has.
     */
    synchronized boolean showWorkOfCall(Receipt receipt) {
        List<Participant> ofReceipt = receipt.participants();
        return (!receipt.changedNothing()
                        && !ofReceipt.isEmpty()
                        && !ofReceipt.get(0).written().isEmpty())
                || ofReceipt.stream()
                        .filter(other -> !other.session().equals(ownSession))
                        .anyMatch(other -> !writeHashesBySession
                                .getOrDefault(other.session(), Set.of())
                                .containsAll(other.written()));
    }

    public synchronized List<SessionId> otherSessions() {
        return List.copyOf(writeHashesBySession.keySet());
    }

    /**
     * Returns all participants, beginning with this process.
     *
     * @param assumedWritten resources that count as written, because this process may use them after a call has
     *     returned
     */
    public List<Participant> all(Set<ResourceName> assumedWritten) {
        List<Participant> all = new ArrayList<>();
        Set<ResourceName> inBranches = writtenBranches();
        Set<ResourceName> written = new LinkedHashSet<>(hasUnflushedChanges ? identity.resources() : inBranches);
        written.addAll(assumedWritten);
        all.add(new Participant(ownSession, identity.hashesForHeaders(written, inBranches)));
        synchronized (this) {
            writeHashesBySession.forEach((session, hashes) -> all.add(new Participant(session, hashes)));
        }
        if (!Participant.fitIntoHeader(all)) {
            risks.notChecked(
                    RiskKind.SHARED_DATABASE,
                    "*",
                    "the processes of a transaction and their resources do not all fit into the header of a call. Use"
                            + " fewer services in a transaction, or fewer resources in a process");
        }
        return all;
    }

    /**
     * Notes that a framework may hold changes that are not in a database yet; see {@code
     * TransactionControl.holdChangesInMemory}.
     */
    public void markUnflushedChanges() {
        hasUnflushedChanges = true;
    }

    /** Whether this process may have changes that another instance of its service would not see. */
    public boolean hasWritten() {
        return !(hasUnflushedChanges ? identity.resources() : writtenBranches()).isEmpty();
    }

    /** Returns the resources that this process uses, and in whose databases another one has written. */
    synchronized List<ResourceName> resourcesWrittenByOthers() {
        if (writeHashesBySession.isEmpty()) {
            return List.of();
        }
        List<ResourceName> shared = new ArrayList<>();
        for (Enlistment branch : branches.all()) {
            if (isWrittenByOthers(branch.resource(), branch.branch())) {
                shared.add(branch.resource());
            }
        }
        return shared;
    }

    /** Whether this is the branch of a database in which another process has written. */
    synchronized boolean isWrittenByOthers(ResourceName resource, Branch branch) {
        if (branch instanceof JdbcBranch) {
            for (Set<Integer> written : writeHashesBySession.values()) {
                if (!Collections.disjoint(written, identity.hashesOfDatabase(resource))) {
                    return true;
                }
            }
        }
        return false;
    }

    private Set<ResourceName> writtenBranches() {
        Set<ResourceName> written = new LinkedHashSet<>();
        for (Enlistment branch : branches.all()) {
            if (!branch.branch().looksReadOnly()) {
                written.add(branch.resource());
            }
        }
        return written;
    }
}
