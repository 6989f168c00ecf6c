package io.nemcon.core.id;

/**
 * The id of a session, one process's lease with the group. It is made from the place in the log of the command that
 * opened the session: the entry's index times 4,096, plus the command's place in the entry. So it is never used again,
 * and needs no counter.
 */
public record SessionId(long index) implements Comparable<SessionId> {

    public SessionId {
        if (index <= 0) {
            throw new IllegalArgumentException("a session id must be greater than zero, but is " + index);
        }
    }

    @Override
    public int compareTo(SessionId other) {
        return Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return "s" + index;
    }
}
