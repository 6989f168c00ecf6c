package io.nemcon.core.id;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * The id of one branch: the gtrid, and as bqual the hash of the resource's name and the branch's number in the
 * transaction. The bqual differs for each branch of one transaction, as MySQL demands.
 *
 * <p>Where a database may decide the transaction, the ids of the other branches say so, by their number and by a format
 * id of their own. Agents of an older release take such a branch for a foreign one, and leave it alone.
 *
 * <p>The upper half of each session's numbers belongs to message brokers, so that whoever sees a branch or a decision
 * knows which branches commit last.
 */
public record BranchId(Gtrid gtrid, long resourceHash, int number) {

    public static final int BQUAL_LENGTH_BYTES = 12;

    /** Format id of branches whose transaction may be decided in another database: "NEMD". */
    private static final int ELSEWHERE_FORMAT_ID = 0x4E454D44;

    /** Flag in the numbers of such branches. */
    private static final int ELSEWHERE = 1 << 30;

    /** Branch numbers that one session has in one transaction. The session that began it has the lowest. */
    public static final int NUMBERS_PER_SESSION = 1 << 20;

    /** Flag in the numbers of brokers' branches, and the count of numbers below it. */
    public static final int BROKER = NUMBERS_PER_SESSION / 2;

    public static BranchId of(Gtrid gtrid, ResourceName resource, int number) {
        return new BranchId(gtrid, resource.hash(), number);
    }

    /** Returns the branch with these parts of an xid; null if they are none of ours. */
    public static @Nullable BranchId fromBytes(int formatId, byte[] gtridBytes, byte[] bqual) {
        if (bqual.length != BQUAL_LENGTH_BYTES) {
            return null;
        }
        Gtrid gtrid = Gtrid.fromBytes(gtridBytes);
        if (gtrid == null) {
            return null;
        }
        ByteReader in = new ByteReader(bqual);
        BranchId branch = new BranchId(gtrid, in.readLong(), in.readInt());
        return formatId == Gtrid.FORMAT_ID || formatId == branch.formatId() ? branch : null;
    }

    /** Returns the id for a transaction that one of its databases may decide. */
    public BranchId decidedElsewhere() {
        return new BranchId(gtrid, resourceHash, number | ELSEWHERE);
    }

    /**
     * Whether a database may have committed the transaction by its own decision, so that an abort by the group alone is
     * not final.
     */
    public boolean mayBeDecidedElsewhere() {
        return (number & ELSEWHERE) != 0;
    }

    /** Whether the branch belongs to a session that has joined the transaction. */
    public boolean isJoined() {
        return (number & ~ELSEWHERE) >= NUMBERS_PER_SESSION;
    }

    /** Returns the id for a branch in a message broker. */
    public BranchId inBroker() {
        return new BranchId(gtrid, resourceHash, number | BROKER);
    }

    /** Whether the branch with this number is a broker's, which commits after those of the databases. */
    public static boolean isOfBroker(int number) {
        return (number & BROKER) != 0;
    }

    /** Returns the format id of the branch's xid. */
    public int formatId() {
        return mayBeDecidedElsewhere() ? ELSEWHERE_FORMAT_ID : Gtrid.FORMAT_ID;
    }

    public byte[] bqual() {
        return new ByteWriter(BQUAL_LENGTH_BYTES)
                .writeLong(resourceHash)
                .writeInt(number)
                .toByteArray();
    }

    /** Parses {@link #toString()}; null if the text is not a branch id of ours. */
    public static @Nullable BranchId parse(String text) {
        int split = text.indexOf('-');
        if (split != Gtrid.LENGTH_BYTES * 2 || text.length() != split + 1 + BQUAL_LENGTH_BYTES * 2) {
            return null;
        }
        Gtrid gtrid = Gtrid.parse(text.substring(0, split));
        if (gtrid == null) {
            return null;
        }
        try {
            return new BranchId(gtrid, Hex.parseLong(text, split + 1), Hex.parseInt(text, split + 17));
        } catch (IllegalArgumentException notOurs) {
            return null;
        }
    }

    /** Returns the gtrid, a hyphen, and the 24 hexadecimal digits of the bqual. */
    @Override
    public String toString() {
        return gtrid + "-" + Hex.of(resourceHash) + Hex.of(number);
    }
}
