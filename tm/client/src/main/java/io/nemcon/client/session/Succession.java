package io.nemcon.client.session;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.GroupException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The current session, earlier ones that are still needed, and the opening of the next. Thread-safe. */
final class Succession {

    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);
    private static final long OPENER_GRACE_MS = 1_000;

    /** Longest wait for a new session where the one that has ended would do. */
    private static final long TIMEOUT_MS = 1_000;

    private final Sessions sessions;
    private final SessionConfig config;

    /** The current session, and earlier ones with transactions that are still open. */
    private final Map<SessionId, ClientSession> known = new ConcurrentHashMap<>();

    /** Guarded by this: the opening that is under way, or the one that made the current session. */
    private SessionOpener opener;

    private volatile @Nullable ClientSession current;

    Succession(Sessions sessions, SessionConfig config) {
        this.sessions = sessions;
        this.config = config;
        this.opener = new SessionOpener(sessions, config, config.requestTimeout());
    }

    /**
     * Opens the first session. Blocks up to the request timeout; called once, before anything else.
     *
     * @throws GroupException if the group refuses it or does not answer
     */
    void openFirst() {
        SessionOpener first = opener;
        first.attempt();
        await(first, timeoutMs());
    }

    /** Returns the current session. If it has ended, waits for the next one. */
    ClientSession alive() throws SessionException {
        ClientSession session = current();
        if (!session.ended()) {
            return session;
        }
        try {
            return await(reopen(), timeoutMs());
        } catch (GroupException failed) {
            throw new SessionException(
                    "the session of client " + config.name() + " has ended and no new one could be opened: "
                            + failed.getMessage(),
                    failed);
        }
    }

    /**
     * Returns the session for a new transaction. One that has ended will do where its databases decide without the
     * group: agents ask them before they end a branch. Nothing else works under an ended session.
     */
    ClientSession forTransaction() throws SessionException {
        ClientSession session = current();
        if (!session.ended() || !session.deciders().any()) {
            return alive();
        }
        SessionOpener underWay = reopen();
        try {
            return await(underWay, underWay.lastFailure() == null ? TIMEOUT_MS : 0);
        } catch (GroupException notNow) {
            return session;
        }
    }

    private long timeoutMs() {
        return config.requestTimeout().toMillis();
    }

    private ClientSession await(SessionOpener underWay, long timeoutMs) {
        try {
            // the opener gives up after the same time and knows why, so it gets a little longer to say so
            return sessions.host()
                    .await(
                            underWay.opened(),
                            TimeUnit.MILLISECONDS.toNanos(
                                    timeoutMs < timeoutMs() ? timeoutMs : timeoutMs + OPENER_GRACE_MS));
        } catch (ExecutionException failed) {
            throw (GroupException) failed.getCause();
        } catch (TimeoutException noAnswer) {
            Throwable last = underWay.lastFailure();
            throw new GroupException(
                    GroupException.Knowledge.UNKNOWN,
                    "no session could be opened within " + Durations.exact(timeoutMs)
                            + (last == null ? ": the group did not answer" : ": " + last.getMessage()),
                    last == null ? noAnswer : last);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new GroupException(
                    GroupException.Knowledge.UNKNOWN, "interrupted while opening a session", interrupted);
        }
    }

    /** Makes this the current session: new transactions begin under it. */
    void adopt(ClientSession session) {
        known.put(session.id(), session);
        ClientSession before = current;
        current = session;
        if (before == null) {
            LOG.debug("session {} is open", session.id());
        } else {
            LOG.info("session {} is open, and replaces session {}", session.id(), before.id());
            forgetIfIdle(before);
        }
        sessions.adopted(before != null);
    }

    /** Marks the session as ended and opens the next one. Called by each part that learns of the end. */
    void ended(ClientSession session) {
        if (session.ended()) {
            return;
        }
        session.markEnded();
        sessions.claims().ended(session);
        if (!sessions.closing()) {
            LOG.warn(
                    "session {} with the group has ended; it had {}, and transactions without a commit decision"
                            + " are aborted",
                    session.id(),
                    Plurals.count(session.sequences().size(), "open transaction"));
            forgetIfIdle(session);
            sessions.soon(this::reopen);
        }
    }

    /** Begins to open the next session, unless that is under way or the current one is alive. */
    private synchronized SessionOpener reopen() {
        ClientSession session = current();
        boolean underWay = !opener.opened().isDone();
        if (underWay || !session.ended() || sessions.closing()) {
            return opener;
        }
        opener = new SessionOpener(sessions, config, null);
        SessionOpener begun = opener;
        sessions.soon(begun::attempt);
        return begun;
    }

    /** Forgets a session that has ended, once its last transaction is closed. */
    void forgetIfIdle(ClientSession session) {
        if (!session.ended()) {
            return; // without the map's lock, which every transaction would take
        }
        known.computeIfPresent(
                session.id(),
                (id, one) -> one.ended() && one != current && one.sequences().size() == 0 ? null : one);
    }

    /**
     * A transaction has begun under this session. If it ended just before, it may have been forgotten as idle, and is
     * needed again.
     */
    void begunUnder(ClientSession session) {
        if (session.ended()) {
            known.put(session.id(), session);
        }
    }

    ClientSession current() {
        ClientSession session = current;
        if (session == null) {
            throw new IllegalStateException("client " + config.name() + " has no session yet");
        }
        return session;
    }

    /** Whether the first session was opened. */
    boolean begun() {
        return current != null;
    }

    @Nullable
    ClientSession find(SessionId id) {
        return known.get(id);
    }

    /** Returns the current session, and earlier ones with open transactions. */
    Collection<ClientSession> all() {
        return known.values();
    }
}
