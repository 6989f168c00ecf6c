package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Waits until the agents of a process have nothing left to finish. See {@link ParticipantAgent#awaitRecovery}. */
final class RecoveryWait {

    private static final int RESOURCES_PER_PAGE = 100;

    private RecoveryWait() {}

    static Set<ResourceName> await(AgentPort port, Supplier<List<VitalSigns>> agents, Duration timeout)
            throws GroupUnreachableException, InterruptedException {
        AskedGroup group = new AskedGroup(port);
        long beganNanos = port.host().nanoTime();
        List<VitalSigns> signs = agents.get();
        while (!signs.stream().allMatch(RecoveryWait::isRecovered)
                && timeout.compareTo(Duration.ofNanos(port.host().nanoTime() - beganNanos)) > 0) {
            group.pause();
            signs = agents.get();
        }
        Set<ResourceName> left = knownResources(group);
        for (VitalSigns resource : signs) {
            if (isRecovered(resource)) {
                left.remove(resource.resource());
            } else {
                left.add(resource.resource());
            }
        }
        return left;
    }

    private static boolean isRecovered(VitalSigns resource) {
        return resource.active()
                && resource.resourceAnswers()
                && resource.work().rounds() > 0
                && resource.scannedAgoMs() != VitalSigns.NEVER
                && resource.unfinished() == 0
                && resource.oldestPreparedMs() == VitalSigns.NEVER;
    }

    private static Set<ResourceName> knownResources(AskedGroup group)
            throws GroupUnreachableException, InterruptedException {
        TreeSet<ResourceName> known = new TreeSet<>();
        Answer.Resources page;
        do {
            Query next = new Query.Resources(known.isEmpty() ? null : known.last(), RESOURCES_PER_PAGE);
            page = group.query(next, Answer.Resources.class);
            page.resources().forEach(row -> known.add(row.resource()));
        } while (page.more());
        return known;
    }
}
