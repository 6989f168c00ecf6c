package io.nemcon.xa.h2;

import io.nemcon.core.id.GroupId;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the embedded ledger that has used an H2 database on disk last. The record is a constant, for the reason given
 * in {@link H2Place}.
 */
final class H2LastLedger {

    private static final Logger LOG = LoggerFactory.getLogger(H2LastLedger.class);

    private static final String NAME = "NEMCON_LEDGER";

    private H2LastLedger() {}

    /** Records this ledger, and describes the one that was recorded before; empty if there was no other one. */
    static String signOfOther(Connection connection, GroupId own) throws SQLException {
        if (H2Place.text(connection, "SELECT DATABASE_PATH()") == null) {
            return "";
        }
        String last = H2Place.text(
                connection,
                "SELECT REPLACE(VALUE_DEFINITION, '''') FROM INFORMATION_SCHEMA.CONSTANTS WHERE"
                        + " UPPER(CONSTANT_NAME) = '" + NAME + "'");
        if (own.toString().equals(last)) {
            return "";
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute("DROP CONSTANT IF EXISTS PUBLIC." + NAME);
            statement.execute("CREATE CONSTANT IF NOT EXISTS PUBLIC." + NAME + " VALUE '" + own + "'");
        } catch (SQLException notAllowed) {
            LOG.debug("the constant {} could not be written", NAME, notAllowed);
        }
        return last == null ? "" : "the constant " + NAME + " names ledger " + last;
    }
}
