package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.retry.Backoff;
import java.util.concurrent.CompletableFuture;

/**
 * Tells the group that a database decides no more transactions of a session, and repeats that until it is answered. The
 * request has a number, so the ledger carries it out once, and drops a copy that arrives after a new registration.
 */
final class DeciderWithdrawal extends NumberWindow.Slot {

    private final Sessions sessions;
    private final ClientSession session;
    private final ResourceName resource;
    private final Backoff backoff;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    private DeciderWithdrawal(Sessions sessions, ClientSession session, ResourceName resource) {
        this.sessions = sessions;
        this.session = session;
        this.resource = resource;
        this.backoff = new Backoff(sessions.host()::randomLong, 20, 1_000);
    }

    /**
     * Starts a withdrawal. The result completes when it can have no further effect, and never fails. A database that
     * could not be withdrawn is merely asked in vain after a crash.
     */
    static CompletableFuture<Void> start(Sessions sessions, ClientSession session, ResourceName resource) {
        DeciderWithdrawal withdrawal = new DeciderWithdrawal(sessions, session, resource);
        if (session.requests().open(withdrawal)) {
            withdrawal.send(true);
        } else {
            withdrawal.over.complete(null);
        }
        return withdrawal.over;
    }

    private void send(boolean first) {
        DeciderCommand command = new DeciderCommand.DecidesNoMore(resource);
        sessions.deciders().propose(session.header(this), command).whenComplete((result, failure) -> {
            // A refusal rules the command out only if no earlier copy may be on its way.
            boolean refused = first && Sessions.isRefusal(failure);
            if (failure == null || refused || session.ended()) {
                session.requests().close(this);
                over.complete(null);
            } else if (!sessions.closing()) {
                sessions.later(() -> send(false), backoff.nextMillis());
            }
        });
    }
}
