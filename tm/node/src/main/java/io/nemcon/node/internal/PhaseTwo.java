package io.nemcon.node.internal;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import java.util.List;
import java.util.function.Function;

/**
 * Messages by which the owner of a decided transaction waits until the sessions that joined it have carried the
 * decision out. None of them enters the log, and the outcome never depends on them.
 */
public final class PhaseTwo {

    private PhaseTwo() {}

    /**
     * A joined session has nothing more to do for a transaction, and has run its synchronizations.
     *
     * @param visible whether it has seen each of its branches end; false also if it no longer knows the transaction
     */
    public record Acknowledgement(SessionId session, Gtrid gtrid, boolean visible) {

        public byte[] toBytes() {
            ByteWriter out = new ByteWriter();
            gtrid.writeTo(out.writeVar(session.index()));
            return out.writeBoolean(visible).toByteArray();
        }

        public static Acknowledgement fromBytes(byte[] bytes) {
            return read(
                    bytes,
                    in -> new Acknowledgement(new SessionId(in.readVar()), Gtrid.readFrom(in), in.readBoolean()));
        }
    }

    /**
     * The owner asks whether phase two is over.
     *
     * @param acknowledging sessions that are known to send an {@link Acknowledgement}. Those of earlier releases send
     *     none, so for any other session it is enough that its branches are reported as finished
     */
    public record Wait(Gtrid gtrid, List<SessionId> acknowledging) {

        public Wait {
            acknowledging = List.copyOf(acknowledging);
        }

        public byte[] toBytes() {
            ByteWriter out = new ByteWriter();
            gtrid.writeTo(out);
            CommandCodec.writeSessions(out, acknowledging);
            return out.toByteArray();
        }

        public static Wait fromBytes(byte[] bytes) {
            return read(bytes, in -> new Wait(Gtrid.readFrom(in), CommandCodec.readSessions(in)));
        }
    }

    /**
     * The leader's answer to a {@link Wait}.
     *
     * @param detail until it is over, the services that may still be at work. Then the incident about a branch that did
     *     not end as decided, or empty. Earlier releases neither send nor read the latter
     * @param cause which service made the transaction abort, and why; empty if none did, or if this leader does not
     *     know
     */
    public record Progress(boolean over, String detail, String cause) {

        public static final Progress OVER = new Progress(true, "", "");

        public byte[] toBytes() {
            return new ByteWriter()
                    .writeBoolean(over)
                    .writeString(detail)
                    .writeString(cause)
                    .toByteArray();
        }

        public static Progress fromBytes(byte[] bytes) {
            return read(bytes, in -> new Progress(in.readBoolean(), in.readString(), in.readString()));
        }
    }

    private static <T> T read(byte[] bytes, Function<ByteReader, T> reader) {
        return ByteReader.decode(bytes, "a message about phase two", reader);
    }
}
