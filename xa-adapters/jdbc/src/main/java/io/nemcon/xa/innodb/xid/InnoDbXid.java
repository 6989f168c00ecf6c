package io.nemcon.xa.innodb.xid;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes and reads the xid of a branch in SQL, always in hexadecimal digits, because its bytes may be any. */
public final class InnoDbXid {

    /**
     * An xid in the result of {@code XA RECOVER FORMAT='SQL'}. The server leaves out parts that have their default
     * value.
     */
    private static final Pattern LISTED =
            Pattern.compile("X'((?:[0-9a-fA-F]{2})*)'(?:,X'((?:[0-9a-fA-F]{2})*)'(?:,-?[0-9]+)?)?");

    private InnoDbXid() {}

    /** The xid for {@code XA START} and the other XA statements. */
    public static String literal(BranchId branch) {
        return pair(branch).replace(" ", "") + "," + branch.formatId();
    }

    /** Gtrid and bqual, as two values. */
    public static String pair(BranchId branch) {
        return "X'" + branch.gtrid() + "', X'" + HexFormat.of().formatHex(branch.bqual()) + "'";
    }

    /** Gtrid and bqual in one value, the key of a witness. */
    public static String key(BranchId branch) {
        return "X'" + branch.gtrid() + HexFormat.of().formatHex(branch.bqual()) + "'";
    }

    public static byte[] keyBytes(BranchId branch) {
        return ByteBuffer.allocate(Gtrid.LENGTH_BYTES + BranchId.BQUAL_LENGTH_BYTES)
                .put(branch.gtrid().toBytes())
                .put(branch.bqual())
                .array();
    }

    /** The branch with this key; null if the bytes don't have the form of ours. */
    public static @Nullable BranchId fromKey(byte[] key) {
        if (key.length != Gtrid.LENGTH_BYTES + BranchId.BQUAL_LENGTH_BYTES) {
            return null;
        }
        String hex = HexFormat.of().formatHex(key);
        int split = Gtrid.LENGTH_BYTES * 2;
        return BranchId.parse(hex.substring(0, split) + "-" + hex.substring(split));
    }

    /** The branch in a row of {@code XA RECOVER FORMAT='SQL'}; null if it is not one of ours. */
    static @Nullable BranchId listed(int formatId, int gtridLength, int bqualLength, String data) {
        Matcher parts = LISTED.matcher(data);
        if (!parts.matches()) {
            return null;
        }
        byte[] gtrid = HexFormat.of().parseHex(parts.group(1));
        byte[] bqual = parts.group(2) == null ? new byte[0] : HexFormat.of().parseHex(parts.group(2));
        return gtrid.length == gtridLength && bqual.length == bqualLength
                ? BranchId.fromBytes(formatId, gtrid, bqual)
                : null;
    }
}
