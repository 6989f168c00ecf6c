package io.nemcon.xa.failover;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The commits of a data source that its commit counter does not cover yet. Thread-safe.
 *
 * <p>A database that has a commit has all earlier ones too. Concurrent commits have no known order, but one that had ended
 * before another's branch began is certainly earlier, and is dropped. So no more are kept than branches run at a time.
 */
final class RecentCommits {

    /**
     * What was known when a branch began.
     *
     * @param commits the number of commits that had ended
     * @param server see {@link PrimaryServer#of}
     * @param connections the number of connections that the pool had opened
     */
    record Moment(long commits, String server, long connections) {}

    /** A commit that has left a row. */
    static final class Commit {
        final BranchId branch;
        final Witness witness;
        final Moment began;
        private final long number;

        /** Completes when the row may be removed. */
        private final CompletableFuture<Void> dropped = new CompletableFuture<>();

        private Commit(BranchId branch, Witness witness, Moment began, long number) {
            this.branch = branch;
            this.witness = witness;
            this.began = began;
            this.number = number;
        }

        boolean isDropped() {
            return dropped.isDone();
        }
    }

    /**
     * @param through the number of the newest commit, whether it has left a row or not
     * @param complete whether a database that has these rows has all uncounted commits
     */
    record Snapshot(long through, List<Commit> withRows, boolean complete) {

        /** Whether the database has committed or prepared each of the branches. */
        boolean isIn(Connection connection, CommitMarkers markers) throws SQLException {
            for (Commit commit : withRows) {
                if (!markers.proves(connection, commit.branch, commit.witness)) {
                    return false;
                }
            }
            return true;
        }
    }

    private final Deque<Commit> commits = new ArrayDeque<>();
    private volatile long recorded;
    private long counted;

    /** The newest commit that has no row to look for. */
    private long newestWithoutRow;

    /** The newest commit that a step or a later commit stands for. */
    private long newestDropped;

    private Runnable listener = () -> {};

    synchronized void onFirstUncounted(Runnable first) {
        listener = first;
    }

    long recorded() {
        return recorded;
    }

    synchronized boolean hasUncounted() {
        return recorded > counted;
    }

    /** Returns a future that completes when the branch's row is no longer needed here. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only reads are not synchronized.
    synchronized CompletableFuture<Void> record(BranchId branch, @Nullable Witness ofRow, Moment began) {
        if (recorded++ == counted) {
            listener.run();
        }
        if (ofRow == null) {
            newestWithoutRow = recorded;
            return CompletableFuture.completedFuture(null);
        }
        dropThrough(began.commits());
        Commit commit = new Commit(branch, ofRow, began, recorded);
        commits.add(commit);
        return commit.dropped;
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(recorded, List.copyOf(commits), newestWithoutRow <= newestDropped);
    }

    synchronized void markCounted(long through) {
        counted = Math.max(counted, through);
        dropThrough(through);
    }

    private void dropThrough(long number) {
        newestDropped = Math.max(newestDropped, number);
        while (!commits.isEmpty() && commits.element().number <= number) {
            commits.remove().dropped.complete(null);
        }
    }

    /** Describes a commit that the database has lost; empty if it has all. Drops those of which nothing can be known. */
    Optional<String> loss(Connection connection, CommitMarkers markers, Moment now) throws SQLException {
        for (Commit commit : snapshot().withRows()) {
            CommitMarkers.Absence absence = markers.absenceOf(connection, commit.branch, commit.witness);
            if (absence == null || absence == CommitMarkers.Absence.PREPARED || commit.isDropped()) {
                continue;
            }
            if (showsLoss(absence, commit.began, now)) {
                return Optional.of(
                        "the marker that branch " + commit.branch + " has committed together with its work is"
                                + " missing: the server has lost that branch, and possibly earlier ones");
            }
            synchronized (this) {
                commits.remove(commit);
                newestWithoutRow = recorded; // It has stood for earlier ones too.
                commit.dropped.complete(null);
            }
        }
        return Optional.empty();
    }

    private static boolean showsLoss(CommitMarkers.Absence absence, Moment then, Moment now) {
        boolean serverKnown = !then.server().isEmpty() && !now.server().isEmpty();
        boolean otherServer = serverKnown && !then.server().equals(now.server());
        return switch (absence) {
            case PREPARED, PURGED -> false;
            case TABLE_GONE -> otherServer;
            case LOST_OR_PURGED -> serverKnown ? otherServer : then.connections() != now.connections();
            case LOST -> true;
        };
    }
}
