package io.nemcon.xa.innodb;

import io.nemcon.core.id.GroupId;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.recovery.LedgerLocks;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

/**
 * The named locks of MariaDB and MySQL are exclusive and can't be listed. So a sign consists of two that one session
 * holds: one that is named after its ledger, and the first free one of two that all ledgers know.
 */
final class InnoDbLedgerLocks implements LedgerLocks {

    /** The SQL literals of the locks of one sign. They are valid for a whole server, so they include the database. */
    private record Names(String ledger, String first, String second) {

        static Names of(Connection connection, String name, GroupId own) throws SQLException {
            String prefix = "'nemcon-" + Integer.toHexString(Objects.hashCode(connection.getCatalog())) + "-"
                    + Integer.toHexString(name.hashCode()) + "-";
            return new Names(prefix + own + "'", prefix + "first'", prefix + "second'");
        }
    }

    /** A Galera cluster has no named locks. */
    @Override
    public String obstacle(Connection connection) throws SQLException {
        try {
            Queries.text(connection, "SELECT GET_LOCK('nemcon-trial', 0) + RELEASE_LOCK('nemcon-trial')");
            return "";
        } catch (SQLException e) {
            if (!InnoDbErrors.isRefusal(e)) {
                throw e;
            }
            return "the server refuses GET_LOCK";
        }
    }

    /** A session that takes a lock twice has to release it twice, so each is taken only if it is not held here. */
    @Override
    public void take(Connection connection, String name, GroupId own) throws SQLException {
        Names locks = Names.of(connection, name, own);
        Queries.text(
                connection,
                "SELECT CASE WHEN IF(" + isHeldHere(locks.ledger()) + ", 1, GET_LOCK(" + locks.ledger() + ", 0)) = 0"
                        + " THEN 0 WHEN " + isHeldHere(locks.first()) + " OR " + isHeldHere(locks.second())
                        + " THEN 1 WHEN GET_LOCK(" + locks.first() + ", 0) = 1 THEN 1 ELSE GET_LOCK(" + locks.second()
                        + ", 0) END");
    }

    private static String isHeldHere(String lock) {
        return "IS_USED_LOCK(" + lock + ") = CONNECTION_ID()";
    }

    @Override
    public void release(Connection connection, String name, GroupId own) throws SQLException {
        Names locks = Names.of(connection, name, own);
        Queries.text(
                connection,
                "SELECT RELEASE_LOCK(" + locks.first() + "), RELEASE_LOCK(" + locks.second() + "), RELEASE_LOCK("
                        + locks.ledger() + ")");
    }

    /** Asks twice, because another session of this ledger may release its sign in the middle of a query. */
    @Override
    public boolean isHeldByOther(Connection connection, String name, GroupId own) throws SQLException {
        Names locks = Names.of(connection, name, own);
        String holder = "IFNULL(IS_USED_LOCK(" + locks.ledger() + "), 0)";
        String query = "SELECT IS_USED_LOCK(" + locks.first() + ") <> " + holder + " OR IS_USED_LOCK(" + locks.second()
                + ") <> " + holder;
        boolean atFirst = "1".equals(Queries.text(connection, query));
        return atFirst && "1".equals(Queries.text(connection, query));
    }
}
