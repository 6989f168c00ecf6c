package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.EntryLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Copies the entries of an {@link EarlierLog} into a log of this release. For one thread. */
final class LogCopy implements EarlierLog.Taker, Closeable {

    private static final int BATCH_BYTES = 1 << 20;

    private final EntryLog copy;
    private final List<byte[]> batch = new ArrayList<>();
    private int batchBytes;
    private long next;

    /**
     * Creates the copy.
     *
     * @param first index of the first entry; 0 if that is not known
     */
    LogCopy(Path folder, long first) throws IOException, LogException {
        copy = EntryLog.open(folder, (begin, at, entries) -> {});
        next = first;
        if (first > 0) {
            try {
                copy.restart(first);
            } catch (IOException e) {
                copy.close();
                throw e;
            }
        }
    }

    @Override
    public void take(byte[] encoded) throws IOException, DamagedFileException {
        LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(encoded);
        if (entry == null || entry.isCorrupted()) {
            throw new DamagedFileException("log entry " + next + " can't be read");
        }
        long index = entry.getId().getIndex();
        if (next == 0) {
            copy.restart(index);
            next = index;
        }
        if (index != next) {
            throw new DamagedFileException("log entry " + next + " is missing; the next entry found is " + index);
        }
        batch.add(StoredEntry.encode(entry, encoded));
        batchBytes += encoded.length;
        next++;
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    private void flush() throws IOException {
        copy.append(next - batch.size(), batch);
        batch.clear();
        batchBytes = 0;
    }

    /** Writes what was taken, and closes the copy. */
    @Override
    public void close() throws IOException {
        try (copy) {
            if (!batch.isEmpty()) {
                flush();
            }
        }
    }
}
