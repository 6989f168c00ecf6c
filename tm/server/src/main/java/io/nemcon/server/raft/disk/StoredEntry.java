package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of an entry on disk: JRaft's own encoding, and before it a byte that tells changes of the group's members
 * from all others. Those are needed when the log is opened.
 */
final class StoredEntry {

    private static final byte MEMBERS = 'm';
    private static final byte OTHER = 'e';

    private StoredEntry() {}

    static byte[] encode(LogEntry entry) {
        return encode(entry, LogEntryV2CodecFactory.getInstance().encoder().encode(entry));
    }

    /** Does it with what JRaft has encoded already. */
    static byte[] encode(LogEntry entry, byte[] encoded) {
        byte[] stored = new byte[1 + encoded.length];
        stored[0] = entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION ? MEMBERS : OTHER;
        System.arraycopy(encoded, 0, stored, 1, encoded.length);
        return stored;
    }

    static boolean isOfMembers(byte[] stored) {
        return stored.length > 0 && stored[0] == MEMBERS;
    }

    /** Returns the entry; null if these are not the bytes of one. */
    static @Nullable LogEntry decode(byte[] stored) {
        return stored.length == 0
                ? null
                : LogEntryV2CodecFactory.getInstance().decoder().decode(Arrays.copyOfRange(stored, 1, stored.length));
    }
}
