package io.nemcon.client.internal;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.Risks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one summary of a client's ledger, resources and risks, and each later risk once. A framework has the summary
 * logged when it has started. Otherwise the first transaction does that, and earlier risks are logged at once.
 * Thread-safe.
 */
public final class RiskLog {
    private static final Logger LOG = LoggerFactory.getLogger(Risks.class);

    private final Risks risks;
    /** Guarded by this, like the fields below. */
    private final Map<String, String> resources = new LinkedHashMap<>();

    private String client = "the Nemcon client";
    private boolean deferred;
    private volatile boolean summarized;

    RiskLog(Risks risks) {
        this.risks = risks;
    }

    /** Sets the first words of the summary, which name the client and its ledger. */
    public synchronized void describeClient(String description) {
        client = description;
    }

    /** Adds a resource to the summary, or replaces it. The description names its product and mode. */
    public synchronized void resourceOpened(String resource, String description) {
        resources.put(resource, description);
    }

    synchronized void resourceClosed(String resource) {
        resources.remove(resource);
    }

    /** Keeps risks out of the log until {@link #summarize} is called. */
    public synchronized void deferUntilSummary() {
        deferred = !summarized;
    }

    /** Logs the summary, unless that has been done or a framework will do it. Cheap. */
    public void onTransactionBegun() {
        if (!summarized) {
            synchronized (this) {
                if (!deferred) {
                    summarize(List.of());
                }
            }
        }
    }

    /** Logs the risks that a failed start has kept out of the log. */
    public synchronized void onClose() {
        if (deferred && !risks.needingAttention().isEmpty()) {
            summarize(List.of());
        }
    }

    /**
     * Logs the summary, once.
     *
     * @param problems further lines that need attention, such as open incidents
     */
    public synchronized void summarize(List<String> problems) {
        if (summarized) {
            return;
        }
        List<Risk> found = risks.list();
        boolean anyRisk = found.stream().anyMatch(Risk::needsAttention);
        List<String> lines = new ArrayList<>();
        lines.add(client + (risks.policy() == RiskPolicy.REFUSE ? ", and refuses risks" : ", and warns of risks"));
        resources.forEach((name, description) -> lines.add("resource " + name + ": " + description));
        lines.addAll(problems);
        for (Risk risk : found) {
            lines.add(deferred || !risk.needsAttention() ? risk.message() : "risk " + risk.key() + " (see above)");
        }
        if (!anyRisk) {
            lines.add(
                    found.stream().allMatch(risk -> risk.status() == Risk.Status.NOTE)
                            ? "no risks found"
                            : "no other risks found");
        }
        String summary = String.join(System.lineSeparator() + "    ", lines);
        if ((anyRisk && deferred) || !problems.isEmpty()) {
            LOG.warn("{}", summary);
        } else {
            LOG.info("{}", summary);
        }
        summarized = true;
        deferred = false;
    }

    void unknownAcceptedId(String id) {
        LOG.warn(
                "the accepted risks name '{}', which is not the id of a risk and accepts nothing; docs/reference/risks.md"
                        + " lists the ids",
                id);
    }

    synchronized void found(Risk risk) {
        if (deferred) {
            return;
        }
        if (risk.needsAttention() || (summarized && risk.status() == Risk.Status.NOTE)) {
            LOG.warn("{}", risk.message());
        } else if (summarized) {
            LOG.info("{}", risk.message());
        }
    }

    synchronized void withdrawn(Risk risk) {
        if (!deferred && risk.needsAttention()) {
            LOG.info("risk {} no longer exists", risk.key());
        }
    }
}
