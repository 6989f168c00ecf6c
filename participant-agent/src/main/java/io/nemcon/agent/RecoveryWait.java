package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until the agents of a process have nothing left to finish. See {@link ParticipantAgent#awaitRecovery}. */
final class RecoveryWait {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryWait.class);
    private static final int ROWS_PER_PAGE = 100;

    private RecoveryWait() {}

    static Set<ResourceName> await(AgentPort port, Supplier<List<VitalSigns>> agents, Duration timeout)
            throws GroupUnreachableException, InterruptedException {
        CoordinatorCalls coordinator = new CoordinatorCalls(port);
        long beganNanos = port.host().nanoTime();
        while (true) {
            List<VitalSigns> agentHealth = agents.get();
            List<Answer.IncidentInfo> incidents = queryOpenIncidents(coordinator);
            Set<ResourceName> recovered = new TreeSet<>();
            for (VitalSigns resource : agentHealth) {
                if (hasNothingPrepared(resource) && hasOnlyLostBranches(coordinator, resource.resource(), incidents)) {
                    recovered.add(resource.resource());
                }
            }
            if (recovered.size() == agentHealth.size()
                    || timeout.compareTo(Duration.ofNanos(port.host().nanoTime() - beganNanos)) <= 0) {
                incidents.stream()
                        .filter(one -> one.kind() == IncidentKind.LOST_BRANCH && recovered.contains(one.resource()))
                        .forEach(RecoveryWait::warnOfLostBranch);
                Set<ResourceName> unrecovered = queryKnownResources(coordinator);
                agentHealth.forEach(resource -> unrecovered.add(resource.resource()));
                unrecovered.removeAll(recovered);
                return unrecovered;
            }
            coordinator.sleepBeforeRetry();
        }
    }

    private static boolean hasNothingPrepared(VitalSigns resource) {
        return resource.active()
                && resource.resourceAnswers()
                && resource.work().rounds() > 0
                && resource.scannedAgoMs() != VitalSigns.NEVER
                && resource.oldestPreparedMs() == VitalSigns.NEVER;
    }

    /**
     * A lost branch stays unfinished until an operator closes its incident, which nobody can do in an embedded ledger.
     * It is not prepared, so the ledger can do nothing more for it. That does not hold for a restored database, whose
     * newer state may come back with the branch.
     */
    private static boolean hasOnlyLostBranches(
            CoordinatorCalls coordinator, ResourceName resource, List<Answer.IncidentInfo> incidents)
            throws GroupUnreachableException, InterruptedException {
        Set<String> lost = new HashSet<>();
        boolean restored = false;
        for (Answer.IncidentInfo incident : incidents) {
            if (incident.resource().equals(resource) && incident.kind() == IncidentKind.LOST_BRANCH) {
                lost.add(incident.branch());
            }
            restored |= incident.resource().equals(resource) && incident.suspends();
        }
        List<Answer.UnfinishedBranch> unfinished =
                coordinator.queryUnfinished(resource).branches();
        return unfinished.isEmpty()
                || (!restored
                        && unfinished.size() < AnswerCodec.ROWS_MAX
                        && unfinished.stream()
                                .allMatch(one -> lost.contains(one.branch().toString())));
    }

    private static void warnOfLostBranch(Answer.IncidentInfo incident) {
        LOG.warn(
                "resource {}: branch {} had to commit and is no longer prepared, but nothing proves that it has"
                        + " committed. The ledger can do nothing more for it: check whether its changes or messages"
                        + " are there",
                incident.resource(),
                incident.branch());
    }

    private static List<Answer.IncidentInfo> queryOpenIncidents(CoordinatorCalls coordinator)
            throws GroupUnreachableException, InterruptedException {
        List<Answer.IncidentInfo> open = new ArrayList<>();
        Answer.Incidents page;
        do {
            long after = open.isEmpty() ? 0 : open.get(open.size() - 1).incident();
            page = coordinator.query(new Query.Incidents(after, ROWS_PER_PAGE, false), Answer.Incidents.class);
            open.addAll(page.incidents());
        } while (page.more());
        return open;
    }

    private static Set<ResourceName> queryKnownResources(CoordinatorCalls coordinator)
            throws GroupUnreachableException, InterruptedException {
        TreeSet<ResourceName> known = new TreeSet<>();
        Answer.Resources page;
        do {
            Query next = new Query.Resources(known.isEmpty() ? null : known.last(), ROWS_PER_PAGE);
            page = coordinator.query(next, Answer.Resources.class);
            page.resources().forEach(row -> known.add(row.resource()));
        } while (page.more());
        return known;
    }
}
