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
 * The prepared branches of other ledgers that the agents of this process have found, with each database's answer about
 * them. Only its own agent may use a resource, so the agents exchange questions and answers here. Thread-safe.
 */
final class ForeignBranches {

    /** Branches that are examined at the same time. Further ones are reported without evidence. */
    private static final int BRANCHES_MAX = 1_000;

    /** Time after the newest registration before anything is reported: a starting application adds more resources. */
    private static final long STARTING_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Time after which a branch is reported although a database has not answered. */
    private static final long ANSWER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Interval at which a database without proof is asked again. */
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A branch that all databases are asked about, as it was listed at that time. */
    record Question(BranchId id, Listed listed, long listedNanos) {}

    private record Answer(Finding finding, long nanos) {}

    private record Inquiry(Question question, Map<ResourceName, Answer> answers) {}

    private final Host host;
    private final Map<ResourceName, Runnable> agents = new LinkedHashMap<>();
    private final Map<BranchId, Inquiry> inquiries = new LinkedHashMap<>();
    private long registeredNanos;

    ForeignBranches(Host host) {
        this.host = host;
    }

    /** @param wake makes the resource's agent run, and never blocks */
    synchronized void register(ResourceName resource, Runnable wake) {
        agents.put(resource, wake);
        registeredNanos = host.nanoTime();
    }

    synchronized void unregister(ResourceName resource) {
        agents.remove(resource);
        inquiries.keySet().removeIf(branch -> branch.resourceHash() == resource.hash());
    }

    /** Has all databases asked about the branch. Returns false if there is no room for it. */
    synchronized boolean add(BranchId id, Listed listed) {
        if (inquiries.size() < BRANCHES_MAX) {
            inquiries.putIfAbsent(id, new Inquiry(new Question(id, listed, host.nanoTime()), new HashMap<>()));
        }
        return inquiries.containsKey(id);
    }

    synchronized void remove(BranchId id) {
        inquiries.remove(id);
    }

    /** Returns the questions that this resource has to answer now, {@code max} at most. */
    synchronized List<Question> questionsFor(ResourceName resource, int max) {
        return inquiries.values().stream()
                .filter(inquiry -> isDue(inquiry, resource))
                .limit(max)
                .map(Inquiry::question)
                .toList();
    }

    private boolean isDue(Inquiry inquiry, ResourceName resource) {
        Answer last = inquiry.answers().get(resource);
        return last == null
                || (last.finding() != Finding.RULED_OUT
                        && host.nanoTime() - last.nanos() >= REPEAT_NANOS
                        && inquiry.answers().values().stream()
                                .noneMatch(answer -> answer.finding().provesCommit()));
    }

    synchronized void answer(BranchId id, ResourceName resource, Finding finding) {
        Inquiry inquiry = inquiries.get(id);
        if (inquiry != null) {
            inquiry.answers().put(resource, new Answer(finding, host.nanoTime()));
        }
    }

    /** Wakes the agents that have questions to answer. */
    void wakeAgents() {
        agentsWithQuestions().forEach(Runnable::run);
    }

    private synchronized List<Runnable> agentsWithQuestions() {
        return agents.entrySet().stream()
                .filter(agent -> !questionsFor(agent.getKey(), 1).isEmpty())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the evidence about a branch; null while it is worth waiting for more. */
    synchronized @Nullable BranchEvidence evidence(BranchId id) {
        Inquiry inquiry = inquiries.get(id);
        if (inquiry == null) {
            return null;
        }
        Map<ResourceName, Finding> findings = new LinkedHashMap<>();
        agents.keySet().forEach(resource -> findings.put(resource, Finding.NO_ANSWER));
        inquiry.answers().forEach((resource, answer) -> findings.put(resource, answer.finding()));
        BranchEvidence evidence = new BranchEvidence(inquiry.question().listed(), findings);

        long nowNanos = host.nanoTime();
        boolean complete = evidence.isComplete() && nowNanos - registeredNanos >= STARTING_NANOS;
        return complete || nowNanos - inquiry.question().listedNanos() >= ANSWER_TIMEOUT_NANOS ? evidence : null;
    }
}
