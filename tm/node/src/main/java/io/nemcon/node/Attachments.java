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

    Attachments(Asked asked) {
        this.asked = asked;
    }

    /**
     * Attaches the session to this channel, unless it has a newer one. Requests of an old connection may be handled
     * last, and the session's notifications must not go there again.
     */
    void attach(SessionId session, NodeChannel channel) {
        channels.merge(session, channel, (there, offered) -> offered.number() > there.number() ? offered : there);
    }

    void detach(SessionId session) {
        channels.remove(session);
    }

    /** Detaches all sessions of a closed channel, and returns them. */
    Set<SessionId> closed(NodeChannel channel) {
        Set<SessionId> sessions = new HashSet<>();
        channels.forEach((session, attached) -> {
            if (attached == channel) {
                sessions.add(session);
            }
        });
        sessions.forEach(channels::remove);
        return sessions;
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
