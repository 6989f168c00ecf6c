package io.nemcon.node.watch;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.RegistryCodec;
import io.nemcon.core.protocol.Topics;
import java.util.List;

/** Encoding of watches on the wire. A client numbers its watches; a number is never used twice on one connection. */
public final class WatchCodec {

    private static final int FRESH = 1;
    private static final int COMPLETE = 2;

    private WatchCodec() {}

    /** Request to open a watch. */
    public record Request(long watch, Topics topics, WatchPoint from) {}

    /**
     * News of a watch.
     *
     * @param part number of parts that came before this one. A client that misses one watches again from the last
     *     complete point
     */
    public record Told(long watch, long part, WatchNews news) {}

    /** The end of a watch, see {@link WatchListener#lost}. */
    public record Lost(long watch, String why, boolean refused) {}

    public static byte[] encode(Request request) {
        ByteWriter out = new ByteWriter(64).writeVar(request.watch);
        out.writeString(request.topics.text()).writeBoolean(request.topics.isPrefix());
        return writePoint(out, request.from).toByteArray();
    }

    public static Request decodeRequest(byte[] bytes) {
        return ByteReader.decode(
                bytes,
                "a watch request",
                in -> new Request(in.readVar(), new Topics(in.readString(), in.readBoolean()), readPoint(in)));
    }

    public static byte[] encodeNumber(long watch) {
        return new ByteWriter(16).writeVar(watch).toByteArray();
    }

    public static long decodeNumber(byte[] bytes) {
        return ByteReader.decode(bytes, "the number of a watch", ByteReader::readVar);
    }

    public static byte[] encode(Told told) {
        WatchNews event = told.news;
        ByteWriter out = new ByteWriter(64 + 200 * event.changes().size())
                .writeVar(told.watch)
                .writeVar(told.part);
        out.writeByte((event.fresh() ? FRESH : 0) | (event.complete() ? COMPLETE : 0));
        writePoint(out, event.point()).writeList(event.changes(), RegistryCodec::writeChange);
        return out.toByteArray();
    }

    public static Told decodeTold(byte[] bytes) {
        return ByteReader.decode(bytes, "a watch notification", in -> {
            long watch = in.readVar();
            long part = in.readVar();
            int flags = in.readByte();
            if ((flags & ~(FRESH | COMPLETE)) != 0) {
                throw new MalformedBytesException("a watch notification has the unknown flags " + flags);
            }
            WatchPoint point = readPoint(in);
            List<Change> changes = in.readList(Watcher.PART_CHANGES_MAX, RegistryCodec::readChange);
            return new Told(watch, part, new WatchNews((flags & FRESH) != 0, (flags & COMPLETE) != 0, point, changes));
        });
    }

    public static byte[] encode(Lost lost) {
        return new ByteWriter()
                .writeVar(lost.watch)
                .writeString(lost.why)
                .writeBoolean(lost.refused)
                .toByteArray();
    }

    public static Lost decodeLost(byte[] bytes) {
        return ByteReader.decode(
                bytes, "the end of a watch", in -> new Lost(in.readVar(), in.readString(), in.readBoolean()));
    }

    private static ByteWriter writePoint(ByteWriter out, WatchPoint point) {
        return out.writeLong(point.history()).writeVar(point.index());
    }

    private static WatchPoint readPoint(ByteReader in) {
        return new WatchPoint(in.readLong(), in.readVar());
    }
}
