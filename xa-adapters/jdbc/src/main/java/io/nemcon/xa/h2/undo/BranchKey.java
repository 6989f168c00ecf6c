package io.nemcon.xa.h2.undo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** The id of a branch inside H2: its gtrid followed by its bqual. */
final class BranchKey {

    static final int GTRID_BYTES = 28;
    static final int BYTES = 40;

    private final byte[] bytes;

    BranchKey(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a branch id must have " + BYTES + " bytes, but has " + bytes.length);
        }
        this.bytes = bytes;
    }

    static BranchKey of(byte[] gtrid, byte[] bqual) {
        byte[] both = Arrays.copyOf(gtrid, gtrid.length + bqual.length);
        System.arraycopy(bqual, 0, both, gtrid.length, bqual.length);
        return new BranchKey(both);
    }

    /** Splits ids that are written one behind the other. */
    static List<BranchKey> all(byte[] ids) {
        List<BranchKey> keys = new ArrayList<>(ids.length / BYTES);
        for (int at = 0; at < ids.length; at += BYTES) {
            keys.add(new BranchKey(Arrays.copyOfRange(ids, at, at + BYTES)));
        }
        return keys;
    }

    byte[] gtrid() {
        return Arrays.copyOf(bytes, GTRID_BYTES);
    }

    byte[] bqual() {
        return Arrays.copyOfRange(bytes, GTRID_BYTES, BYTES);
    }

    String gtridText() {
        return HexFormat.of().formatHex(bytes, 0, GTRID_BYTES);
    }

    /** Formats the id as users see it everywhere. */
    @Override
    public String toString() {
        return gtridText() + "-" + HexFormat.of().formatHex(bytes, GTRID_BYTES, BYTES);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BranchKey key && Arrays.equals(bytes, key.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
