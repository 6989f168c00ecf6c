package io.nemcon.core.ledger;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.SessionKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** All sessions that are alive or not yet forgotten. */
final class SessionTable {

    private record Key(long high, long low) {}

    private final TreeMap<Long, Session> byId = new TreeMap<>();

    /** Living sessions by the key of their opening, to find repeats. Never iterated. */
    private final Map<Key, Session> aliveByKey = new HashMap<>();

    /** Index of the newest end: every agent asks for it in every round. */
    private long lastEndIndex;

    /** Index of the newest end of a session that its client has not closed. */
    private long lastCrashIndex;

    /** The newest entry through which expired outcomes wait for scans. */
    private long awaitedScanIndex;

    private int aliveWithoutJoinKeys;

    @Nullable
    Session find(SessionId id) {
        return byId.get(id.index());
    }

    Collection<Session> all() {
        return byId.values();
    }

    List<Session> alive() {
        return byId.values().stream().filter(Session::alive).toList();
    }

    boolean isAlive(SessionId id) {
        Session session = find(id);
        return session != null && session.alive();
    }

    int aliveCount() {
        return aliveByKey.size();
    }

    @Nullable
    Session opened(Command.OpenSession command) {
        return aliveByKey.get(new Key(command.keyHigh(), command.keyLow()));
    }

    void add(Session session) {
        byId.put(session.id.index(), session);
        noteEnd(session);
        if (session.alive()) {
            aliveByKey.put(new Key(session.keyHigh, session.keyLow), session);
            aliveWithoutJoinKeys += lacksJoinKeys(session) ? 1 : 0;
        }
    }

    void end(Session session, EndReason reason, long nowMs, long index) {
        session.end(reason, nowMs, index);
        noteEnd(session);
        removeFromAlive(session);
    }

    /** Ends a session that was alive in the backup from which the group is restored. */
    void cutOff(Session session, long nowMs, long index) {
        session.cutOff(nowMs, index);
        noteEnd(session);
        removeFromAlive(session);
    }

    private void noteEnd(Session session) {
        lastEndIndex = Math.max(lastEndIndex, session.endIndex);
        if (session.endReason != EndReason.CLOSED) {
            lastCrashIndex = Math.max(lastCrashIndex, session.endIndex);
        }
    }

    /** Returns the index at which a session has last ended without being closed; 0 if no such session is remembered. */
    long lastCrashIndex() {
        return lastCrashIndex;
    }

    private void removeFromAlive(Session session) {
        aliveByKey.remove(new Key(session.keyHigh, session.keyLow));
        aliveWithoutJoinKeys -= lacksJoinKeys(session) ? 1 : 0;
    }

    /** A standalone agent joins no transaction, so its release does not matter. */
    private static boolean lacksJoinKeys(Session session) {
        return session.kind == SessionKind.CLIENT && session.joinSecret() == null;
    }

    /** Returns how many applications of a release without join keys are alive. */
    int aliveWithoutJoinKeys() {
        return aliveWithoutJoinKeys;
    }

    /** Forgets the ended sessions that match. */
    void forget(Predicate<Session> which) {
        byId.values().removeIf(session -> !session.alive() && which.test(session));
        lastEndIndex = 0;
        lastCrashIndex = 0;
        byId.values().forEach(this::noteEnd);
    }

    /** Returns the index at which the last of the matching sessions ended; 0 if there is none. */
    long newestEnd(Predicate<Session> which) {
        return byId.values().stream()
                .filter(session -> !session.alive() && which.test(session))
                .mapToLong(session -> session.endIndex)
                .max()
                .orElse(0);
    }

    /** Called when sessions have begun or ceased to wait for scans: see {@link OutcomePruning}. */
    void noteAwaitedScans() {
        awaitedScanIndex = byId.values().stream()
                .mapToLong(session -> session.retention.scanIndex())
                .max()
                .orElse(0);
    }

    /** Returns the index through which resources have to be scanned before sessions or outcomes can be forgotten. */
    long scanWantedThrough() {
        return Math.max(lastEndIndex, awaitedScanIndex);
    }

    long committedCount() {
        long count = 0;
        for (Session session : byId.values()) {
            count += session.committed.count();
        }
        return count;
    }
}
