package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import java.util.List;

/** Encodes log entries: format version, leader's time, count, and the commands, each with its length. */
public final class EntryCodec {

    public static final int FORMAT_VERSION = 1;

    /** Commands in one log entry. */
    public static final int COMMANDS_MAX = 4_096;

    private EntryCodec() {}

    /** Joins commands that {@link CommandCodec} has encoded. */
    public static byte[] encode(long leaderTimeMs, List<byte[]> commands) {
        ByteWriter out = new ByteWriter(64 + 160 * commands.size());
        out.writeByte(FORMAT_VERSION).writeLong(leaderTimeMs);
        return out.writeList(commands, ByteWriter::writeBytes).toByteArray();
    }

    public static byte[] encode(Entry entry) {
        return encode(
                entry.leaderTimeMs(),
                entry.commands().stream().map(CommandCodec::encode).toList());
    }

    /** @throws MalformedBytesException if these bytes are no entry of this version */
    public static Entry decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        int version = in.readByte();
        if (version != FORMAT_VERSION) {
            throw new MalformedBytesException(
                    "the log entry has format " + version + ", but this Nemcon version reads format " + FORMAT_VERSION
                            + "; upgrade this node before the group uses it");
        }
        long leaderTimeMs = in.readLong();
        List<Command> commands = in.readList(COMMANDS_MAX, from -> CommandCodec.decode(from.readPart()));
        in.requireEnd("a log entry");
        return new Entry(leaderTimeMs, commands);
    }
}
