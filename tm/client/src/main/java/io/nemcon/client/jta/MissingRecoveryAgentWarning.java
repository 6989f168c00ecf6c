package io.nemcon.client.jta;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;

/**
 * Reports a risk if an XAResource is enlisted that no agent of this process recovers. Libraries enlist resources that
 * the application's authors never thought of, and nobody would notice before a crash. Thread-safe.
 */
final class MissingRecoveryAgentWarning {

    private static final RiskKind KIND = RiskKind.RESOURCE_WITHOUT_AGENT;

    /** The time that another thread gets to register the recovery agent. */
    private static final long AGENT_START_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Limit of the checks that wait. A further resource is checked when it is enlisted again. */
    private static final int PENDING_MAX = 1_000;

    private final Host host;
    private final Sessions sessions;
    private final Workers workers;
    private final RiskRegistry risks;
    private final Set<ResourceName> pending = ConcurrentHashMap.newKeySet();

    MissingRecoveryAgentWarning(Host host, Sessions sessions, Workers workers, RiskRegistry risks) {
        this.host = host;
        this.sessions = sessions;
        this.workers = workers;
        this.risks = risks;
    }

    /**
     * Checks for a recovery agent, before a branch that can be prepared is started. Waits for a starting agent only if
     * the risk would be refused, and otherwise checks in the background.
     *
     * @throws RiskRefusedException if the resource must not be enlisted
     */
    void beforeEnlistment(ResourceName name, XAResource resource, long millisLeft) {
        String type = resource.getClass().getName();
        if (sessions.hasAgentOf(name)) {
            risks.withdraw(KIND, name.value());
        } else if (risks.refuses(KIND, name.value())) {
            awaitAgent(name, Math.min(AGENT_START_NANOS, TimeUnit.MILLISECONDS.toNanos(millisLeft)));
            if (!sessions.hasAgentOf(name)) {
                risks.check(KIND, name.value(), detail(name, type));
            }
        } else if (risks.isWorthChecking(KIND, name.value()) && pending.size() < PENDING_MAX && pending.add(name)) {
            workers.schedule(() -> reportIfNoAgent(name, type), AGENT_START_NANOS);
        }
    }

    private void awaitAgent(ResourceName name, long nanos) {
        TransactionDeadline wait = TransactionDeadline.fromNow(TimeUnit.NANOSECONDS.toMillis(nanos), host);
        while (!sessions.hasAgentOf(name) && wait.nanosLeft() > 0) {
            wait.sleepUntil(host.nanoTime() + POLL_NANOS);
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
