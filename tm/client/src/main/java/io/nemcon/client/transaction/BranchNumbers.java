package io.nemcon.client.transaction;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;

/**
 * Allocates the ids of one process's branches in one transaction, using each number once. Guarded by the lock of its
 * {@link BranchList}.
 */
final class BranchNumbers {

    /** How many branches one session can try to open in one transaction. */
    static final int NUMBERS_MAX = BranchId.BROKER;

    private final Gtrid gtrid;
    private final boolean mayUseLastResource;

    private final int endExclusive;

    private int nextNumber;

    /**
     * Creates the allocator for one session's range of branch numbers.
     *
     * @param joinIndex the session's position among those that joined the transaction, from 1; 0 for the session that
     *     began it
     * @param mayUseLastResource whether the transaction may use last resource commit, which is encoded in the ids
     */
    BranchNumbers(Gtrid gtrid, int joinIndex, boolean mayUseLastResource) {
        this.gtrid = gtrid;
        this.mayUseLastResource = mayUseLastResource;
        this.nextNumber = joinIndex * BranchId.NUMBERS_PER_SESSION;
        this.endExclusive = nextNumber + NUMBERS_MAX;
    }

    Gtrid gtrid() {
        return gtrid;
    }

    int remaining() {
        return endExclusive - nextNumber;
    }

    boolean isExhausted() {
        return remaining() <= 0;
    }

    BranchId nextBranchId(ResourceName resource) {
        BranchId id = BranchId.of(gtrid, resource, nextNumber++);
        return mayUseLastResource ? id.decidedElsewhere() : id;
    }
}
