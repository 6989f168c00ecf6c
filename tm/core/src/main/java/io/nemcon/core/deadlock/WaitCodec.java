package io.nemcon.core.deadlock;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/** Encodes the messages about waits. Decoding throws {@link MalformedBytesException} or IllegalArgumentException. */
public final class WaitCodec {

    private static final int CONNECTION = 1;
    private static final int TRANSACTION = 2;
    private static final int CLAIM = 3;

    private static final int LOCK_WAIT = 0;
    private static final int ROW_WAIT = 1;
    private static final int POOL_WAIT = 2;

    /** Limit of a reported time, so that sums of times don't overflow. */
    private static final long MILLIS_MAX = 1L << 40;

    private static final int SERVER_LENGTH_MAX = 400;

    private WaitCodec() {}

    public static byte[] encode(WaitReport report) {
        ByteWriter out = new ByteWriter().writeVar(report.session().index()).writeLong(report.round());
        out.writeVar(report.parts().size());
        for (WaitReport.Part part : report.parts()) {
            part.gtrid().writeTo(out);
            out.writeVar(part.ageMs()).writeBoolean(part.ending());
            out.writeList(part.holds(), WaitCodec::write).writeList(part.waits(), WaitCodec::write);
        }
        return out.toByteArray();
    }

    public static WaitReport decodeReport(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        WaitReport report = new WaitReport(
                new SessionId(in.readVar()), in.readLong(), in.readList(WaitReport.PARTS_MAX, WaitCodec::readPart));
        in.requireEnd("a report of waits");
        return report;
    }

    private static WaitReport.Part readPart(ByteReader in) {
        return new WaitReport.Part(
                Gtrid.readFrom(in),
                readMillis(in),
                in.readBoolean(),
                in.readList(WaitReport.ITEMS_MAX, WaitCodec::readHolder),
                in.readList(WaitReport.ITEMS_MAX, WaitCodec::readWait));
    }

    private static void write(ByteWriter out, WaitReport.Wait wait) {
        out.writeLong(wait.number());
        switch (wait) {
            case WaitReport.RowWait row -> {
                out.writeByte(ROW_WAIT).writeString(row.resource().value()).writeVar(row.waitedMs());
                out.writeList(row.blockers(), WaitCodec::write);
            }
            case WaitReport.PoolWait pool -> {
                out.writeByte(POOL_WAIT).writeString(pool.resource().value());
                out.writeList(pool.holders(), (to, gtrid) -> gtrid.writeTo(to));
            }
            case WaitReport.LockWait _ -> out.writeByte(LOCK_WAIT);
        }
    }

    private static WaitReport.Wait readWait(ByteReader in) {
        long number = in.readLong();
        int tag = in.readByte();
        return switch (tag) {
            case LOCK_WAIT -> new WaitReport.LockWait(number);
            case ROW_WAIT ->
                new WaitReport.RowWait(
                        number,
                        new ResourceName(in.readString()),
                        readMillis(in),
                        in.readList(WaitReport.ITEMS_MAX, WaitCodec::readHolder));
            case POOL_WAIT ->
                new WaitReport.PoolWait(
                        number,
                        new ResourceName(in.readString()),
                        in.readList(WaitReport.HOLDERS_MAX, Gtrid::readFrom));
            default -> throw new MalformedBytesException("tag " + tag + " is not a known kind of wait");
        };
    }

    public static byte[] encode(WaitNotice notice) {
        ByteWriter out = new ByteWriter().writeLong(notice.round());
        out.writeList(notice.wanted(), (to, gtrid) -> gtrid.writeTo(to));
        out.writeList(notice.victims(), (to, victim) -> {
            victim.gtrid().writeTo(to);
            to.writeString(victim.why());
        });
        return out.writeBoolean(notice.inCycle()).toByteArray();
    }

    public static WaitNotice decodeNotice(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        WaitNotice notice = new WaitNotice(
                in.readLong(),
                in.readList(in.remaining(), Gtrid::readFrom),
                in.readList(in.remaining(), from -> new WaitNotice.Victim(Gtrid.readFrom(from), from.readString())),
                in.readBoolean());
        in.requireEnd("a notice about waits");
        return notice;
    }

    public static byte[] encode(List<BlockedTransaction> blocked) {
        ByteWriter out = new ByteWriter().writeVar(blocked.size());
        for (BlockedTransaction one : blocked) {
            one.gtrid().writeTo(out);
            out.writeString(one.application())
                    .writeString(one.resource().value())
                    .writeVar(one.waitedMs());
            write(out, one.holder());
            out.writeString(one.holderApplication());
        }
        return out.toByteArray();
    }

    public static List<BlockedTransaction> decodeBlocked(byte[] bytes) {
        return new ByteReader(bytes)
                .readList(
                        BlockedTransaction.LISTED_MAX,
                        in -> new BlockedTransaction(
                                Gtrid.readFrom(in),
                                in.readString(),
                                new ResourceName(in.readString()),
                                in.readVar(),
                                readHolder(in),
                                in.readString()));
    }

    private static void write(ByteWriter out, LockHolder holder) {
        if (holder instanceof LockHolder.Connection connection) {
            out.writeByte(CONNECTION).writeString(connection.server()).writeLong(connection.id());
        } else if (holder instanceof LockHolder.Transaction transaction) {
            transaction.gtrid().writeTo(out.writeByte(TRANSACTION));
        } else if (holder instanceof LockHolder.Claim claim) {
            out.writeByte(CLAIM).writeVar(claim.session().index()).writeLong(claim.number());
        }
    }

    private static LockHolder readHolder(ByteReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case CONNECTION -> new LockHolder.Connection(readServer(in), in.readLong());
            case TRANSACTION -> new LockHolder.Transaction(Gtrid.readFrom(in));
            case CLAIM -> new LockHolder.Claim(new SessionId(in.readVar()), in.readLong());
            default -> throw new MalformedBytesException("tag " + tag + " is not a known kind of lock holder");
        };
    }

    private static String readServer(ByteReader in) {
        String server = in.readString();
        if (server.length() > SERVER_LENGTH_MAX) {
            throw new MalformedBytesException("the name of a server is longer than " + SERVER_LENGTH_MAX);
        }
        return server;
    }

    private static long readMillis(ByteReader in) {
        return Math.max(0, Math.min(in.readVar(), MILLIS_MAX));
    }
}
