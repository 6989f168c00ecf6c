package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the group's leader how a resource is, every few seconds and one report at a time. Nothing depends on it but
 * what people are shown, so a report that gets lost is not repeated. Used by the agent's thread alone.
 */
final class ResourceReporter {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceReporter.class);

    /** Shorter than the time between two rounds, so that each round of an idle agent is told. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private final AgentPort port;
    private CompletableFuture<Void> told = CompletableFuture.completedFuture(null);
    private long toldNanos;

    ResourceReporter(AgentPort port) {
        this.port = port;
        this.toldNanos = port.host().nanoTime() - INTERVAL_NANOS;
    }

    /** Sends a report, if it is time and the last one has arrived or failed. Never blocks. */
    void tell(VitalSigns signs) {
        long nowNanos = port.host().nanoTime();
        if (signs.active() && told.isDone() && nowNanos - toldNanos >= INTERVAL_NANOS) {
            toldNanos = nowNanos;
            try {
                told = port.report(signs.report());
            } catch (RuntimeException fault) {
                LOG.debug(
                        "resource {}: its status could not be reported to the leader",
                        signs.resource(),
                        fault); // recovery goes on
            }
        }
    }
}
