package io.nemcon.xa.failover;

import io.nemcon.agent.Position;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.failover.CommitEvidence.Commit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Remembers the newest commit of this process in one database, and reports it to the group. Thread-safe. */
final class RecentCommits {

    private final CommitEvidence evidence;
    private final AtomicReference<@Nullable Commit> newest = new AtomicReference<>();

    /** The newest commit at the previous check. Work that follows a restore replaces {@link #newest}, but not this. */
    private final AtomicReference<@Nullable Commit> checked = new AtomicReference<>();

    private volatile Position.Commits group = (timeline, position) -> {};

    RecentCommits(CommitEvidence evidence) {
        this.evidence = evidence;
    }

    CommitEvidence evidence() {
        return evidence;
    }

    /** Called when a branch has committed on this connection. */
    void record(Connection connection, BranchId branch, Witness witness) throws SQLException {
        Commit commit = evidence.read(connection, branch, witness);
        if (commit != null && commit.equals(newest.accumulateAndGet(commit, RecentCommits::later))) {
            checked.compareAndSet(null, commit);
            group.committedAt(commit.timeline(), commit.position());
        }
    }

    private static @Nullable Commit later(@Nullable Commit known, @Nullable Commit next) {
        boolean stays = next == null
                || (known != null && known.timeline() == next.timeline() && known.position() >= next.position());
        return stays ? known : next;
    }

    /** Describes the proof that the server lacks a commit of this process; empty if there is none. */
    Optional<String> loss(Connection connection) throws SQLException {
        Commit before = checked.get();
        Commit last = newest.get();
        Optional<String> loss = last == null ? Optional.empty() : evidence.loss(connection, last);
        if (loss.isEmpty() && before != null && !before.equals(last)) {
            loss = evidence.loss(connection, before);
            if (loss.isEmpty()) {
                checked.compareAndSet(before, last);
            }
        }
        return loss;
    }

    void reportTo(Position.Commits listener) {
        group = listener;
    }

    /** Called when an incident has made the loss known, so that it is not reported again once that is closed. */
    void forget() {
        newest.set(null);
        checked.set(null);
    }
}
