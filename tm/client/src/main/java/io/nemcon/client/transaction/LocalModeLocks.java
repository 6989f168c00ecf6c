package io.nemcon.client.transaction;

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
public final class LocalModeLocks {

    private LocalModeLocks() {}

    /** Throws {@link LockException} if these branches could not commit under a distributed lock. */
    public static void checkBeforeLock(Gtrid gtrid, List<Enlistment> branches) {
        Optional<String> refusal = refusalMessage(gtrid, branches);
        if (refusal.isPresent()) {
            throw new LockException(LockException.Kind.REFUSED, refusal.get());
        }
    }

    /** Throws {@link SQLException} if these branches could not commit under a distributed lock. */
    public static void checkBeforeWork(Gtrid gtrid, List<Enlistment> branches) throws SQLException {
        Optional<String> refusal = refusalMessage(gtrid, branches);
        if (refusal.isPresent()) {
            throw new SQLNonTransientException(refusal.get(), "25000");
        }
    }

    /** Returns the branch that cannot be prepared, if there is one. */
    public static Optional<Enlistment> findBranchThatCannotPrepare(List<Enlistment> branches) {
        for (Enlistment enlistment : branches) {
            if (!enlistment.branch().twoPhase()) {
                return Optional.of(enlistment);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> refusalMessage(Gtrid gtrid, List<Enlistment> branches) {
        return findBranchThatCannotPrepare(branches)
                .flatMap(local -> findConflictWithLocks(local, branches)
                        .map(reason -> "tx " + gtrid + ": " + local.describe()
                                + " cannot be prepared, so it can commit " + reason + BranchList.remedyHint(local)));
    }

    private static Optional<String> findConflictWithLocks(Enlistment local, List<Enlistment> branches) {
        if (!local.branch().canDecide()) {
            return Optional.of("under a lock only as the last resource, which it cannot be; use it without locks, or"
                    + " in a mode that can be prepared");
        }
        return branches.stream().anyMatch(enlistment -> enlistment.branch().visibleOncePrepared())
                ? Optional.of("under a lock only if the transaction uses no database in undo mode;"
                        + " use another mode for one of the two")
                : Optional.empty();
    }
}
