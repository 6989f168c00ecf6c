package io.nemcon.xa.h2;

import io.nemcon.core.id.GroupId;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records in a file-based H2 database which embedded ledger used it last. The record is an SQL constant, for the reason
 * given in {@link H2Identity}.
 */
final class H2LastLedger {

    private static final Logger LOG = LoggerFactory.getLogger(H2LastLedger.class);

    private static final String CONSTANT_NAME = "NEMCON_LEDGER";

    private volatile String obstacle = "";

    /**
     * Records this ledger's id, and describes the different ledger that was recorded before. Returns an empty string if
     * there was none.
     */
    String recordAndDescribePrevious(Connection connection, GroupId ownLedger) throws SQLException {
        if (H2Identity.queryString(connection, "SELECT DATABASE_PATH()") == null) {
            return "";
        }
        if (H2Database.isTooOld(connection)) {
            obstacle = "Nemcon leaves a sign only in version 2 of H2";
            return "";
        }
        obstacle = "";
        String last = readLast(connection);
        if (ownLedger.toString().equals(last)) {
            return "";
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute("DROP CONSTANT IF EXISTS PUBLIC." + CONSTANT_NAME);
            statement.execute("CREATE CONSTANT IF NOT EXISTS PUBLIC." + CONSTANT_NAME + " VALUE '" + ownLedger + "'");
        } catch (SQLException notAllowed) {
            LOG.debug("the constant {} could not be written", CONSTANT_NAME, notAllowed);
            obstacle = "this user may not create the constant PUBLIC." + CONSTANT_NAME;
        }
        return describe(last);
    }

    /** Says why {@link #recordAndDescribePrevious} has recorded nothing; empty if it has, or need not. */
    String obstacle() {
        return obstacle;
    }

    /** Like {@link #recordAndDescribePrevious}, but records nothing. */
    static String describeOther(Connection connection, GroupId ownLedger) throws SQLException {
        String last = H2Database.isTooOld(connection) ? null : readLast(connection);
        return ownLedger.toString().equals(last) ? "" : describe(last);
    }

    private static @Nullable String readLast(Connection connection) throws SQLException {
        return H2Identity.queryString(
                connection,
                "SELECT REPLACE(VALUE_DEFINITION, '''') FROM INFORMATION_SCHEMA.CONSTANTS WHERE"
                        + " UPPER(CONSTANT_NAME) = '" + CONSTANT_NAME + "'");
    }

    private static String describe(@Nullable String last) {
        return last == null ? "" : "the constant " + CONSTANT_NAME + " names ledger " + last;
    }
}
