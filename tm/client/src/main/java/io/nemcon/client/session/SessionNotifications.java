package io.nemcon.client.session;

import io.nemcon.core.deadlock.WaitNotice;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LockNews;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles what the group sends this process unasked. Work that this makes is done off the channel's thread.
 * Listeners must not block. Thread-safe.
 */
public final class SessionNotifications implements GroupNews {

    private static final Logger LOG = LoggerFactory.getLogger(SessionNotifications.class);
    private static final int WAITING_MAX = 1_000;

    private final Sessions sessions;
    private final AtomicInteger waiting = new AtomicInteger();
    private final List<Runnable> replacedListeners = new CopyOnWriteArrayList<>();
    private volatile Consumer<List<ResourceName>> agent = resources -> {};
    private volatile Consumer<List<SessionId>> disconnected = owners -> {};
    private volatile @Nullable JoinedListener joined;
    private volatile Consumer<WaitNotice> waits = notice -> {};

    SessionNotifications(Sessions sessions) {
        this.sessions = sessions;
    }

    /** Sets the listener that is told at which resources there may be branches to finish. */
    public void tellAgent(Consumer<List<ResourceName>> listener) {
        agent = listener;
    }

    /** Sets the listener that is told which other sessions have lost their connection to the leader. */
    public void tellDisconnected(Consumer<List<SessionId>> listener) {
        disconnected = listener;
    }

    public void tellJoined(JoinedListener listener) {
        joined = listener;
    }

    public void tellWaits(Consumer<WaitNotice> listener) {
        waits = listener;
    }

    /** Adds a listener that is called when the process has a new session, on the heartbeats' thread. */
    public void tellReplaced(Runnable listener) {
        replacedListeners.add(listener);
    }

    /** The process has a new session. */
    void replaced() {
        replacedListeners.forEach(sessions::soon);
    }

    @Override
    public void agentWanted(List<ResourceName> resources) {
        agent.accept(resources);
    }

    @Override
    public void ownersDisconnected(List<SessionId> owners) {
        disconnected.accept(owners);
    }

    @Override
    public void ownerAsked(List<Gtrid> gtrids) {
        if (waiting.incrementAndGet() > WAITING_MAX) {
            waiting.decrementAndGet(); // dropped: the question will come again
            return;
        }
        sessions.soon(() -> {
            waiting.decrementAndGet();
            abortUnknown(gtrids);
        });
    }

    @Override
    public void votesWanted(SessionId session, List<Gtrid> gtrids) {
        JoinedListener listener = joined;
        if (listener != null) {
            listener.votesWanted(session, gtrids);
        }
    }

    @Override
    public void joinedDecided(Gtrid gtrid, Outcome outcome) {
        JoinedListener listener = joined;
        if (listener != null) {
            listener.decided(gtrid, outcome);
        }
    }

    @Override
    public void callsWanted(SessionId id, long epoch) {
        ClientSession session = sessions.succession().find(id);
        if (session != null) {
            session.service(sessions).onCallsWanted(epoch);
        }
    }

    @Override
    public void instanceWanted(SessionId id, Gtrid gtrid) {
        ClientSession session = sessions.succession().find(id);
        if (session != null) {
            session.service(sessions).onInstanceWanted(gtrid);
        }
    }

    @Override
    public void finishedWanted() {
        sessions.reportNow(List.of());
    }

    @Override
    public void waitsWanted(WaitNotice notice) {
        waits.accept(notice);
    }

    @Override
    public void lockNews(LockNews event) {
        sessions.claims().heard(event);
    }

    @Override
    public void sessionEnded(SessionId id) {
        ClientSession session = sessions.succession().find(id);
        if (session != null) {
            sessions.succession().ended(session);
        }
    }

    @Override
    public void leaderFound() {
        sessions.renewSoon();
    }

    /**
     * Decides ABORT for transactions that began here and are no longer known. Agents hold branches of theirs, and wait.
     */
    private void abortUnknown(List<Gtrid> asked) {
        for (ClientSession session : sessions.succession().all()) {
            for (Gtrid unknown : session.unknownOf(asked)) {
                LOG.info(
                        "tx {} is no longer open in this process, which began it: asking the group to abort it, unless"
                                + " its last resource has committed it",
                        unknown);
                abort(session, unknown);
            }
        }
    }

    /** If the request is lost, the group asks again. */
    private void abort(ClientSession session, Gtrid unknown) {
        SessionCommand.Decide abort =
                new SessionCommand.Decide(unknown, Decision.ABORT, Reason.OWNER_UNKNOWN, List.of());
        sessions.group()
                .propose(new Command.FromSession(session.header(), abort))
                .exceptionally(lost -> {
                    LOG.debug(
                            "tx {}: the request to abort it failed, and the group will ask about it again: {}",
                            unknown,
                            lost.getMessage());
                    return new Result.NotApplicable();
                });
    }
}
