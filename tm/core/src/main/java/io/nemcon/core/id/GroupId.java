package io.nemcon.core.id;

/**
 * The id of a group, which it keeps for ever.
 *
 * @param bits random, drawn when the group was formed; never zero
 */
public record GroupId(long bits) {

    public GroupId {
        if (bits == 0) {
            throw new IllegalArgumentException("a group id must not be zero");
        }
    }

    @Override
    public String toString() {
        return Hex.of(bits);
    }
}
