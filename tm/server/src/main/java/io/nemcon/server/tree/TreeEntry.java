package io.nemcon.server.tree;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.EntryCodec;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the tree's log entries: a marker that no entry of the ledger begins with, the leader's time, and batches of
 * commands, each with its length. The ledger sees an entry without commands in place of each.
 */
public final class TreeEntry {

    private static final int MARKER = 'T';

    private TreeEntry() {}

    public static boolean isForTree(byte[] entry) {
        return entry.length > 0 && entry[0] == MARKER;
    }

    /** @param batches each as {@link TreeCodec} has encoded it */
    public static byte[] encode(long timeMs, List<byte[]> batches) {
        int bytes =
                batches.stream().mapToInt(batch -> batch.length + Integer.BYTES).sum();
        ByteWriter out =
                new ByteWriter(bytes + 2 * Long.BYTES).writeByte(MARKER).writeLong(timeMs);
        batches.forEach(out::writeBytes);
        return out.toByteArray();
    }

    public static long timeMs(byte[] entry) {
        return new ByteReader(entry, 1, entry.length - 1).readLong();
    }

    /** Returns the entry that the ledger applies in place of this one, so that its index and time advance. */
    public static byte[] forLedger(byte[] entry) {
        return EntryCodec.encode(timeMs(entry), List.of());
    }

    /** Returns the commands. Every replica skips a batch that cannot be read, so that no sender can stop the tree. */
    public static List<TreeCommand> commands(byte[] entry) {
        ByteReader in = new ByteReader(entry, 1 + Long.BYTES, entry.length - 1 - Long.BYTES);
        List<TreeCommand> commands = new ArrayList<>();
        while (in.remaining() > 0) {
            commands.addAll(readable(in.readPart()));
        }
        return commands;
    }

    private static List<TreeCommand> readable(ByteReader batch) {
        try {
            return TreeCodec.decode(batch);
        } catch (MalformedBytesException unreadable) {
            return List.of();
        }
    }
}
