package io.nemcon.xa.mysql;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.nemcon.core.id.BranchId;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.transaction.xa.Xid;

/**
 * Gives Nemcon's XIDs a form that survives MySQL's crash recovery.
 *
 * <p>The recovery keeps XIDs in a sorted map, and silently rolls back a prepared branch that it does not find there.
 * That map's order is inconsistent between XIDs of different format ids, unless the one with the higher format id is
 * also the longer one, and it may compare only up to the first zero byte. Nemcon has two format ids, and zero bytes. So
 * on MySQL all its XIDs are text, and have the highest format id and the greatest length: they sort after those of other
 * transaction managers by either rule. This is a stored format.
 */
final class MySqlXids {

    private static final int FORMAT_ID = Integer.MAX_VALUE;
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern GTRID = Pattern.compile("nemcon-((?:[0-9a-f]{2})+)-*");
    private static final Pattern BQUAL = Pattern.compile("((?:[0-9a-f]{2})+)-([0-9a-f]{8})-*");

    private record PlainXid(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier) implements Xid {}

    private MySqlXids() {}

    /** Returns the XID to send to the server. One that is not Nemcon's stays as it is. */
    static Xid encode(Xid xid) {
        if (BranchId.fromBytes(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier()) == null) {
            return xid;
        }
        return new PlainXid(
                FORMAT_ID,
                padded("nemcon-" + HEX.formatHex(xid.getGlobalTransactionId()), Xid.MAXGTRIDSIZE),
                padded(
                        HEX.formatHex(xid.getBranchQualifier()) + "-" + HEX.toHexDigits(xid.getFormatId()),
                        Xid.MAXBQUALSIZE));
    }

    /** Reverses {@link #encode} for an XID that the server lists. */
    static Xid decode(Xid xid) {
        Matcher gtrid = GTRID.matcher(new String(xid.getGlobalTransactionId(), US_ASCII));
        Matcher bqual = BQUAL.matcher(new String(xid.getBranchQualifier(), US_ASCII));
        return xid.getFormatId() == FORMAT_ID && gtrid.matches() && bqual.matches()
                ? new PlainXid(
                        HexFormat.fromHexDigits(bqual.group(2)),
                        HEX.parseHex(gtrid.group(1)),
                        HEX.parseHex(bqual.group(1)))
                : xid;
    }

    private static byte[] padded(String text, int length) {
        return (text + "-".repeat(length - text.length())).getBytes(US_ASCII);
    }
}
