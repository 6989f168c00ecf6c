package io.nemcon.client.jta;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.session.Sessions;
import io.nemcon.client.transaction.Workers;
import io.nemcon.core.id.ResourceName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;

/**
 * Notes it if an XAResource is enlisted that no agent of this process recovers. Libraries enlist resources that
 * the application's authors never thought of, and nobody would notice before a crash. Thread-safe.
 */
final class MissingRecoveryAgentWarning {

    private static final RiskKind KIND = RiskKind.RESOURCE_WITHOUT_AGENT;

    /** The time that another thread gets to register the recovery agent. */
    private static final long AGENT_START_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Limit of the checks that wait. A further resource is checked when it is enlisted again. */
    private static final int PENDING_MAX = 1_000;

    private final Sessions sessions;
    private final Workers workers;
    private final RiskRegistry risks;
    private final Set<ResourceName> pending = ConcurrentHashMap.newKeySet();

    MissingRecoveryAgentWarning(Sessions sessions, Workers workers, RiskRegistry risks) {
        this.sessions = sessions;
        this.workers = workers;
        this.risks = risks;
    }

    /** Checks in the background whether a resource whose branch can be prepared has a recovery agent. */
    void beforeEnlistment(ResourceName name, XAResource resource) {
        String type = resource.getClass().getName();
        if (sessions.hasAgentOf(name)) {
            risks.withdraw(KIND, name.value());
        } else if (risks.isWorthChecking(KIND, name.value()) && pending.size() < PENDING_MAX && pending.add(name)) {
            workers.schedule(() -> reportIfNoAgent(name, type), AGENT_START_NANOS);
        }
    }

    private void reportIfNoAgent(ResourceName name, String type) {
        pending.remove(name);
        if (!sessions.hasAgentOf(name)) {
            risks.report(KIND, name.value(), detail(name, type));
        }
    }

    private static String detail(ResourceName name, String type) {
        return "The resource " + name + " (" + type + ") has no agent in this process. Call"
                + " ParticipantAgent.of(nemcon).register(new XaRecoverableResource(\"" + name + "\", sessions)), where"
                + " 'sessions' opens a dedicated connection for the agent";
    }
}
