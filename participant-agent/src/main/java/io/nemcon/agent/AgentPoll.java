package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.text.Durations;
import io.nemcon.node.host.Host;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Polls the coordinator group for the state of all recovery agents of this process, in one query that writes nothing to
 * the log. Thread-safe.
 *
 * <p>Notifications may get lost, and an agent that is replaced by another one gets none. The poll is therefore the
 * reliable way for an agent to learn that its role (active or standby) has changed, that its resource is suspended, or
 * that work has arrived while it is idle.
 *
 * @param timer schedules the polls, which end when it is closed
 * @param agents a live view of this process's agents
 */
record AgentPoll(AgentPort port, Host.Timer timer, Collection<ResourceAgent> agents) {

    /** The interval in a process without an active agent, and after a failure. */
    static final long INTERVAL_MS = 10_000;

    /** A fallback timeout for one poll. Normally the channel's own deadline expires first. */
    private static final long TIMEOUT_MS = 60_000;

    void start() {
        schedulePoll(ScanPace.INTERVAL_MS);
    }

    private void schedulePoll(long delayMs) {
        timer.schedule(this::poll, TimeUnit.MILLISECONDS.toNanos(delayMs));
    }

    private void poll() {
        // A poll that overtook a first registration would report that the agent is not registered.
        List<ResourceAgent> polledAgents =
                agents.stream().filter(ResourceAgent::hasRegistered).toList();
        SessionId session = port.session();
        if (session == null || polledAgents.isEmpty()) {
            polledAgents.forEach(ResourceAgent::registerAgain);
            schedulePoll(INTERVAL_MS);
            return;
        }
        Query query = new Query.Agents(
                session, polledAgents.stream().map(ResourceAgent::name).toList());
        CompletableFuture<Answer> answer =
                CompletableFuture.completedFuture(query).thenCompose(this::sendQuery);
        timer.schedule(
                () -> answer.completeExceptionally(
                        new TimeoutException("no answer within " + Durations.exact(TIMEOUT_MS))),
                TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
        answer.whenComplete((states, failure) -> {
            if (states instanceof Answer.Agents response && response.agents().size() == polledAgents.size()) {
                onResponse(polledAgents, response.agents());
            } else {
                onFailure(polledAgents, failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
    }

    private CompletableFuture<Answer> sendQuery(Query query) {
        return port.query(query);
    }

    /** Passes each agent its state. For an idle agent the poll replaces the frequent rounds, so it has their interval. */
    private void onResponse(List<ResourceAgent> polledAgents, List<Answer.AgentState> states) {
        boolean anyActive = states.stream().anyMatch(Answer.AgentState::active);
        schedulePoll(anyActive ? ScanPace.INTERVAL_MS : INTERVAL_MS);
        for (int i = 0; i < polledAgents.size(); i++) {
            polledAgents.get(i).onPollResponse(states.get(i), agents.size() == 1);
        }
    }

    private void onFailure(List<ResourceAgent> polledAgents, @Nullable Throwable failure) {
        schedulePoll(INTERVAL_MS);
        if (failure == null) {
            polledAgents.forEach(ResourceAgent::registerAgain);
        } else {
            polledAgents.forEach(agent -> agent.onPollFailure(failure));
        }
    }
}
