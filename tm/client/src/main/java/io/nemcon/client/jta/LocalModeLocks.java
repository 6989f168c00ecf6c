package io.nemcon.client.jta;

import io.nemcon.client.lock.LockException;
import io.nemcon.core.id.Gtrid;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.List;
import java.util.Optional;

/**
 * Refuses the combinations of locks and branches in local mode that cannot commit, as soon as the second of the two is
 * requested. Such a branch cannot be prepared, so it commits only under locks that the group keeps until it has asked
 * the database. Those are the transaction's own locks, and only if no branch is in undo mode.
 */
final class LocalModeLocks {

    private LocalModeLocks() {}

    /** @throws LockException if the transaction cannot commit under a lock that is not its own */
    static void checkBeforeOtherLock(Gtrid gtrid, List<Enlistment> branches) {
        refusal(gtrid, branches, true).ifPresent(LocalModeLocks::refuseLock);
    }

    /** @throws LockException if the transaction cannot commit under a lock of its own */
    static void checkBeforeOwnLock(Gtrid gtrid, List<Enlistment> branches) {
        refusal(gtrid, branches, false).ifPresent(LocalModeLocks::refuseLock);
    }

    /**
     * @param anyOtherLock whether one of the locks that the transaction depends on is not its own
     * @throws SQLException if these branches cannot commit under those locks
     */
    static void checkBeforeWork(Gtrid gtrid, List<Enlistment> branches, boolean anyOtherLock) throws SQLException {
        Optional<String> refusal = refusal(gtrid, branches, anyOtherLock);
        if (refusal.isPresent()) {
            throw new SQLNonTransientException(refusal.get(), "25000");
        }
    }

    static boolean anyInLocalMode(List<Enlistment> branches) {
        for (Enlistment one : branches) {
            if (!one.branch().twoPhase()) {
                return true;
            }
        }
        return false;
    }

    private static void refuseLock(String refusal) {
        throw new LockException(LockException.Kind.REFUSED, refusal);
    }

    private static Optional<String> refusal(Gtrid gtrid, List<Enlistment> branches, boolean anyOtherLock) {
        if (!anyOtherLock && branches.stream().noneMatch(one -> one.branch().visibleOncePrepared())) {
            return Optional.empty();
        }
        String why = anyOtherLock
                ? "only under locks that were taken with tx.lock; use tx.lock, or another mode for that database"
                : "under no lock beside a database in undo mode; use another mode for one of the two";
        return branches.stream()
                .filter(one -> !one.branch().twoPhase())
                .findFirst()
                .map(local -> "tx " + gtrid + ": " + local.describe() + " cannot be prepared, so it can commit " + why);
    }
}
