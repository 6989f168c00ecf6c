package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How far the outcomes of one living session are forgotten, and how old the others are. {@link OutcomePruning} has the
 * rules.
 */
final class OutcomeRetention {

    /** At this time every transaction below this sequence was decided. */
    record Checkpoint(long below, long timeMs) {}

    /** Outcomes below this sequence are forgotten. */
    private long forgottenBelow;

    /** The oldest first. */
    private final List<Checkpoint> checkpoints = new ArrayList<>(0);

    /** The entry through which resources have to be scanned for the oldest checkpoint; 0 unless that has expired. */
    private long scanIndex;

    /** When these scans were asked for. */
    private long scanAskedMs;

    boolean isEmpty() {
        return forgottenBelow == 0 && checkpoints.isEmpty();
    }

    boolean isForgotten(long sequence) {
        return sequence < forgottenBelow;
    }

    /** Whether the outcome is forgotten as soon as all resources are scanned. */
    boolean isExpired(long sequence) {
        return scanIndex > 0 && sequence < checkpoints.get(0).below();
    }

    long scanIndex() {
        return scanIndex;
    }

    long scanAskedMs() {
        return scanAskedMs;
    }

    int checkpointCount() {
        return checkpoints.size();
    }

    @Nullable
    Checkpoint oldest() {
        return checkpoints.isEmpty() ? null : checkpoints.get(0);
    }

    /** Returns the newest checkpoint; one at time 0 for the forgotten outcomes if there is none. */
    Checkpoint newest() {
        return checkpoints.isEmpty() ? new Checkpoint(forgottenBelow, 0) : checkpoints.get(checkpoints.size() - 1);
    }

    void add(Checkpoint checkpoint) {
        checkpoints.add(checkpoint);
    }

    /** Joins the checkpoints up to this time into one, which is the oldest then. */
    void joinUpTo(long timeMs) {
        while (checkpoints.size() > 1 && checkpoints.get(1).timeMs() <= timeMs) {
            checkpoints.remove(0);
        }
    }

    /** Lets the oldest checkpoint wait for scans that begin at this entry or later. */
    void awaitScans(long index, long nowMs) {
        scanIndex = index;
        scanAskedMs = nowMs;
    }

    /** Forgets what is below the oldest checkpoint, and returns that sequence. */
    long forgetOldest() {
        forgottenBelow = checkpoints.remove(0).below();
        awaitScans(0, 0);
        return forgottenBelow;
    }

    /** Called when the session ends. The outcomes that are left are then forgotten together with it. */
    void stop() {
        checkpoints.clear();
        awaitScans(0, 0);
    }

    /** Adds nothing while it is empty, so that the state has the same hash as before version 11. */
    void hashInto(StateHash hash) {
        if (!isEmpty()) {
            hash.add(forgottenBelow).add(scanIndex).add(scanAskedMs).add(checkpoints.size());
            checkpoints.forEach(checkpoint -> hash.add(checkpoint.below()).add(checkpoint.timeMs()));
        }
    }

    void writeTo(ByteWriter out) {
        out.writeVar(forgottenBelow).writeVar(scanIndex).writeVar(scanAskedMs).writeVar(checkpoints.size());
        checkpoints.forEach(checkpoint -> out.writeVar(checkpoint.below()).writeVar(checkpoint.timeMs()));
    }

    void readFrom(ByteReader in) {
        forgottenBelow = in.readVar();
        awaitScans(in.readVar(), in.readVar());
        for (int left = in.readCount(in.remaining()); left > 0; left--) {
            checkpoints.add(new Checkpoint(in.readVar(), in.readVar()));
        }
    }
}
