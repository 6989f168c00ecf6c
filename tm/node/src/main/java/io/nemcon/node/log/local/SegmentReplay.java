package io.nemcon.node.log.local;

import io.nemcon.node.log.DamagedLogException;
import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.util.List;

/**
 * Reads the records of segments in order. Writes nothing.
 *
 * <p>Each record was written after the one before was forced. So the first bad record is the torn last one if no whole
 * record follows it. It is damage if one follows, or if the log then ends before an index that some file names as
 * durable. Segments follow each other without a gap.
 */
final class SegmentReplay {

    private final LogFiles files;
    private final FormatFile format;
    private final Taker taker;
    private final boolean headersNeeded;
    private long nextIndex;
    private long newestTerm;
    private long bytes;

    /** Takes the records. */
    interface Taker {

        /** @param segment first index of the segment that has the record at this offset */
        void take(ScannedRecord record, long segment, int offset, int end);

        /** Called when entries are missing between two segments. */
        default void onGap(DamagedLogException damage) throws LogException {
            throw damage;
        }
    }

    /** @param headersNeeded whether a damaged header of a segment is damage */
    SegmentReplay(LogFiles files, FormatFile format, Taker taker, boolean headersNeeded) {
        this.headersNeeded = headersNeeded;
        this.files = files;
        this.format = format;
        this.taker = taker;
    }

    /** Index of the last entry that was read. */
    long lastIndex() {
        return nextIndex - 1;
    }

    /** Size of what was read. */
    long bytes() {
        return bytes;
    }

    /** Reads these segments, at least one. Returns the last one. */
    SegmentScan all(List<Long> segments) throws IOException, LogException {
        SegmentScan scan = one(segments.get(0));
        for (long first : segments.subList(1, segments.size())) {
            if (first != nextIndex) {
                DamagedLogException damage = Damage.at(
                        scan.name(),
                        scan.end(),
                        "should hold entry " + nextIndex + ", but the next segment begins at entry " + first);
                if (first < nextIndex) {
                    throw damage;
                }
                taker.onGap(damage);
            }
            scan = one(first);
        }
        return scan;
    }

    private SegmentScan one(long first) throws IOException, LogException {
        SegmentScan scan = headersNeeded
                ? SegmentScan.of(files, format.logId(), first)
                : SegmentScan.withoutHeader(files, format.logId(), first);
        nextIndex = first;
        while (scan.hasNext()) {
            int offset = scan.end();
            ScannedRecord record = scan.next();
            if (record.firstIndex() != nextIndex || record.term() < newestTerm || record.term() > format.term()) {
                throw Damage.at(
                        scan.name(),
                        offset,
                        "holds entry " + record.firstIndex() + " of term " + record.term() + ", but should hold"
                                + " entry " + nextIndex + " of a term between " + newestTerm + " and " + format.term());
            }
            newestTerm = record.term();
            taker.take(record, first, offset, scan.end());
            nextIndex = record.lastIndex() + 1;
        }
        bytes += scan.end();
        return scan;
    }

    /**
     * Checks that the last segment ends with the last record that was ever forced.
     *
     * @param durable an index that was on the disk, as other files than FORMAT say
     */
    void requireNothingLost(SegmentScan last, long durable) throws LogException {
        int later = last.laterRecord();
        if (later >= 0) {
            throw Damage.at(
                    last.name(),
                    last.end(),
                    "has no valid record, although an intact one follows at" + " offset " + later);
        }
        long end = Math.max(format.end(), durable);
        if (nextIndex <= end) {
            throw Damage.at(
                    last.name(),
                    last.end(),
                    "has no valid record, although the entries " + nextIndex + " to " + end
                            + " had been written to disk");
        }
    }
}
