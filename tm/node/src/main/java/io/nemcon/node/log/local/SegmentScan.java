package io.nemcon.node.log.local;

import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads one segment file record by record, and searches what follows the last good record byte by byte. */
final class SegmentScan {

    private final SegmentHeader header;
    private final ByteBuffer bytes;
    private int last = -1;
    private int end = SegmentHeader.BYTES;

    private SegmentScan(SegmentHeader header, ByteBuffer bytes) {
        this.header = header;
        this.bytes = bytes;
    }

    /** Reads the whole file, which is at most a segment's size. */
    static SegmentScan of(LogFiles files, long logId, long firstIndex) throws IOException, LogException {
        ByteBuffer bytes = read(files, firstIndex);
        return new SegmentScan(SegmentHeader.decode(bytes, logId, firstIndex), bytes);
    }

    /** Reads a file whose header may be damaged: all that is in it is known from elsewhere. */
    static SegmentScan withoutHeader(LogFiles files, long logId, long firstIndex) throws IOException, LogException {
        ByteBuffer bytes = read(files, firstIndex);
        return new SegmentScan(new SegmentHeader(logId, firstIndex, bytes.limit()), bytes);
    }

    private static ByteBuffer read(LogFiles files, long firstIndex) throws IOException, LogException {
        try (LogFile file = files.open(FileNames.segment(firstIndex))) {
            long size = file.size();
            if (size > Integer.MAX_VALUE) {
                throw Damage.at(FileNames.segment(firstIndex), Integer.MAX_VALUE, "is larger than any segment");
            }
            ByteBuffer bytes = ByteBuffer.allocate((int) size);
            file.read(bytes, 0);
            bytes.flip();
            return bytes;
        }
    }

    String name() {
        return FileNames.segment(header.firstIndex());
    }

    /** Offset behind the last record that was read. */
    int end() {
        return end;
    }

    boolean hasNext() {
        return isRecord(end);
    }

    /** Reads the record at {@link #end}, and moves that behind it. */
    ScannedRecord next() {
        int length = bytes.getInt(end);
        ScannedRecord record = ScannedRecord.decode(bytes.slice(end, length));
        last = end;
        end += length;
        return record;
    }

    /** Offset of the first whole record beyond {@link #end}, or -1. */
    int laterRecord() {
        int dirtyEnd = dirtyEnd();
        for (int at = end + 1; at < dirtyEnd; at++) {
            if (isRecord(at)) {
                return at;
            }
        }
        return -1;
    }

    /** The segment's tail, which has to be settled before anything is appended. */
    SegmentTail tail() {
        int length = last < 0 ? 0 : end - last;
        ByteBuffer record = ByteBuffer.allocate(length); // a copy, because a slice would keep the whole segment
        record.put(bytes.slice(end - length, length)).flip();
        return new SegmentTail(header, record, end, dirtyEnd());
    }

    private boolean isRecord(int offset) {
        return RecordFormat.isRecord(bytes, header.logId(), header.firstIndex(), offset);
    }

    private int dirtyEnd() {
        int dirty = bytes.limit();
        while (dirty - Long.BYTES >= end && bytes.getLong(dirty - Long.BYTES) == 0) {
            dirty -= Long.BYTES;
        }
        while (dirty > end && bytes.get(dirty - 1) == 0) {
            dirty--;
        }
        return dirty;
    }
}
