package io.nemcon.client.session;

import io.nemcon.core.codec.AgentNumbers;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionCommand.RegisterAgent;
import io.nemcon.core.protocol.SessionCommand.UnregisterAgent;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the group when this process has closed the data source of a resource, so that an operator can remove the
 * resource while the session goes on. See {@link AgentNumbers}. Thread-safe.
 */
final class ClosedResources {

    private static final long REPEAT_AFTER_MS = 1_000;

    private final Sessions sessions;

    /** The last deregistration of each agent that has not registered since, until its closing has been reported. */
    private final Map<ResourceName, UnregisterAgent> deregistered = new ConcurrentHashMap<>();

    ClosedResources(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Notes an agent's registration or deregistration, and returns it as it is sent. Other commands stay as they are. */
    SessionCommand encode(SessionCommand command) {
        if (command instanceof RegisterAgent agent) {
            deregistered.remove(agent.resource());
            return new RegisterAgent(agent.resource(), AgentNumbers.of(agent.number()));
        }
        if (command instanceof UnregisterAgent agent) {
            UnregisterAgent sent = new UnregisterAgent(agent.resource(), AgentNumbers.of(agent.number()));
            deregistered.put(agent.resource(), sent);
            return sent;
        }
        return command;
    }

    /** Called when the resource's data source has closed, after its agent has deregistered. Never blocks. */
    void report(ResourceName resource) {
        UnregisterAgent last = deregistered.get(resource);
        if (last != null) {
            sendUntilAnswered(sessions.succession().current(), last);
        }
    }

    /** A later session needs no report, because it has never used the resource. */
    private void sendUntilAnswered(ClientSession session, UnregisterAgent last) {
        if (!last.equals(deregistered.get(last.resource())) || session.ended() || sessions.closing()) {
            deregistered.remove(last.resource(), last);
            return;
        }
        UnregisterAgent closed = new UnregisterAgent(last.resource(), AgentNumbers.closedAfter(last.number()));
        sessions.request(session, closed).whenComplete((result, failure) -> {
            if (failure == null || Sessions.isRefusal(failure)) {
                deregistered.remove(last.resource(), last);
            } else {
                sessions.later(() -> sendUntilAnswered(session, last), REPEAT_AFTER_MS);
            }
        });
    }
}
