package io.nemcon.server.tree.service;

import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.TreeSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides what the leader proposes by itself during one term: the expiry of silent sessions, the removal of containers
 * and TTL nodes, and the comparison of the replicas. It gives every session a full timeout when the term begins. It
 * reads no clock, and is used on the tree's thread.
 */
final class Housekeeper {

    /** The most time that one tick counts. So sessions do not expire because the leader was paused or busy. */
    private static final long TICK_MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Time after which an expiry that was not applied is proposed again. */
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long HASH_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Expiries, and also clean-ups, of one tick. */
    private static final int COMMANDS_MAX = 250;

    private final long cleanUpIntervalNanos;

    /** When each session was last heard of, and when its expiry was proposed, by {@link #elapsedNanos}. */
    private final Map<Long, Long> heard = new HashMap<>();

    private final Map<Long, Long> expiring = new HashMap<>();

    private long tickedNanos;
    private long elapsedNanos;
    private long cleanedUpAt;
    private long hashedAt;
    private long hashedZxid;
    private boolean hashNoted;

    Housekeeper(Duration cleanUpInterval, long nowNanos) {
        this.cleanUpIntervalNanos = cleanUpInterval.toNanos();
        this.tickedNanos = nowNanos;
    }

    /** Restarts the timeouts of these sessions, and returns those for which it is too late. */
    List<Long> renew(Collection<Long> sessions, Tree tree) {
        sessions.forEach(heard::remove); // the next tick, which is later than now, starts the timeout again
        return sessions.stream()
                .filter(session -> expiring.containsKey(session) || tree.session(session) == null)
                .toList();
    }

    void applied(TreeCommand command, Outcome outcome, Tree tree) {
        switch (command) {
            case TreeCommand.AttachSession attach when outcome.code() == Code.OK -> forget(attach.session());
            case TreeCommand.CloseSession close when outcome.code() == Code.OK -> forget(close.session());
            case TreeCommand.ExpireSession expire when outcome.code() != Code.SESSION_MOVED -> forget(expire.session());
            case TreeCommand.NoteHash _ -> hashNoted = true;
            case TreeCommand.CompareHash _ -> hashedZxid = tree.zxid();
            default -> {}
        }
    }

    private void forget(long session) {
        heard.remove(session);
        expiring.remove(session);
    }

    /**
     * Returns the commands that are due.
     *
     * @param timeMs the time that an entry would have now
     */
    List<TreeCommand> tick(Tree tree, long nowNanos, long timeMs) {
        elapsedNanos += Math.min(nowNanos - tickedNanos, TICK_MAX_NANOS);
        tickedNanos = nowNanos;
        List<TreeCommand> due = expiries(tree);
        if (elapsedNanos - cleanedUpAt >= cleanUpIntervalNanos) {
            List<String> paths = tree.dueForCleanUp(timeMs, COMMANDS_MAX);
            paths.forEach(path -> due.add(new TreeCommand.CleanUp(path)));
            cleanedUpAt = paths.size() < COMMANDS_MAX ? elapsedNanos : cleanedUpAt;
        }
        if (hashNoted) {
            hashNoted = false;
            due.add(tree.noted());
        } else if (elapsedNanos - hashedAt >= HASH_INTERVAL_NANOS && tree.zxid() != hashedZxid) {
            hashedAt = elapsedNanos;
            due.add(new TreeCommand.NoteHash());
        }
        return due;
    }

    private List<TreeCommand> expiries(Tree tree) {
        List<TreeCommand> due = new ArrayList<>();
        for (TreeSession session : tree.sessions()) {
            long silentNanos = elapsedNanos - heard.computeIfAbsent(session.id(), first -> elapsedNanos);
            Long proposedAt = expiring.get(session.id());
            boolean isDue = proposedAt == null
                    ? silentNanos > TimeUnit.MILLISECONDS.toNanos(session.timeoutMs())
                    : elapsedNanos - proposedAt > REPEAT_NANOS;
            if (isDue && due.size() < COMMANDS_MAX) {
                expiring.put(session.id(), elapsedNanos);
                due.add(new TreeCommand.ExpireSession(session.id(), session.connection()));
            }
        }
        return due;
    }
}
