package io.nemcon.node;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.lease.LeaseKeeper;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.Ownership;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts recovery when an application's connection to the leader closes, before its session ends. Apply thread only.
 *
 * <p>The active agents are notified, and the next agent of a resource whose active one is disconnected itself. They
 * finish the session's decided branches, and inquire about prepared branches that a last resource may have decided. The
 * leader aborts those transactions in place of their owner. As after the end of a session, such an abort is not final
 * before the last resource has been asked by a write, so it is safe if the owner is alive (decider.pml and guarded.pml
 * with CUT). The session, its other transactions and its other locks are not affected.
 */
final class Disconnections {

    /** Time for a living application to connect again before agents are notified. */
    static final long NOTIFY_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Time after which no more transactions are aborted, because a long grace period must not cost a living owner many. */
    static final long ABORT_WITHIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** Transactions that one inquiry may abort. The others wait for the next one, or for the end of the session. */
    private static final int ABORTS_MAX = 1_000;

    private static final class Disconnection {
        final long sinceNs;
        boolean toBeNotified = true;

        Disconnection(long sinceNs) {
            this.sinceNs = sinceNs;
        }
    }

    private final Supplier<Ledger> ledger;
    private final LeaseKeeper leases;
    private final Attachments attachments;
    private final Function<Command, CompletableFuture<Result>> propose;

    /** Limited by the number of sessions. */
    private final Map<SessionId, Disconnection> recent = new LinkedHashMap<>();

    Disconnections(
            Supplier<Ledger> ledger,
            LeaseKeeper leases,
            Attachments attachments,
            Function<Command, CompletableFuture<Result>> propose) {
        this.ledger = ledger;
        this.leases = leases;
        this.attachments = attachments;
        this.propose = propose;
    }

    /** Called when the session's connection was lost. */
    void disconnected(SessionId session, long nowNs) {
        if (!leases.isDisconnected(session)) {
            recent.put(session, new Disconnection(nowNs));
        }
        leases.disconnected(session, nowNs);
    }

    /** Sends one notification about all sessions that are due, because thousands of connections may close at once. */
    void tick(long nowNs) {
        recent.entrySet()
                .removeIf(one ->
                        !leases.isDisconnected(one.getKey()) || nowNs - one.getValue().sinceNs >= ABORT_WITHIN_NS);
        List<SessionId> due = new ArrayList<>();
        recent.forEach((session, one) -> {
            if (one.toBeNotified
                    && nowNs - one.sinceNs >= NOTIFY_AFTER_NS
                    && due.size() < LedgerProtocol.DISCONNECTED_MAX) {
                one.toBeNotified = false;
                due.add(session);
            }
        });
        if (!due.isEmpty()) {
            List<SessionId> sessions = List.copyOf(due);
            for (SessionId agent : ledger.get().activeAgents()) {
                attachments.tell(agent, listener -> listener.ownersDisconnected(sessions));
            }
            ledger.get()
                    .substituteAgents(leases::isDisconnected)
                    .forEach((agent, resources) -> attachments.tell(agent, listener -> {
                        listener.ownersDisconnected(sessions);
                        listener.agentWanted(resources);
                    }));
        }
    }

    /**
     * Aborts those of these transactions that are undecided and whose owner is disconnected. The agents are then notified
     * again, and have the last resources asked.
     *
     * @param agent must be allowed to use the owner's session: no application aborts another credential's transactions
     */
    void inquired(List<Gtrid> gtrids, NodeChannel agent) {
        gtrids.stream()
                .filter(gtrid -> mayAbort(gtrid, agent))
                .limit(ABORTS_MAX)
                .forEach(this::abort);
    }

    private boolean mayAbort(Gtrid gtrid, NodeChannel agent) {
        SessionId owner = gtrid.session();
        if (!recent.containsKey(owner) || !leases.isDisconnected(owner)) {
            return false;
        }
        String credential = new Ownership(ledger.get()).credentialOf(owner);
        return credential != null
                && agent.mayUseSessionsOf(credential)
                && ledger.get().outcome(gtrid) == Outcome.PENDING;
    }

    /** If the proposal is lost, the end of the session aborts the transaction. */
    private void abort(Gtrid gtrid) {
        RequestHeader owner = new RequestHeader(gtrid.session(), RequestHeader.IDEMPOTENT, 0, 0);
        SessionCommand abort = new SessionCommand.Decide(gtrid, Decision.ABORT, Reason.OWNER_UNKNOWN, List.of());
        propose.apply(new Command.FromSession(owner, abort)).thenRun(() -> {
            Disconnection one = recent.get(gtrid.session());
            if (one != null) {
                one.toBeNotified = true;
            }
        });
    }
}
