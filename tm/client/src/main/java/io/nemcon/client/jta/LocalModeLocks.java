package io.nemcon.client.jta;

import io.nemcon.client.lock.LockException;
import io.nemcon.core.id.Gtrid;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.List;
import java.util.Optional;

/**
 * Refuses the combinations of locks and branches in local mode that cannot commit, as soon as the second of the two is
 * requested. Such a branch cannot be prepared, so it commits under a lock only as the last resource, and only if no
 * branch is in undo mode.
 */
final class LocalModeLocks {

    private LocalModeLocks() {}

    /** @throws LockException if these branches cannot commit under a lock */
    static void checkBeforeLock(Gtrid gtrid, List<Enlistment> branches) {
        Optional<String> refusal = refusal(gtrid, branches);
        if (refusal.isPresent()) {
            throw new LockException(LockException.Kind.REFUSED, refusal.get());
        }
    }

    /** @throws SQLException if these branches cannot commit under a lock */
    static void checkBeforeWork(Gtrid gtrid, List<Enlistment> branches) throws SQLException {
        Optional<String> refusal = refusal(gtrid, branches);
        if (refusal.isPresent()) {
            throw new SQLNonTransientException(refusal.get(), "25000");
        }
    }

    /** Returns the branch that cannot be prepared, if there is one. */
    static Optional<Enlistment> inLocalMode(List<Enlistment> branches) {
        for (Enlistment one : branches) {
            if (!one.branch().twoPhase()) {
                return Optional.of(one);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> refusal(Gtrid gtrid, List<Enlistment> branches) {
        return inLocalMode(branches).flatMap(local -> obstacle(local, branches)
                .map(why -> "tx " + gtrid + ": " + local.describe() + " cannot be prepared, so it can commit " + why
                        + BranchList.wayOut(local)));
    }

    private static Optional<String> obstacle(Enlistment local, List<Enlistment> branches) {
        if (!local.branch().canDecide()) {
            return Optional.of("under a lock only as the last resource, which it cannot be; use it without locks, or"
                    + " in a mode that can be prepared");
        }
        return branches.stream().anyMatch(one -> one.branch().visibleOncePrepared())
                ? Optional.of("under no lock beside a database in undo mode; use another mode for one of the two")
                : Optional.empty();
    }
}
