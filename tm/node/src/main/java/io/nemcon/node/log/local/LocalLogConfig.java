package io.nemcon.node.log.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The folder of a local log, and its limits. Limits may change from one opening to the next.
 *
 * @param folder the log's own folder, made if missing; on a local disk
 * @param segmentBytesMax size of a segment file, written full of zeros before its first use
 * @param recordBytesMax largest entry taken
 * @param queueMax proposals waiting for the disk; beyond it they are refused as BUSY
 * @param snapshotAfterBytes a snapshot is taken when this much was appended since the last
 */
public record LocalLogConfig(
        Path folder, long segmentBytesMax, int recordBytesMax, int queueMax, long snapshotAfterBytes) {

    /** Small, because each start of an application writes or reads a whole segment. */
    public static final long DEFAULT_SEGMENT_BYTES_MAX = 4L << 20;

    public static final int DEFAULT_RECORD_BYTES_MAX = 1 << 20;
    public static final int DEFAULT_QUEUE_MAX = 8192;
    public static final long DEFAULT_SNAPSHOT_AFTER_BYTES = 32L << 20;

    private static final long SEGMENT_BYTES_LIMIT = 1L << 30;

    /** Checks the limits, and reports everything that is wrong at once. */
    public LocalLogConfig {
        List<String> wrong = new ArrayList<>();
        if (segmentBytesMax > SEGMENT_BYTES_LIMIT) {
            wrong.add("segmentBytesMax must be at most " + SEGMENT_BYTES_LIMIT + ", but is " + segmentBytesMax);
        }
        if (recordBytesMax < 1) {
            wrong.add("recordBytesMax must be at least 1, but is " + recordBytesMax);
        }
        long smallest = SegmentHeader.BYTES + RecordFormat.bytesFor(recordBytesMax);
        if (segmentBytesMax < smallest) {
            wrong.add("segmentBytesMax must be at least " + smallest + " to hold one entry of recordBytesMax, but is "
                    + segmentBytesMax);
        }
        if (queueMax < 1 || queueMax > Inbox.LIMIT_MAX) {
            wrong.add("queueMax must be between 1 and " + Inbox.LIMIT_MAX + ", but is " + queueMax);
        }
        if (snapshotAfterBytes < 1) {
            wrong.add("snapshotAfterBytes must be at least 1, but is " + snapshotAfterBytes);
        }
        if (!wrong.isEmpty()) {
            throw new IllegalArgumentException("log in " + folder + ": " + String.join("; ", wrong));
        }
    }

    /** The defaults for this folder. */
    public static LocalLogConfig of(Path folder) {
        return new LocalLogConfig(
                folder,
                DEFAULT_SEGMENT_BYTES_MAX,
                DEFAULT_RECORD_BYTES_MAX,
                DEFAULT_QUEUE_MAX,
                DEFAULT_SNAPSHOT_AFTER_BYTES);
    }
}
