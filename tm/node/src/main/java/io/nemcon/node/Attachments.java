package io.nemcon.node;

import io.nemcon.core.id.SessionId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Maps each session to the channel that its process is connected through. Apply thread only. */
final class Attachments {

    private final Asked asked;
    private final Map<SessionId, NodeChannel> channels = new HashMap<>();

    /** The same the other way round: thousands of channels may close at once. Never iterated. */
    private final Map<NodeChannel, Set<SessionId>> sessions = new HashMap<>();

    Attachments(Asked asked) {
        this.asked = asked;
    }

    /**
     * Attaches the session to this channel, unless it has a newer one. Requests of an old connection may be handled
     * last, and the session's notifications must not go there again.
     */
    void attach(SessionId session, NodeChannel channel) {
        NodeChannel there = channels.get(session);
        if (there == null || channel.number() > there.number()) {
            detach(session);
            channels.put(session, channel);
            sessions.computeIfAbsent(channel, first -> new HashSet<>()).add(session);
        }
    }

    void detach(SessionId session) {
        NodeChannel channel = channels.remove(session);
        Set<SessionId> attached = sessions.get(channel);
        if (attached != null && attached.remove(session) && attached.isEmpty()) {
            sessions.remove(channel);
        }
    }

    /** Detaches all sessions of a closed channel, and returns them. */
    Set<SessionId> closed(NodeChannel channel) {
        Set<SessionId> attached = sessions.remove(channel);
        if (attached == null) {
            return Set.of();
        }
        attached.forEach(channels::remove);
        return attached;
    }

    /** Sends notifications to the session's process, if it is connected to this node. */
    void tell(SessionId session, Consumer<GroupNews> message) {
        NodeChannel channel = channelOf(session);
        GroupNews listener = channel == null ? null : channel.groupListener();
        if (listener != null) {
            asked.run(() -> message.accept(listener));
        }
    }

    @Nullable
    NodeChannel channelOf(SessionId session) {
        return channels.get(session);
    }
}
