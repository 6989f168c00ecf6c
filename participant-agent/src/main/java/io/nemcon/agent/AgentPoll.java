package io.nemcon.agent;

import io.nemcon.client.AgentPort;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Asks the group regularly for the state of all agents of this process, in one query that writes nothing to the log.
 * Thread-safe.
 *
 * <p>Notifications may get lost, and an agent that another one replaces gets none. So this is how an agent learns for
 * certain that it has become the active one or is it no longer, that its resource is suspended, or that there is work
 * while it rests. Nodes of an older release refuse the query: then every agent registers again instead.
 */
final class AgentPoll {

    static final long INTERVAL_MS = 10_000;

    /** A process with more active agents than this lets those of idle resources rest: see {@link ScanPace}. */
    static final int ALWAYS_SCANNED_MAX = 16;

    /** Last resort: the channel has deadlines of its own. */
    private static final long TIMEOUT_MS = 60_000;

    private final AgentPort port;
    private final Host.Timer timer;
    private final Collection<ResourceAgent> agents;

    /**
     * @param timer polling ends when it is closed
     * @param agents a live view
     */
    AgentPoll(AgentPort port, Host.Timer timer, Collection<ResourceAgent> agents) {
        this.port = port;
        this.timer = timer;
        this.agents = agents;
    }

    void start() {
        pollAfter(INTERVAL_MS);
    }

    private void pollAfter(long delayMs) {
        timer.schedule(this::poll, TimeUnit.MILLISECONDS.toNanos(delayMs));
    }

    private void poll() {
        List<ResourceAgent> asked = List.copyOf(agents);
        SessionId session = port.session();
        if (session == null || asked.isEmpty()) {
            asked.forEach(ResourceAgent::registerAgain);
            pollAfter(INTERVAL_MS);
            return;
        }
        Query query = new Query.Agents(
                session, asked.stream().map(ResourceAgent::name).toList());
        CompletableFuture<Answer> answer =
                CompletableFuture.completedFuture(query).thenCompose(this::ask);
        timer.schedule(
                () -> answer.completeExceptionally(
                        new TimeoutException("no answer within " + Durations.exact(TIMEOUT_MS))),
                TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS));
        answer.whenComplete((states, failure) -> {
            if (states instanceof Answer.Agents known && known.agents().size() == asked.size()) {
                answered(asked, known.agents());
            } else {
                failed(asked, failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
    }

    private CompletableFuture<Answer> ask(Query query) {
        return port.query(query);
    }

    /** While agents rest, the poll takes the place of their rounds, and so it has their interval. */
    private void answered(List<ResourceAgent> asked, List<Answer.AgentState> states) {
        boolean mayRest = states.stream().filter(Answer.AgentState::active).count() > ALWAYS_SCANNED_MAX;
        pollAfter(mayRest ? ScanPace.INTERVAL_MS : INTERVAL_MS);
        for (int i = 0; i < asked.size(); i++) {
            asked.get(i).polled(states.get(i), mayRest);
        }
    }

    private void failed(List<ResourceAgent> asked, @Nullable Throwable failure) {
        pollAfter(INTERVAL_MS);
        boolean refused =
                failure instanceof GroupException known && known.knowledge() == GroupException.Knowledge.REFUSED;
        if (refused || failure == null) {
            asked.forEach(ResourceAgent::registerAgain);
        } else {
            asked.forEach(agent -> agent.pollFailed(failure));
        }
    }
}
