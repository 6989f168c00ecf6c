package io.nemcon.xa.ledgers;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.spi.Trials;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/**
 * Finds rows of other ledgers in a table whose keys begin with a transaction id, and so with the id of its ledger.
 * Reads only the highest keys of each ledger, which belong to its newest session.
 *
 * @param key the name of the key column
 * @param binary whether the keys are bytes, and not hexadecimal digits
 * @param writtenMs an SQL expression for the time at which a row was written, in milliseconds since 1970
 */
public record LedgerRows(String table, String key, boolean binary, String writtenMs) {

    /** Age after which a row no longer counts. Nobody deletes the rows of a lost ledger. */
    private static final long AGE_MAX_MS = TimeUnit.DAYS.toMillis(7);

    private static final int LEDGERS_MAX = 100;

    /** In the decision table, the two rows of a session come before its newest commit. */
    private static final int ROWS_PER_LEDGER = 3;

    private static final int TIMEOUT_SECONDS = 1;
    private static final int LEDGER_ID_DIGITS = 2 * Long.BYTES;
    private static final int GTRID_DIGITS = 2 * Gtrid.LENGTH_BYTES;
    private static final HexFormat HEX = HexFormat.of();

    /** Describes a recent row of another ledger; empty if there is none. The table has to exist. */
    public String signOfOther(Connection connection, GroupId own) throws SQLException {
        long sinceMs = System.currentTimeMillis() - AGE_MAX_MS;
        try (PreparedStatement select = connection.prepareStatement("SELECT " + key + ", " + writtenMs + " FROM "
                + table + " WHERE " + key + " < ? ORDER BY " + key + " DESC")) {
            select.setMaxRows(ROWS_PER_LEDGER);
            select.setQueryTimeout(TIMEOUT_SECONDS);
            String below = "f".repeat(GTRID_DIGITS);
            for (int ledgers = 0; ledgers < LEDGERS_MAX && !below.isEmpty(); ledgers++) {
                select.setObject(1, binary ? HEX.parseHex(below) : below);
                below = "";
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next()) {
                        String found = binary ? HEX.formatHex(rows.getBytes(1)) : rows.getString(1);
                        String ledger = found.substring(0, Math.min(found.length(), LEDGER_ID_DIGITS));
                        if (isOfOther(found, own) && rows.getLong(2) >= sinceMs) {
                            return "ledger " + ledger + " has rows in " + table;
                        }
                        below = below.isEmpty() ? ledger : below;
                    }
                }
            }
        }
        return "";
    }

    private static boolean isOfOther(String found, GroupId own) {
        Gtrid gtrid = Gtrid.parse(found.substring(0, Math.min(found.length(), GTRID_DIGITS)));
        return gtrid != null && !gtrid.group().equals(own) && !gtrid.group().equals(Trials.GROUP);
    }
}
