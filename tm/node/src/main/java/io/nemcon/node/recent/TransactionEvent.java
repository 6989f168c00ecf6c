package io.nemcon.node.recent;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Enums;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import java.util.List;

/**
 * Something that happened in a transaction.
 *
 * @param atMs by the ledger's time
 * @param session that did it, or to which it happened
 * @param name of that session; empty if the group does not know it any more
 * @param resource that it is about; empty if it is about none, or its name is not remembered
 * @param outcome for a decision and an answer: the outcome; otherwise PENDING
 * @param reason of an abort
 */
public record TransactionEvent(
        What what, long atMs, SessionId session, String name, String resource, Outcome outcome, Reason reason) {

    /** Kinds of events. Sent by their order, so new ones come last. */
    public enum What {
        /** The session has joined the transaction. */
        JOINED,
        /** The session announced work in the resource that others see before the decision. */
        ANNOUNCED,
        /** The session had the group decide. */
        DECIDED,
        /** The session wanted the other decision, and it was too late. */
        TOO_LATE,
        /** The session found a branch prepared in the resource, and a database is to be asked what it decided. */
        ASKED,
        /** The resource has answered, through the session, whether it had committed the transaction. */
        ANSWERED,
        /** The session has told that a database decided, by its own commit. */
        TOLD,
        /** The session has carried the decision out in the resource. */
        FINISHED,
        /** The session has ended before the transaction was over. */
        SESSION_ENDED
    }

    /** Limit of events in one answer. */
    static final int EVENTS_MAX = 1_000;

    /** Encodes a list of events for the wire. */
    public static byte[] encode(List<TransactionEvent> events) {
        ByteWriter out = new ByteWriter(16 + 60 * events.size()).writeVar(events.size());
        for (TransactionEvent event : events) {
            Enums.write(out, event.what);
            out.writeLong(event.atMs).writeVar(event.session.index());
            out.writeString(event.name).writeString(event.resource);
            Enums.write(out, event.outcome);
            Enums.write(out, event.reason);
        }
        return out.toByteArray();
    }

    public static List<TransactionEvent> decode(byte[] bytes) {
        return ByteReader.decode(bytes, "a list of events", in -> in.readList(EVENTS_MAX, TransactionEvent::read));
    }

    private static TransactionEvent read(ByteReader in) {
        return new TransactionEvent(
                Enums.read(in, What.values()),
                in.readLong(),
                new SessionId(in.readVar()),
                in.readString(),
                in.readString(),
                Enums.read(in, Outcome.values()),
                Enums.read(in, Reason.values()));
    }
}
