package io.nemcon.wire.handshake;

/** A range of versions of the protocol. Immutable. */
public record Versions(int min, int max) {

    /** The versions that this code speaks. */
    public static final Versions OURS = new Versions(1, 1);

    /** Whether the ranges have a version in common. */
    public boolean meets(Versions other) {
        return min <= max && other.min <= other.max && min <= other.max && other.min <= max;
    }

    /** The highest version in both ranges. Check {@link #meets} first. */
    public int best(Versions other) {
        return Math.min(max, other.max);
    }

    public boolean contains(int version) {
        return min <= version && version <= max;
    }

    /** The range as text: {@code version 9} or {@code versions 2 to 3}. */
    public String words() {
        return min == max ? "version " + min : "versions " + min + " to " + max;
    }
}
