package io.nemcon.core.calls;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.ResultCodec;

/** Encodes requests about calls, and their answers. Type numbers are never reused. */
public final class CallCodec {

    private static final int ADMIT = 1;
    private static final int RELEASE = 2;
    private static final int LIST_JOINS = 3;
    private static final int REPORT = 4;

    private static final int JOINED = 1;
    private static final int OTHER_INSTANCE = 2;
    private static final int NOT_YET = 3;
    private static final int CLOSED = 4;
    private static final int REFUSED = 5;
    private static final int JOINS = 6;
    private static final int DONE = 7;

    private CallCodec() {}

    public static byte[] encode(CallRequest request) {
        ByteWriter out = new ByteWriter().writeVar(request.session().index());
        switch (request) {
            case CallRequest.Admit admit -> {
                admit.gtrid().writeTo(out.writeByte(ADMIT).writeVar(admit.number()));
                Long call = admit.call();
                out.writeLong(admit.key()).writeVar(admit.startIndex()).writeBoolean(call != null);
                if (call != null) {
                    out.writeLong(call);
                }
                out.writeBoolean(admit.exclusive());
            }
            case CallRequest.Release release -> {
                release.gtrid().writeTo(out.writeByte(RELEASE));
                out.writeVar(release.through());
            }
            case CallRequest.ListJoins list -> {
                list.gtrid().writeTo(out.writeByte(LIST_JOINS));
                out.writeVar(list.startIndex());
            }
            case CallRequest.Report report ->
                out.writeByte(REPORT)
                        .writeVar(report.epoch())
                        .writeList(report.transactions(), CallCodec::write)
                        .writeBoolean(report.last());
        }
        return out.toByteArray();
    }

    private static void write(ByteWriter out, CallRequest.Admitted admitted) {
        admitted.gtrid().writeTo(out);
        out.writeLong(admitted.key())
                .writeVar(admitted.place())
                .writeVar(admitted.exclusiveSince())
                .writeVar(admitted.releasedThrough())
                .writeList(admitted.calls(), ByteWriter::writeLong);
    }

    public static CallRequest decodeRequest(byte[] bytes) {
        return ByteReader.decode(bytes, "a message about calls", CallCodec::readRequest);
    }

    private static CallRequest readRequest(ByteReader in) {
        SessionId session = new SessionId(in.readVar());
        int type = in.readByte();
        return switch (type) {
            case ADMIT ->
                new CallRequest.Admit(
                        session,
                        in.readVar(),
                        Gtrid.readFrom(in),
                        in.readLong(),
                        in.readVar(),
                        in.readBoolean() ? in.readLong() : null,
                        in.readBoolean());
            case RELEASE -> new CallRequest.Release(session, Gtrid.readFrom(in), in.readVar());
            case LIST_JOINS -> new CallRequest.ListJoins(session, Gtrid.readFrom(in), in.readVar());
            case REPORT ->
                new CallRequest.Report(
                        session,
                        in.readVar(),
                        in.readList(CallRequest.Report.ITEMS_MAX, CallCodec::readAdmitted),
                        in.readBoolean());
            default -> throw unknown(type);
        };
    }

    private static CallRequest.Admitted readAdmitted(ByteReader in) {
        return new CallRequest.Admitted(
                Gtrid.readFrom(in),
                in.readLong(),
                readPlace(in),
                in.readVar(),
                in.readVar(),
                in.readList(CallRequest.Report.ITEMS_MAX, ByteReader::readLong));
    }

    private static int readPlace(ByteReader in) {
        long place = in.readVar();
        if (place < 0 || place > CommandCodec.JOINS_MAX) {
            throw new MalformedBytesException("a joined session can't have the place " + place);
        }
        return (int) place;
    }

    public static byte[] encode(CallAnswer answer) {
        ByteWriter out = new ByteWriter();
        switch (answer) {
            case CallAnswer.Joined joined ->
                out.writeByte(JOINED)
                        .writeVar(joined.epoch())
                        .writeVar(joined.place())
                        .writeBoolean(joined.repeat());
            case CallAnswer.OtherInstance other ->
                out.writeByte(OTHER_INSTANCE).writeVar(other.holder().index());
            case CallAnswer.Closed closed -> out.writeByte(CLOSED).writeString(closed.why());
            case CallAnswer.Refused refused -> out.writeByte(REFUSED).writeBytes(ResultCodec.encode(refused.result()));
            case CallAnswer.Joins joins -> CommandCodec.writeSessions(out.writeByte(JOINS), joins.sessions());
            case CallAnswer.NotYet _ -> out.writeByte(NOT_YET);
            case CallAnswer.Done _ -> out.writeByte(DONE);
        }
        return out.toByteArray();
    }

    public static CallAnswer decodeAnswer(byte[] bytes) {
        return ByteReader.decode(bytes, "a message about calls", CallCodec::readAnswer);
    }

    private static CallAnswer readAnswer(ByteReader in) {
        int type = in.readByte();
        return switch (type) {
            case JOINED -> new CallAnswer.Joined(in.readVar(), readPlace(in), in.readBoolean());
            case OTHER_INSTANCE -> new CallAnswer.OtherInstance(new SessionId(in.readVar()));
            case NOT_YET -> new CallAnswer.NotYet();
            case CLOSED -> new CallAnswer.Closed(in.readString());
            case REFUSED -> new CallAnswer.Refused(ResultCodec.decode(in.readBytes()));
            case JOINS ->
                new CallAnswer.Joins(in.readList(2 * CommandCodec.JOINS_MAX, from -> new SessionId(from.readVar())));
            case DONE -> new CallAnswer.Done();
            default -> throw unknown(type);
        };
    }

    private static MalformedBytesException unknown(int type) {
        return new MalformedBytesException("this Nemcon version does not know messages about calls of type " + type);
    }
}
