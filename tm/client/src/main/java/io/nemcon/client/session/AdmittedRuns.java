package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DeciderCommand.Admitted;
import io.nemcon.core.protocol.Result;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the group in which run of each database server the sessions of this process work. A server is checked once for
 * each run, whatever the session, so the result has to be sent for earlier and for later sessions too. Thread-safe.
 */
final class AdmittedRuns {

    private static final long REPEAT_AFTER_MS = 1_000;

    private final Sessions sessions;
    private final Map<ResourceName, Admitted> newest = new ConcurrentHashMap<>();

    AdmittedRuns(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Sends the command for every session with open transactions. Returns the answer for the current one. */
    CompletableFuture<Result> send(Admitted admitted) {
        // before the sessions are listed, so that one which is adopted meanwhile is not sent an earlier run only
        newest.merge(admitted.resource(), admitted, (old, next) -> next.run() > old.run() ? next : old);
        ClientSession current = sessions.succession().current();
        CompletableFuture<?>[] former = sessions.succession().all().stream()
                .filter(other -> other != current)
                .map(other -> sessions.request(other, admitted))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(former).thenCompose(answered -> sessions.request(current, admitted));
    }

    /** Sends the known runs for a session that has replaced an ended one. */
    void sendFor(ClientSession session) {
        newest.keySet().forEach(resource -> sendUntilAnswered(session, resource));
    }

    private void sendUntilAnswered(ClientSession session, ResourceName resource) {
        Admitted admitted = newest.get(resource);
        if (admitted == null || session.ended() || sessions.closing()) {
            return;
        }
        sessions.request(session, admitted).whenComplete((result, failure) -> {
            if (failure != null && !Sessions.isRefusal(failure)) {
                sessions.later(() -> sendUntilAnswered(session, resource), REPEAT_AFTER_MS);
            }
        });
    }

    /** Called when the resource's data source closes. */
    void forget(ResourceName resource) {
        newest.remove(resource);
    }
}
