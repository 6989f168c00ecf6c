package io.nemcon.client.session;

import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports incidents to the group. Each is repeated until it is answered, because nobody else may know of it. The ledger
 * takes a repeat for the same incident. Thread-safe.
 */
final class IncidentReports {

    static final int WAITING_MAX = 1_000;

    private static final long REPEAT_AFTER_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(IncidentReports.class);

    private final Sessions sessions;
    private final Map<SessionCommand.OpenIncident, CompletableFuture<Void>> unanswered =
            Collections.synchronizedMap(new LinkedHashMap<>());

    IncidentReports(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Returns a future that completes when the group has answered, or at once if the incident is not sent. */
    CompletableFuture<Void> add(SessionCommand.OpenIncident incident) {
        if (unanswered.size() >= WAITING_MAX) {
            LOG.error(
                    "limit incidentsWaitingMax of {} reached, so this incident is not reported to the group: {}",
                    WAITING_MAX,
                    incident);
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        CompletableFuture<Void> earlier = unanswered.putIfAbsent(incident, answered);
        if (earlier != null) {
            return earlier;
        }
        send(incident);
        return answered;
    }

    private void send(SessionCommand.OpenIncident incident) {
        sessions.request(incident).whenComplete((result, failure) -> answered(incident, result));
    }

    private void answered(SessionCommand.OpenIncident incident, @Nullable Result result) {
        if (result instanceof Result.IncidentOpened opened) {
            LOG.warn(
                    "incident {} was opened ({} in resource {}): run nemcon incident show {} to see what to do",
                    opened.incident(),
                    incident.kind(),
                    incident.resource(),
                    opened.incident());
        } else if (result instanceof Result.Refused refused) {
            LOG.error("the group refused to open an incident for {}: {}", incident, refused.why());
        } else {
            sessions.later(() -> send(incident), REPEAT_AFTER_MS); // no answer, or the session was replaced
            return;
        }
        CompletableFuture<Void> known = unanswered.remove(incident);
        if (known != null) {
            known.complete(null);
        }
    }

    /** Completes when all are answered. */
    CompletableFuture<Void> drain() {
        synchronized (unanswered) {
            return CompletableFuture.allOf(List.copyOf(unanswered.values()).toArray(CompletableFuture[]::new));
        }
    }
}
