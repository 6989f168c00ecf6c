package io.nemcon.benchmarks.failover;

import java.util.OptionalLong;

/** Notes when commits are acknowledged after a kill. All times are of {@link System#nanoTime}. Thread-safe. */
final class CommitWatch {

    private long killedNs;
    private OptionalLong goneNs = OptionalLong.empty();
    private OptionalLong nextCommitNs = OptionalLong.empty();
    private long lastCommitNs;
    private long longestPauseNs;

    /** Starts anew: the signal is about to be sent. */
    synchronized void killing(long nowNs) {
        killedNs = nowNs;
        lastCommitNs = nowNs;
        longestPauseNs = 0;
        goneNs = OptionalLong.empty();
        nextCommitNs = OptionalLong.empty();
    }

    /** The leader's process has ended. */
    synchronized void gone(long nowNs) {
        goneNs = OptionalLong.of(nowNs);
    }

    synchronized void committed(long beganNs, long nowNs) {
        if (nowNs - lastCommitNs > 0) {
            longestPauseNs = Math.max(longestPauseNs, nowNs - lastCommitNs);
            lastCommitNs = nowNs;
        }
        if (nextCommitNs.isEmpty() && goneNs.isPresent() && beganNs - goneNs.getAsLong() > 0) {
            nextCommitNs = OptionalLong.of(nowNs - killedNs);
        }
    }

    /**
     * Returns the time from the signal to the first commit of a transaction that began after the leader's end, so that
     * this leader can't have decided it; empty until there is one.
     */
    synchronized OptionalLong nextCommitNs() {
        return nextCommitNs;
    }

    /** Returns the longest time without a commit since the signal. */
    synchronized long longestPauseNs(long nowNs) {
        return Math.max(longestPauseNs, nowNs - lastCommitNs);
    }
}
