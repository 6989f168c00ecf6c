package io.nemcon.core.calls;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to the leader about the calls of transactions. None enters the log, and each may be repeated, delayed or
 * lost. A transaction's <em>start index</em> is an entry of the log that was committed before its first call.
 */
public sealed interface CallRequest {

    /** Returns the sender. */
    SessionId session();

    /** Returns the command by which the leader logs the join of a session that it has admitted. */
    static Command join(SessionId session, Gtrid gtrid, long key) {
        return new Command.FromSession(
                new RequestHeader(session, RequestHeader.IDEMPOTENT, 0, 0), new SessionCommand.Join(gtrid, key));
    }

    /**
     * Asks whether a call may work in a transaction.
     *
     * @param number counts up within the session, and is the same in each attempt of this request
     * @param call identifies the call; null if it has no number, or if its work goes on in another thread
     * @param exclusive whether other instances of the sender's service must be kept out of the transaction
     */
    record Admit(
            SessionId session,
            long number,
            Gtrid gtrid,
            long key,
            long startIndex,
            @Nullable Long call,
            boolean exclusive)
            implements CallRequest {

        /** Returns the command that logs the sender's join. */
        public Command toJoin() {
            return join(session, gtrid, key);
        }

        /** Leaves out the key, which is a secret. */
        @Override
        public String toString() {
            return "Admit[session=" + session + ", number=" + number + ", gtrid=" + gtrid + "]";
        }
    }

    /**
     * Lets another instance of the sender's service into a transaction.
     *
     * @param through the sender has written nothing for its requests up to this number, and serves none of them now
     */
    record Release(SessionId session, Gtrid gtrid, long through) implements CallRequest {}

    /** Asks which sessions have joined a transaction. */
    record ListJoins(SessionId session, Gtrid gtrid, long startIndex) implements CallRequest {}

    /**
     * Tells a new leader what was admitted. The sender accepts no admission of an earlier leader afterwards.
     *
     * @param epoch that of the leader that has asked: see {@link AdmittedCalls#epoch}
     * @param last whether the leader has acknowledged all other parts of the report
     */
    record Report(SessionId session, long epoch, List<Admitted> transactions, boolean last) implements CallRequest {

        /** Calls in one part of a service's report to a new leader. Longer reports are sent in parts. */
        public static final int ITEMS_MAX = 2_000;

        public Report {
            transactions = List.copyOf(transactions);
        }
    }

    /**
     * What one session was admitted to in one transaction.
     *
     * @param place selects the session's branch numbers; 0 for the session that began the transaction
     * @param exclusiveSince the number of its newest exclusive request that was admitted
     * @param releasedThrough see {@link Release#through}
     */
    record Admitted(Gtrid gtrid, long key, int place, long exclusiveSince, long releasedThrough, List<Long> calls) {

        public Admitted {
            calls = List.copyOf(calls);
        }

        /** Leaves out the key, which is a secret. */
        @Override
        public String toString() {
            return "Admitted[gtrid=" + gtrid + ", place=" + place + "]";
        }
    }
}
