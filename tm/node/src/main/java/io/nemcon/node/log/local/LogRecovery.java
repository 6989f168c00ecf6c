package io.nemcon.node.log.local;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log back to its listener: the newest snapshot, then every entry after it. Writes nothing. What damage is, and
 * what a torn end, is told by {@link SegmentReplay}.
 */
final class LogRecovery {

    private final LogFiles files;
    private final FormatFile format;
    private final LogListener listener;
    private long snapshotIndex;

    LogRecovery(LogFiles files, FormatFile format, LogListener listener) {
        this.files = files;
        this.format = format;
        this.listener = listener;
    }

    Recovered recover() throws IOException, LogException {
        List<String> names = files.list();
        Snapshot snapshot = new SnapshotStore(files, format.logId()).newest(names);
        if (snapshot.index() > 0) {
            listener.restoreSnapshot(snapshot.index(), snapshot.term(), ByteChunks.of(snapshot.state()));
        }
        snapshotIndex = snapshot.index();
        List<Long> segments = FileNames.segments(names);
        if (segments.isEmpty()) {
            return requireNew(names);
        }
        SegmentReplay replay = new SegmentReplay(files, format, this::apply, true);
        SegmentScan last = replay.all(afterSnapshot(segments));
        replay.requireNothingLost(last, newestIn(names));
        return new Recovered(replay.lastIndex(), snapshotIndex, replay.bytes(), last.tail());
    }

    /**
     * Accepts a log without segments only if it is new. The first segment file is made before the first opening is
     * complete, so later a missing one is a loss.
     */
    private Recovered requireNew(Collection<String> names) throws LogException {
        if (format.term() > 0 || !FileNames.snapshots(names).isEmpty()) {
            throw Damage.of("no segment file is left in " + files.folder());
        }
        return Recovered.NOTHING;
    }

    /** The segments with entries after the snapshot. Only segments that a purge left over come before them. */
    private List<Long> afterSnapshot(List<Long> segments) throws LogException {
        int from = 0;
        while (from + 1 < segments.size() && segments.get(from + 1) <= snapshotIndex + 1) {
            from++;
        }
        long first = segments.get(from);
        if (first > snapshotIndex + 1) {
            throw Damage.of("the entries " + (snapshotIndex + 1) + " to " + (first - 1) + " are missing: they"
                    + " are in no intact snapshot and no segment of " + files.folder());
        }
        return segments.subList(from, segments.size());
    }

    private void apply(ScannedRecord record, long segment, int offset, int end) {
        long index = record.firstIndex();
        for (byte[] entry : record.entries()) {
            if (index > snapshotIndex) {
                listener.onCommitted(index, record.term(), entry);
            }
            index++;
        }
    }

    /** Index of the newest snapshot, a damaged one too: it was taken of entries that were on the disk. */
    private long newestIn(Collection<String> names) {
        long newest = snapshotIndex;
        for (long snapshot : FileNames.snapshots(names)) {
            newest = Math.max(newest, snapshot);
        }
        return newest;
    }

    /**
     * Result of a recovery.
     *
     * @param lastIndex index of the newest entry, replayed or in the snapshot
     * @param snapshotIndex no entry up to this one is needed any more
     * @param bytes size of the segments that were read
     * @param tail null if there is no segment yet
     */
    record Recovered(
            long lastIndex,
            long snapshotIndex,
            long bytes,
            @Nullable SegmentTail tail) {

        /** Result for a new log. */
        static final Recovered NOTHING = new Recovered(0, 0, 0, null);
    }
}
