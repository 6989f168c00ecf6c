package io.nemcon.core.id;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import org.jspecify.annotations.Nullable;

/**
 * The id of a global transaction (XA 3.3), never used twice. Its text, {@link #toString}, is in messages, logs and
 * incidents, and is what {@code nemcon tx show} takes.
 *
 * @param group the group that decides the transaction
 * @param incarnation how often the group was restored from a copy
 * @param session the session of the client that began the transaction
 * @param sequence counts the transactions of that session, from 1
 */
public record Gtrid(GroupId group, int incarnation, SessionId session, long sequence) implements Comparable<Gtrid> {

    /** Format id of every xid of ours: "NEMC". */
    public static final int FORMAT_ID = 0x4E454D43;

    /** Length of {@link #toBytes}. */
    public static final int LENGTH_BYTES = 28;

    public Gtrid {
        if (sequence <= 0) {
            throw new IllegalArgumentException(
                    "the sequence number of a transaction id must be at least 1, but is " + sequence);
        }
    }

    /** Returns the id as databases keep it. */
    public byte[] toBytes() {
        ByteWriter out = new ByteWriter(LENGTH_BYTES);
        writeTo(out);
        return out.toByteArray();
    }

    /** Writes {@link #toBytes}. */
    public void writeTo(ByteWriter out) {
        out.writeLong(group.bits())
                .writeInt(incarnation)
                .writeLong(session.index())
                .writeLong(sequence);
    }

    /**
     * Reads what {@link #writeTo} wrote.
     *
     * @throws MalformedBytesException if the next bytes are no gtrid
     */
    public static Gtrid readFrom(ByteReader in) {
        try {
            return new Gtrid(new GroupId(in.readLong()), in.readInt(), new SessionId(in.readLong()), in.readLong());
        } catch (IllegalArgumentException badValue) {
            throw new MalformedBytesException("a transaction id has an invalid value: " + badValue.getMessage());
        }
    }

    /** Returns the gtrid in these bytes; null if their length or shape is another, and so the id is not ours. */
    public static @Nullable Gtrid fromBytes(byte[] bytes) {
        if (bytes.length != LENGTH_BYTES) {
            return null;
        }
        try {
            return readFrom(new ByteReader(bytes));
        } catch (MalformedBytesException notOurs) {
            return null;
        }
    }

    /** Parses {@link #toString()}; null if the text is not a gtrid. */
    public static @Nullable Gtrid parse(String text) {
        if (text.length() != LENGTH_BYTES * 2) {
            return null;
        }
        try {
            return new Gtrid(
                    new GroupId(Hex.parseLong(text, 0)),
                    Hex.parseInt(text, 16),
                    new SessionId(Hex.parseLong(text, 24)),
                    Hex.parseLong(text, 40));
        } catch (IllegalArgumentException notOurs) {
            return null;
        }
    }

    @Override
    public int compareTo(Gtrid other) {
        int bySession = session.compareTo(other.session);
        if (bySession != 0) {
            return bySession;
        }
        int bySequence = Long.compare(sequence, other.sequence);
        if (bySequence != 0) {
            return bySequence;
        }
        int byIncarnation = Integer.compare(incarnation, other.incarnation);
        return byIncarnation != 0 ? byIncarnation : Long.compare(group.bits(), other.group.bits());
    }

    /** Returns 56 hexadecimal digits, in the order of the record's components. */
    @Override
    public String toString() {
        return group + Hex.of(incarnation) + Hex.of(session.index()) + Hex.of(sequence);
    }
}
