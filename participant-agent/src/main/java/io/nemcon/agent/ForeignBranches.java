package io.nemcon.agent;

import io.nemcon.agent.BranchEvidence.Finding;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.recovery.Listed;
import io.nemcon.node.host.Host;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The prepared branches that this process's agents have found and that belong to other ledgers or are held after a
 * restore, with the evidence from each database. A resource may be used only by its own agent, so the agents exchange
 * lookup requests and results through this class. Thread-safe.
 */
final class ForeignBranches {

    /**
     * The maximum number of branches that are examined at the same time. Further ones are reported without evidence.
     */
    private static final int BRANCHES_MAX = 1_000;

    /**
     * How long reports wait after the latest registration of a resource, because a starting application may add more
     * resources.
     */
    private static final long STARTUP_GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Time after which a branch is reported although a database has not answered. */
    private static final long ANSWER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The interval at which a lookup is repeated in a database that has given no proof of the outcome. */
    private static final long LOOKUP_REPEAT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A request to search all databases for evidence about a branch, which a scan listed at {@code listedNanos}. */
    record LookupRequest(BranchId id, Listed scanEntry, long listedNanos) {}

    private record LookupResult(Finding finding, long recordedNanos) {}

    private record EvidenceSearch(LookupRequest request, Map<ResourceName, LookupResult> results) {}

    private final Host host;
    private final Map<ResourceName, Runnable> agentWakeCallbacks = new LinkedHashMap<>();
    private final Map<BranchId, EvidenceSearch> searchesByBranch = new LinkedHashMap<>();
    private long lastRegistrationNanos;

    ForeignBranches(Host host) {
        this.host = host;
    }

    /** @param wake makes the resource's agent run, and never blocks */
    synchronized void registerAgent(ResourceName resource, Runnable wake) {
        agentWakeCallbacks.put(resource, wake);
        lastRegistrationNanos = host.nanoTime();
    }

    synchronized void unregisterAgent(ResourceName resource) {
        agentWakeCallbacks.remove(resource);
        searchesByBranch.keySet().removeIf(branch -> branch.resourceHash() == resource.hash());
    }

    /** Requests evidence about the branch from all databases. Returns false if too many branches are being examined. */
    synchronized boolean add(BranchId id, Listed scanEntry) {
        if (searchesByBranch.size() < BRANCHES_MAX) {
            searchesByBranch.putIfAbsent(
                    id, new EvidenceSearch(new LookupRequest(id, scanEntry, host.nanoTime()), new HashMap<>()));
        }
        return searchesByBranch.containsKey(id);
    }

    synchronized void remove(BranchId id) {
        searchesByBranch.remove(id);
    }

    /** Returns at most {@code max} lookups that this resource's agent has to run now. */
    synchronized List<LookupRequest> dueLookupsFor(ResourceName resource, int max) {
        return searchesByBranch.values().stream()
                .filter(search -> isLookupDue(search, resource))
                .limit(max)
                .map(EvidenceSearch::request)
                .toList();
    }

    private boolean isLookupDue(EvidenceSearch search, ResourceName resource) {
        LookupResult last = search.results().get(resource);
        return last == null
                || (last.finding() != Finding.COMMIT_RULED_OUT
                        && host.nanoTime() - last.recordedNanos() >= LOOKUP_REPEAT_INTERVAL_NANOS
                        && search.results().values().stream()
                                .noneMatch(result -> result.finding().provesCommit()));
    }

    synchronized void recordFinding(BranchId id, ResourceName resource, Finding finding) {
        EvidenceSearch search = searchesByBranch.get(id);
        if (search != null) {
            search.results().put(resource, new LookupResult(finding, host.nanoTime()));
        }
    }

    /** Wakes the agents that have lookups to run. */
    void wakeAgents() {
        agentsWithDueLookups().forEach(Runnable::run);
    }

    private synchronized List<Runnable> agentsWithDueLookups() {
        return agentWakeCallbacks.entrySet().stream()
                .filter(agent -> !dueLookupsFor(agent.getKey(), 1).isEmpty())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the evidence about a branch; null while it is worth waiting for more. */
    synchronized @Nullable BranchEvidence evidenceIfReady(BranchId id) {
        EvidenceSearch search = searchesByBranch.get(id);
        if (search == null) {
            return null;
        }
        Map<ResourceName, Finding> findings = new LinkedHashMap<>();
        agentWakeCallbacks.keySet().forEach(resource -> findings.put(resource, Finding.NO_ANSWER));
        search.results().forEach((resource, result) -> findings.put(resource, result.finding()));
        BranchEvidence evidence = new BranchEvidence(search.request().scanEntry(), findings);

        long nowNanos = host.nanoTime();
        boolean complete =
                evidence.haveAllDatabasesAnswered() && nowNanos - lastRegistrationNanos >= STARTUP_GRACE_NANOS;
        return complete || nowNanos - search.request().listedNanos() >= ANSWER_TIMEOUT_NANOS ? evidence : null;
    }
}
