package io.nemcon.client.jta;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;

/** Gives out the ids of one process's branches in one transaction, each number once. Guarded by its owner's lock. */
final class BranchNumbers {

    /** Branch numbers that one session has in one transaction. */
    static final int MAX = BranchId.NUMBERS_PER_SESSION;

    private final Gtrid gtrid;
    private final boolean decidedElsewhere;

    /** First number that belongs to another session. */
    private final int end;

    private int next;

    /**
     * @param place place of this session among those that have joined the transaction, from 1; 0 for the one that began
     *     it. Each session has branch numbers of its own
     * @param decidedElsewhere whether a database may decide the transaction, not the group; the ids say so
     */
    BranchNumbers(Gtrid gtrid, int place, boolean decidedElsewhere) {
        this.gtrid = gtrid;
        this.decidedElsewhere = decidedElsewhere;
        this.next = place * MAX;
        this.end = next + MAX;
    }

    Gtrid gtrid() {
        return gtrid;
    }

    boolean areUsedUp() {
        return next >= end;
    }

    BranchId take(ResourceName resource) {
        BranchId id = BranchId.of(gtrid, resource, next++);
        return decidedElsewhere ? id.decidedElsewhere() : id;
    }
}
