package io.nemcon.simulation.check;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.SessionCommand;
import java.util.HashMap;
import java.util.Map;

/** The rounds of agents, observed at their databases: tells which branches each reported scan can have known. */
final class Rounds {

    private record Place(String process, ResourceName resource) {}

    private record Report(SessionId session, SessionCommand.Scanned scan) {}

    /** When a round first listed the prepared branches; absent before that. */
    private final Map<Place, Long> listedNs = new HashMap<>();

    private final Map<Report, Long> reported = new HashMap<>();

    /** Called when a process asks what is unfinished at a resource, which begins a round. */
    void begins(String process, ResourceName resource) {
        listedNs.remove(new Place(process, resource));
    }

    void lists(String process, ResourceName resource, long nowNs) {
        listedNs.putIfAbsent(new Place(process, resource), nowNs);
    }

    /**
     * Called when a process hands its report to a sender. Of two equal reports nobody can tell which one the log took,
     * so the earlier list counts.
     */
    void reports(String process, SessionId session, SessionCommand.Scanned scan) {
        Long listed = listedNs.get(new Place(process, scan.resource()));
        if (listed != null) {
            reported.merge(new Report(session, scan), listed, Math::min);
        }
    }

    /** Returns when the round of that report made its list. Branches that were prepared before are in it. */
    long listedNs(SessionId session, SessionCommand.Scanned scan) {
        return reported.getOrDefault(new Report(session, scan), 0L);
    }
}
