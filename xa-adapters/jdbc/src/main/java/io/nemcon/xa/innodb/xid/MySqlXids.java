package io.nemcon.xa.innodb.xid;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.recovery.Listed;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads Nemcon's XIDs in a form that survives MySQL's crash recovery.
 *
 * <p>The recovery keeps XIDs in a sorted map, and silently rolls back a prepared branch that it does not find there.
 * That map's order is inconsistent between XIDs of different format ids, unless the one with the higher format id is
 * also the longer one, and it may compare only up to the first zero byte. Nemcon has two format ids, and zero bytes. So
 * on MySQL all its XIDs are text, and have the highest format id and the greatest length: they sort after those of other
 * transaction managers by either rule. This is a stored format.
 */
public final class MySqlXids {

    private static final int FORMAT_ID = Integer.MAX_VALUE;
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern GTRID = Pattern.compile("nemcon-((?:[0-9a-f]{2})+)-*");
    private static final Pattern BQUAL = Pattern.compile("((?:[0-9a-f]{2})+)-([0-9a-f]{8})-*");

    private MySqlXids() {}

    /** Returns the XID for {@code XA START} and the other XA statements. */
    public static String literal(BranchId branch) {
        String gtrid = "nemcon-" + HEX.formatHex(branch.gtrid().toBytes());
        String bqual = HEX.formatHex(branch.bqual()) + "-" + HEX.toHexDigits(branch.formatId());
        return "'" + padded(gtrid, Xid.MAXGTRIDSIZE) + "','" + padded(bqual, Xid.MAXBQUALSIZE) + "'," + FORMAT_ID;
    }

    private static String padded(String text, int length) {
        return text + "-".repeat(length - text.length());
    }

    /**
     * Reads a row of {@code XA RECOVER CONVERT XID}.
     *
     * @param data gtrid and bqual in hexadecimal digits, after {@code 0x}
     */
    static Listed listed(int formatId, int gtridLength, String data) {
        byte[] both = HEX.parseHex(data.startsWith("0x") ? data.substring(2) : data);
        byte[] gtrid = Arrays.copyOfRange(both, 0, gtridLength);
        byte[] bqual = Arrays.copyOfRange(both, gtridLength, both.length);
        BranchId branch = formatId == FORMAT_ID ? decode(gtrid, bqual) : null;
        String text = branch != null
                ? branch.toString()
                : Integer.toHexString(formatId) + ":" + HEX.formatHex(gtrid) + ":" + HEX.formatHex(bqual);
        return new Listed(branch, text, 0);
    }

    private static @Nullable BranchId decode(byte[] gtridText, byte[] bqualText) {
        Matcher gtrid = GTRID.matcher(new String(gtridText, US_ASCII));
        Matcher bqual = BQUAL.matcher(new String(bqualText, US_ASCII));
        return gtrid.matches() && bqual.matches()
                ? BranchId.fromBytes(
                        HexFormat.fromHexDigits(bqual.group(2)),
                        HEX.parseHex(gtrid.group(1)),
                        HEX.parseHex(bqual.group(1)))
                : null;
    }
}
