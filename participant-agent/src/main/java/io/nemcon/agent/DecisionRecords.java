package io.nemcon.agent;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import java.util.List;

/**
 * The records that a database keeps of the transactions that it decided by last resource commit, as its agent reads
 * them. Only the agent's thread calls it.
 */
public interface DecisionRecords {

    /** Minimum age of the records that agents delete. Younger ones are left to the processes that wrote them. */
    long KEPT_MS = 60_000;

    /** What a database says about a transaction. */
    sealed interface Answer {}

    /**
     * The database committed the transaction, as durably as it commits anything.
     *
     * @param branches the other branches with their witnesses; empty if the record does not have them
     * @param position a transaction number that this database has reached since that commit, by which a later restore
     *     is noticed; {@link Witness#NONE} if it has no such numbers
     */
    record Committed(Gtrid gtrid, List<DecidedBranch> branches, Witness position) implements Answer {
        public Committed {
            branches = List.copyOf(branches);
        }
    }

    /** The database did not commit the transaction, and can't any more. */
    record NotCommitted() implements Answer {}

    /** The database has no record of a commit, and that proves nothing, for this reason. */
    record Unknown(String why) implements Answer {}

    /**
     * The record of a session that may have commits in this database which it has not reported to the group.
     *
     * @param key identifies the record; it has the form of a transaction id of that session
     * @param suspicion why the database may have lost such commits; empty if there is no sign of that
     */
    record ActiveSession(Gtrid key, String suspicion) {}

    /**
     * Asks whether the database committed this transaction.
     *
     * @param mayRuleOut whether a missing record may be taken for "not committed". Then the question is a write that
     *     rules a later commit out. It waits for a commit in progress, and at last breaks the connection of that commit
     * @throws ResourceUnreachableException if the database can't answer now
     */
    Answer ask(Gtrid gtrid, boolean mayRuleOut) throws ResourceUnreachableException;

    /** See {@link RecoverableResource#oldDecisions}. */
    List<NotedDecision> old(GroupId group, int max) throws ResourceUnreachableException;

    /** Deletes the records with these keys. */
    void remove(List<Gtrid> keys) throws ResourceUnreachableException;

    /** Lists the sessions of this group that may have unreported commits here, {@code max} at most. */
    default List<ActiveSession> activeSessions(GroupId group, int max) throws ResourceUnreachableException {
        return List.of();
    }

    /**
     * Lists the commits of a session from this transaction of it on, in order, {@code max} at most. Each is as durable
     * as an answer of {@link #ask}.
     */
    default List<Committed> commitsFrom(Gtrid first, int max) throws ResourceUnreachableException {
        return List.of();
    }
}
