package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;

/** Observes what really happens to branches, when it happens. Must change nothing. */
public interface DatabaseTap {

    /** Who ended a branch. */
    enum Hand {
        /** The connection that did the branch's work; the branch was never prepared. */
        OWN_CONNECTION,
        /** One of the group's processes, by a command for a prepared branch. */
        GROUP,
        /** A person, without the group's knowledge. */
        PERSON,
        /** Nobody: it was lost with its server or its connection. */
        NOBODY
    }

    void wrote(SimDatabase database, BranchId branch);

    void prepared(SimDatabase database, BranchId branch);

    /** This branch is being committed, and that decides its transaction. */
    void decided(SimDatabase database, BranchId branch);

    void committed(SimDatabase database, BranchId branch, Hand hand, String process);

    void rolledBack(SimDatabase database, BranchId branch, Hand hand, String process);

    /**
     * A branch has read a row that is changed only under a lock, with changes of another branch that may still be
     * undone.
     */
    void saw(SimDatabase database, BranchId reader, BranchId undecided);

    /** A row is not as the branch left it that is to be undone. */
    void notUndone(SimDatabase database, BranchId branch, String why);

    /** A process was given the list of branches that are prepared now. */
    void listed(SimDatabase database, String process);

    /** A process has taken a commit of the last resource, which a restore has lost, for a rollback. */
    void deniedLostCommit(SimDatabase database, Gtrid gtrid);

    /** The database was replaced by an older copy of itself. */
    void restored(SimDatabase database);
}
