package io.nemcon.core.recovery;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Incidents that an agent has reported lately. The ledger keeps them, so they are not reported in every round. Not
 * thread-safe.
 */
final class ReportedIncidents {

    /** Time after which an incident is reported again, so that a person who closed it too early hears of it. */
    private static final long REPEAT_MS = 600_000;

    private static final int REMEMBERED_MAX = 10_000;

    private final ResourceName resource;
    private final Map<String, Long> toldMs = new Remembered(REMEMBERED_MAX);

    /** Keys of those reported in this round: they may not have arrived yet. */
    private final List<String> ofRound = new ArrayList<>();

    ReportedIncidents(ResourceName resource) {
        this.resource = resource;
    }

    void beginRound() {
        ofRound.clear();
    }

    void abandonRound() {
        toldMs.keySet().removeAll(ofRound);
    }

    /**
     * Returns the report that opens an incident in the ledger, which keeps it until it is closed; null if it was
     * reported lately.
     */
    @Nullable
    RecoveryStep tell(IncidentKind kind, String branch, String evidence, long nowMs) {
        String key = kind + " " + branch;
        Long before = toldMs.get(key);
        if (before != null && nowMs - before < REPEAT_MS) {
            return null;
        }
        toldMs.put(key, nowMs);
        ofRound.add(key);
        return new RecoveryStep.Report(SessionCommand.OpenIncident.of(kind, resource, branch, evidence));
    }
}
