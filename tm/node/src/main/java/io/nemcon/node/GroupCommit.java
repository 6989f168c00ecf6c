package io.nemcon.node;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long commands wait for others to share their entry. An entry costs a forced write and hand-overs between
 * threads, however little is in it. So where several callers have lately waited at once, an entry goes when as many are
 * in it. Callers that come back soon then keep in step, and all get their answers in the time of one entry. Up to three
 * callers never wait, and nobody waits for longer than two entries take.
 *
 * <p>Not chosen: a fixed pause between entries, which is too long for few callers or a quick disk, and too short for
 * many. One thread at a time may call it, but for {@link #took}.
 */
final class GroupCommit {

    /** Fewer callers gain less by a shared entry than they lose where they wait in vain. */
    private static final int CALLERS_MIN = 4;

    /** Longest wait, in times of an entry: one for the entry under way, and one for its callers to come back. */
    private static final int ENTRIES_WAITED = 2;

    /** Time without an entry after which nothing is known of the callers. */
    static final long FORGOTTEN_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Weight of the times before against a new one. */
    private static final int SMOOTHING = 8;

    private final int enough;
    private final long waitMaxNs;

    /** Most commands that callers have waited for at once, lately. */
    private int callers;

    private boolean groupCommit;
    private long sinceNs;
    private long sentNs;

    /** How long an entry takes, smoothed. Two threads may write it, and one of two times is then lost. */
    private volatile long entryTakesNs;

    /**
     * @param enough number of commands that are worth an entry, however many callers there are
     * @param waitMaxNs longest wait, also where entries take longer
     */
    GroupCommit(int enough, long waitMaxNs, long nowNs) {
        this.enough = enough;
        this.waitMaxNs = waitMaxNs;
        this.sentNs = nowNs;
    }

    /**
     * Returns how much longer the commands should wait for others; 0 if their entry is to go now.
     *
     * @param waiting commands for the next entry that callers wait for
     * @param underWay such commands in entries that are not applied yet
     */
    long delayNs(int waiting, int underWay, long nowNs) {
        boolean forgotten = !groupCommit && nowNs - sentNs > FORGOTTEN_NS;
        callers = Math.max(forgotten ? 0 : callers, waiting + underWay);
        if (callers < CALLERS_MIN || waiting >= Math.min(enough, callers)) {
            return 0;
        }
        if (!groupCommit) {
            groupCommit = true;
            sinceNs = nowNs;
        }
        long leftNs = sinceNs + Math.min(waitMaxNs, ENTRIES_WAITED * entryTakesNs) - nowNs;
        if (leftNs > 0) {
            return leftNs;
        }
        callers = (callers + waiting + underWay) / 2; // those who were waited for have not come
        return 0;
    }

    /** An entry was sent. */
    void sent(long nowNs) {
        groupCommit = false;
        sentNs = nowNs;
    }

    /** An entry was applied so long after it was sent. From any thread. */
    void took(long nanos) {
        long before = entryTakesNs;
        entryTakesNs = before == 0 ? nanos : before + (nanos - before) / SMOOTHING;
    }
}
