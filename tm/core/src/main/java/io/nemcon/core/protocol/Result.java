package io.nemcon.core.protocol;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/** The result of one command. */
public sealed interface Result {

    /** The command was carried out, now or before. */
    record Done() implements Result {}

    /** The command's condition did not hold any more, and nothing was changed. */
    record NotApplicable() implements Result {}

    record SessionOpened(SessionId session) implements Result {}

    /** The session of the request has ended, and its undecided transactions are aborted. Nothing was changed. */
    record SessionEnded(SessionId session) implements Result {}

    /** The outcome after DECIDE: the decision of this command, or an earlier one that won. */
    record Decided(Outcome outcome, Reason reason) implements Result {}

    /**
     * The session has joined the transaction.
     *
     * @param place of the session among those that have joined, from 1
     */
    record Joined(int place) implements Result {}

    /**
     * DECIDE(COMMIT) did not name the sessions that have joined the transaction. Nothing was changed.
     *
     * @param joins those that have joined, in that order
     */
    record JoinsDiffer(List<SessionId> joins) implements Result {
        public JoinsDiffer {
            joins = List.copyOf(joins);
        }
    }

    /** One outcome for each transaction, in the order of the request. */
    record Outcomes(List<Outcome> outcomes) implements Result {
        public Outcomes {
            outcomes = List.copyOf(outcomes);
        }
    }

    /**
     * The command was carried out, but the resource's database was set back: nothing more is to be committed there
     * before a person has looked.
     */
    record Suspended(ResourceName resource) implements Result {}

    record AgentRegistered(boolean active) implements Result {}

    record IncidentOpened(long incident) implements Result {}

    /**
     * The group knows another database by the resource's name. Nothing was changed.
     *
     * @param known the identity of the database that it knows
     * @param by the name of the session that made it known
     */
    record OtherDatabase(String known, String by) implements Result {}

    /**
     * The claim is granted.
     *
     * @param token the fencing token, higher than that of every earlier holder of these locks
     */
    record LockGranted(long token) implements Result {}

    /** The claim is queued; its session is told of the grant. */
    record LockQueued() implements Result {}

    /** The locks are taken, and the claim was not to wait. It is not queued. */
    record LockTaken() implements Result {}

    /**
     * The claim would wait for ever, because threads would wait for each other. It is not queued.
     *
     * @param cycle the circle of waiting threads, as text
     */
    record LockDeadlock(String cycle) implements Result {}

    /** The request is a repeat, and its client had acknowledged the result. It was dropped. */
    record Duplicate() implements Result {}

    /**
     * Nothing was changed; {@code why} names the limit or the rule. A session's result is part of the ledger's state,
     * with its words: other words for the same refusal need a new version of the ledger, or replicas of two releases
     * differ.
     */
    record Refused(String why) implements Result {}
}
