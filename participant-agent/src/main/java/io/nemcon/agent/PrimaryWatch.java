package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Duty;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Role;
import io.nemcon.core.protocol.DeciderCommand.ServerFound;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Result;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An agent's part in binding its resource to one server. It tells the group whether the primary still accepts writes, and
 * notices that the primary has changed. Used by the agent's thread, except for {@link #changes}.
 */
final class PrimaryWatch {

    private static final Logger LOG = LoggerFactory.getLogger(PrimaryWatch.class);

    /** Reports that are sent in a row while the servers keep changing. The agent's next poll resumes them. */
    private static final int ATTEMPTS_MAX = 5;

    private static final int LOOKS_MAX = 2;

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final RecoverableResource resource;
    private final AtomicLong changes = new AtomicLong();

    /** The primary that the group has named last; null before its first answer. */
    private @Nullable String primary;

    /** The server that the agent has checked last; empty if there is none. */
    private String checked = "";

    PrimaryWatch(AgentPort port, CoordinatorCalls coordinator, RecoverableResource resource) {
        this.port = port;
        this.coordinator = coordinator;
        this.resource = resource;
    }

    /** See {@link ParticipantAgent#primaryChanges}. */
    long changes() {
        return changes.get();
    }

    PrimaryCheck<ResourceUnreachableException> newCheck() {
        return new PrimaryCheck<>(port, coordinator, resource.name(), resource::server, this::report);
    }

    /** Called after a check, which may have made the agent's server the primary. */
    void onChecked(PrimaryCheck<?> check) throws GroupUnreachableException, InterruptedException {
        if (!check.server().isEmpty() && !check.server().equals(checked)) {
            checked = check.server();
            report();
        }
    }

    /**
     * Does what the group expects of this agent.
     *
     * @return whether the agent has to check its connection before it uses it
     */
    boolean report() throws GroupUnreachableException, InterruptedException {
        boolean checkNeeded = false;
        for (int left = port.isEmbedded() || !resource.tellsServer() ? 0 : ATTEMPTS_MAX; left > 0; left--) {
            PrimaryAnswer.Servers known = coordinator.query(
                    new DeciderQuery.Servers(resource.name(), port.session()), PrimaryAnswer.Servers.class);
            if (!known.bindable()) {
                break;
            }
            checkNeeded |= noteChange(known);
            if (known.duty() == Duty.NONE) {
                break;
            }
            boolean looks = known.inRole(Role.CANDIDATE).isPresent();
            checkNeeded |= looks;
            ServerFound report =
                    new ServerFound(resource.name(), looks ? look() : "", known.version(), ServerFound.Kind.BY_AGENT);
            if (coordinator.request(report) instanceof Result.Done) {
                break;
            }
        }
        return checkNeeded;
    }

    /** Returns whether the agent may be connected to a former primary. */
    private boolean noteChange(PrimaryAnswer.Servers known) {
        String now = known.primaryId();
        if (primary != null && !primary.equals(now) && known.servers().size() > 1) {
            changes.incrementAndGet();
        }
        primary = now;
        return !checked.isEmpty() && !checked.equals(now);
    }

    /** A broken connection says nothing about its server, so a new one has to fail too. */
    private String look() {
        for (int left = LOOKS_MAX; left > 0; left--) {
            try {
                return resource.server();
            } catch (ResourceUnreachableException gone) {
                LOG.debug("resource {}: its server did not say whether it still accepts writes", resource.name(), gone);
            }
        }
        return "";
    }
}
