package io.nemcon.node.log.local;

import io.nemcon.node.log.DamagedLogException;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.LogRecovery.Recovered;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries of an {@link EntryLog} again. Writes nothing.
 *
 * <p>Segments are deleted when nothing in them is needed any more. A power cut can undo some of these deletions, so a
 * gap between segments is damage only if an entry of the log was in it.
 */
final class EntryRecovery implements SegmentReplay.Taker {

    private final LogFiles files;
    private final FormatFile format;
    private final EntryLog.Contents contents;
    private final boolean salvaging;
    private final EntryIndex index = new EntryIndex();
    private @Nullable DamagedLogException gap;

    /** @param salvaging whether to take what is before the first damage, and not to care for more */
    EntryRecovery(LogFiles files, FormatFile format, EntryLog.Contents contents, boolean salvaging) {
        this.files = files;
        this.format = format;
        this.contents = contents;
        this.salvaging = salvaging;
    }

    /** Returns the index of what was found, also if {@link #recover} failed: then it ends before the damage. */
    EntryIndex index() {
        return index;
    }

    Recovered recover() throws IOException, LogException {
        List<Long> segments = FileNames.segments(files.list());
        if (segments.isEmpty()) {
            if (format.term() > 0) {
                throw Damage.of("no segment file is left in " + files.folder());
            }
            return Recovered.NOTHING;
        }
        SegmentReplay replay = new SegmentReplay(files, format, this, !salvaging);
        SegmentScan last = replay.all(segments);
        replay.requireNothingLost(last, 0);
        if (index.missing() > 0) {
            throw gap != null
                    ? gap
                    : Damage.of("entry " + index.missing() + " is in no segment of " + files.folder()
                            + "; the first segment is " + FileNames.segment(segments.get(0)));
        }
        return new Recovered(replay.lastIndex(), index.oldestSegment() - 1, replay.bytes(), last.tail());
    }

    @Override
    public void take(ScannedRecord record, long segment, int offset, int end) {
        EntryPlace place = EntryPlace.decode(record.entries().get(0));
        List<byte[]> entries = record.entries().subList(1, record.entries().size());
        index.add(place, entries.size(), segment, offset, end);
        contents.take(place.first(), place.at(), entries);
    }

    @Override
    public void onGap(DamagedLogException damage) throws LogException {
        if (salvaging) {
            throw damage;
        }
        gap = damage;
        index.skip();
    }
}
