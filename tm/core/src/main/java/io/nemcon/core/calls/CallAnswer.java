package io.nemcon.core.calls;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Result;
import java.util.List;

/** The leader's answer to a {@link CallRequest}. */
public sealed interface CallAnswer {

    /**
     * The session has joined the transaction.
     *
     * @param epoch see {@link AdmittedCalls#epoch}
     * @param place selects the session's branch numbers
     * @param repeat whether the call was admitted before, so that it must do no work
     */
    record Joined(long epoch, int place, boolean repeat) implements CallAnswer {}

    /** This other instance of the sender's service has work in the transaction, or has not yet said that it has none. */
    record OtherInstance(SessionId holder) implements CallAnswer {}

    /** The leader still waits for reports of what earlier leaders have admitted. Ask again. */
    record NotYet() implements CallAnswer {}

    /** The transaction takes no more calls. */
    record Closed(String why) implements CallAnswer {}

    /** The ledger would refuse the join with this result. */
    record Refused(Result result) implements CallAnswer {}

    /** Answers {@link CallRequest.ListJoins}. */
    record Joins(List<SessionId> sessions) implements CallAnswer {

        public Joins {
            sessions = List.copyOf(sessions);
        }
    }

    /** Acknowledges a release or a part of a report. */
    record Done() implements CallAnswer {}
}
