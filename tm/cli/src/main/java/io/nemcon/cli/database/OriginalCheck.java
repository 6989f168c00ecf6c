package io.nemcon.cli.database;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Lookups;
import io.nemcon.admin.group.ResourceView;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.xa.inventory.Obstacle;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Asks the group whether an agent is working on the original of a copy. An active agent keeps a connection open, so a
 * database without other connections is then not the original. Nothing in a database can show this, because a copy has
 * the same contents.
 */
record OriginalCheck(GroupClient client, ResourceName resource) {

    /** Longer than the time between two reports about an idle database. */
    private static final long REPORT_TIMEOUT_MS = 20_000;

    private static final long POLL_INTERVAL_MS = 200;

    /** Waits for a report that is newer than this call, because the agent of an older one may have stopped since. */
    List<Obstacle> obstacles() throws AskFailedException, InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            long waitedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            ResourceView original = Lookups.resourceView(client, resource);
            AgentReport report = original.report();
            if (original.row().agentCount() == 0) {
                return refusal("has no agent");
            }
            if (report != null && report.agoMs() < waitedMs) {
                return report.faults().isEmpty()
                        ? List.of()
                        : refusal("has an agent that reports a problem ("
                                + report.faults().get(0) + ")");
            }
            if (waitedMs >= REPORT_TIMEOUT_MS) {
                return refusal("has an agent that does not report");
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
    }

    private List<Obstacle> refusal(String finding) {
        return List.of(new Obstacle(
                "resource " + resource + " " + finding + ", so this database may be the original",
                "repeat the command while a healthy agent or application is running for the original. If you are"
                        + " certain that this is a copy, use --without-group"));
    }
}
