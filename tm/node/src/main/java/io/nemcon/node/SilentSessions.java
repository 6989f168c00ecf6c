package io.nemcon.node;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.Result;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Carries a session's silence from one leader to the next, so that elections cannot keep a dead session alive. Apply
 * thread only.
 *
 * <p>A leader that has not heard from a session since it began to lead writes <em>notes</em> into the log. A note says
 * for how long leaders have been taking requests since the session's last heartbeat. Before that leader acknowledges a
 * heartbeat of the session, it withdraws the note, and waits until that is committed. So the next leader can rely on a
 * note that it finds: no client has had an acknowledgement for that long.
 *
 * <p>Notes count only up to the next {@link Command.LeaderStarted}, which every leader applies before it acknowledges
 * anything, and a new leader repeats those that it inherits. They are not part of the ledger. If they are missing,
 * because of a snapshot or a leader of a release that writes none, the session gets a full time to live.
 *
 * <p>A note is an expiry with a negative term, which encodes the silence. Every release applies an expiry of another
 * term as void, so notes need no version of the ledger.
 */
final class SilentSessions {

    /** The shortest interval between two rounds of notes. */
    private static final long INTERVAL_MIN_NS = TimeUnit.SECONDS.toNanos(1);

    /** The interval grows to this fraction of the time as leader, which limits the notes for a long time to live. */
    private static final int INTERVAL_SHARE = 10;

    /** A session of which this leader has acknowledged no heartbeat. */
    private static final class Unheard {
        private final long inheritedNs;
        private boolean noted;
        private boolean withdrawing;

        private Unheard(long inheritedNs) {
            this.inheritedNs = inheritedNs;
        }
    }

    private final Function<Command, CompletableFuture<Result>> propose;
    private final Predicate<SessionId> isAlive;

    /** The silences in milliseconds that were noted since the latest start of a leader. Kept by every node. */
    private Map<SessionId, Long> notes = new HashMap<>();

    /** Those that stood when that leader started. */
    private Map<SessionId, Long> inherited = new HashMap<>();

    private final Map<SessionId, Unheard> unheard = new LinkedHashMap<>();

    /** How long this leader has taken requests, without its pauses. */
    private long servedNs;

    private long notedAtNs;

    /** @param propose appends commands to the log in the order of the calls, and only in this leader's term */
    SilentSessions(Function<Command, CompletableFuture<Result>> propose, Predicate<SessionId> isAlive) {
        this.propose = propose;
        this.isAlive = isAlive;
    }

    private static Command note(SessionId session, long silentMs) {
        return new Command.EndSession(session, EndReason.EXPIRED, -1 - silentMs);
    }

    /** Reads the notes of an entry. Called on every node, for every entry. */
    void applied(Entry entry) {
        for (Command command : entry.commands()) {
            if (command instanceof Command.LeaderStarted) {
                inherited = notes;
                notes = new HashMap<>();
            } else if (command instanceof Command.EndSession end
                    && end.reason() == EndReason.EXPIRED
                    && end.proposerTerm() < 0) {
                notes.put(end.session(), -1 - end.proposerTerm());
            }
        }
    }

    /** Forgets all notes, because a snapshot has replaced entries that may have withdrawn them. */
    void restored() {
        notes.clear();
        inherited.clear();
    }

    /** Called when this node has applied its first entry as the leader, with the sessions that are alive. */
    void lead(List<SessionId> sessions) {
        unheard.clear();
        servedNs = 0;
        for (SessionId session : sessions) {
            unheard.put(session, new Unheard(TimeUnit.MILLISECONDS.toNanos(inherited.getOrDefault(session, 0L))));
        }
        writeNotes();
    }

    /** Returns the silence that earlier leaders have noted for a session; 0 if they noted none. */
    long inheritedNs(SessionId session) {
        Unheard one = unheard.get(session);
        return one == null ? 0 : one.inheritedNs;
    }

    /** Counts time in which this leader took requests, and writes notes when they are due. */
    void served(long passedNs) {
        servedNs += passedNs;
        if (servedNs - notedAtNs >= Math.max(INTERVAL_MIN_NS, servedNs / INTERVAL_SHARE)) {
            writeNotes();
        }
    }

    /** Notes the silence of each session that has not been heard. A note that is lost only prolongs a session. */
    void writeNotes() {
        notedAtNs = servedNs;
        unheard.keySet().removeIf(isAlive.negate());
        for (SessionId session : List.copyOf(unheard.keySet())) {
            Unheard one = unheard.get(session);
            if (one != null && !one.withdrawing && one.inheritedNs + servedNs > 0) {
                one.noted = true;
                CompletableFuture<Result> unused =
                        propose.apply(note(session, TimeUnit.NANOSECONDS.toMillis(one.inheritedNs + servedNs)));
            }
        }
    }

    /** Whether a note about the session may be in the log, so that no heartbeat of it may be acknowledged yet. */
    boolean isNoted(SessionId session) {
        Unheard one = unheard.get(session);
        return one != null && one.noted;
    }

    /** Ends the notes about a session. Completes once none stands any more, on the apply thread if it succeeds. */
    CompletableFuture<Void> heard(SessionId session) {
        Unheard one = unheard.get(session);
        if (one == null || !one.noted) {
            unheard.remove(session);
            return CompletableFuture.completedFuture(null);
        }
        one.withdrawing = true;
        return propose.apply(note(session, 0)).thenRun(() -> unheard.remove(session, one));
    }
}
