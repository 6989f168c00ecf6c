package io.nemcon.xa.mariadb;

import io.nemcon.core.id.GroupId;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;

/**
 * Lets the embedded ledgers that use a MariaDB or MySQL database see each other, by named locks of their agents'
 * sessions. Such locks are exclusive and can't be listed. So an agent holds one that is named after its ledger, and the
 * first free one of two that all ledgers know.
 */
final class InnoDbLedgerLocks {

    private static final String CONNECTED = "another embedded ledger is connected";

    /** Set if the server has no named locks, as in a Galera cluster. */
    private volatile boolean refused;

    /** Takes this ledger's locks, and describes those of another one; empty if there are none. */
    String signOfOther(Connection connection, GroupId own) throws SQLException {
        if (refused) {
            return "";
        }
        String prefix = prefixOf(connection);
        String ledger = prefix + own + "'";
        String first = prefix + "first'";
        String second = prefix + "second'";
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT CASE WHEN IS_FREE_LOCK(" + ledger + ") = 0 THEN 0 WHEN GET_LOCK(" + ledger
                    + ", 0) = 0 THEN 0 WHEN GET_LOCK(" + first + ", 0) = 1 THEN 1 ELSE GET_LOCK(" + second
                    + ", 0) END");
            try (ResultSet row = statement.executeQuery("SELECT IS_USED_LOCK(" + first + ") <> IS_USED_LOCK(" + ledger
                    + ") OR IS_USED_LOCK(" + second + ") <> IS_USED_LOCK(" + ledger + ")")) {
                return row.next() && row.getBoolean(1) ? CONNECTED : "";
            }
        } catch (SQLException e) {
            if (!MariaDbErrors.isRefusal(e)) {
                throw e;
            }
            refused = true;
            return "";
        }
    }

    /** Says why {@link #signOfOther} leaves no sign; empty if it does. */
    String obstacle() {
        return refused ? "the server refuses GET_LOCK" : "";
    }

    /** Like {@link #signOfOther}, but takes no lock. */
    static String findOther(Connection connection, GroupId own) throws SQLException {
        String prefix = prefixOf(connection);
        String holder = "IFNULL(IS_USED_LOCK(" + prefix + own + "'), 0)";
        String other = Queries.text(
                connection,
                "SELECT IS_USED_LOCK(" + prefix + "first') <> " + holder + " OR IS_USED_LOCK(" + prefix + "second') <> "
                        + holder);
        return "1".equals(other) ? CONNECTED : "";
    }

    private static String prefixOf(Connection connection) throws SQLException {
        return "'nemcon-" + Integer.toHexString(Objects.hashCode(connection.getCatalog())) + "-";
    }
}
