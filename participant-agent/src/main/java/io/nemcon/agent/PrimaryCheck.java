package io.nemcon.agent;

import io.nemcon.agent.Position.ServerQuestion;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Role;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Server;
import io.nemcon.core.protocol.DeciderCommand.ServerFound;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Result;
import java.util.concurrent.TimeUnit;

/**
 * Checks that a connection leads to the server to which the group has bound the resource, and has it bound to this server
 * if the former one is gone. For one check.
 */
final class PrimaryCheck<X extends Exception> {

    /** How long a new server waits for agents that do not say whether the former one still accepts writes. */
    private static final long AGENTS_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The interval at which the claim is repeated meanwhile, which notifies those agents again. */
    private static final long REPEAT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Leaves time for other candidates that come first. */
    private static final long TIMEOUT_NANOS = 4 * AGENTS_TIMEOUT_NANOS;

    /** What the caller does while it waits. An agent is itself among those that are asked. */
    interface Waiting<X extends Exception> {
        void run() throws X, GroupUnreachableException, InterruptedException;
    }

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final ResourceName resource;
    private final ServerQuestion<X> question;
    private final Waiting<X> waiting;

    private String server = "";

    PrimaryCheck(
            AgentPort port,
            CoordinatorCalls coordinator,
            ResourceName resource,
            ServerQuestion<X> question,
            Waiting<X> waiting) {
        this.port = port;
        this.coordinator = coordinator;
        this.resource = resource;
        this.question = question;
        this.waiting = waiting;
    }

    /** Returns the server that {@link #refusal} has found; empty if it has found none. */
    String server() {
        return server;
    }

    /** Returns why the server may not be used; empty if it may. An embedded ledger has no other users to differ from. */
    String refusal() throws X, GroupUnreachableException, InterruptedException {
        server = port.isEmbedded() ? "" : question.ask();
        if (server.isEmpty()) {
            return "";
        }
        long beganNanos = port.host().nanoTime();
        long candidateNumber = 0;
        long candidateSeenNanos = beganNanos;
        long claimedNanos = beganNanos - REPEAT_INTERVAL_NANOS;
        while (true) {
            PrimaryAnswer.Servers known =
                    coordinator.query(new DeciderQuery.Servers(resource, null), PrimaryAnswer.Servers.class);
            if (!known.bindable() || known.primaryId().equals(server)) {
                return "";
            }
            if (known.isRefused(server)) {
                return describeRefusal(known);
            }
            long nowNanos = port.host().nanoTime();
            if (nowNanos - beganNanos > TIMEOUT_NANOS) {
                throw new GroupUnreachableException("the group has not settled which server is the primary");
            }
            Server candidate = known.candidate().orElse(null);
            if (candidate != null && candidate.number() != candidateNumber) {
                candidateNumber = candidate.number();
                candidateSeenNanos = nowNanos;
            }
            boolean waited = candidate != null && nowNanos - candidateSeenNanos >= AGENTS_TIMEOUT_NANOS;
            boolean answered = candidate == null
                    || candidate.id().equals(server)
                            && (candidate.role() == Role.CONTESTED || known.agentsAwaited() == 0);
            if (answered || waited || nowNanos - claimedNanos >= REPEAT_INTERVAL_NANOS) {
                claim(known.version(), waited);
                claimedNanos = nowNanos;
            } else {
                waiting.run();
                coordinator.sleepBeforeRetry();
            }
        }
    }

    /** Looks at the server again, because a claim has to be newer than the version that it is based on. */
    private void claim(long version, boolean waited) throws X, GroupUnreachableException, InterruptedException {
        if (!question.ask().equals(server)) {
            throw new GroupUnreachableException(
                    server + " was replaced or became read-only before the group had accepted it; try again");
        }
        ServerFound.Kind kind = waited ? ServerFound.Kind.CLAIM_AFTER_TIMEOUT : ServerFound.Kind.CLAIM;
        if (coordinator.request(new ServerFound(resource, server, version, kind)) instanceof Result.NotApplicable) {
            coordinator.sleepBeforeRetry();
        }
    }

    private String describeRefusal(PrimaryAnswer.Servers known) {
        String primary = known.inRole(Role.PRIMARY)
                .map(bound -> bound.id() + " (found by '" + bound.foundBy() + "')")
                .orElse("another server");
        return "resource " + resource + ": this is " + server + ", but the group uses " + primary
                + ". Both have accepted writes at the same time, so this one is a copy or another database; correct the"
                + " URL, or give it a resource name of its own. If it is the right one, see 'nemcon resource bind --help'";
    }
}
