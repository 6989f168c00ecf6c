package io.nemcon.xa.innodb.undo;

import io.nemcon.agent.Position;
import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.innodb.undo.install.Identity;
import io.nemcon.xa.redo.ReachedNumber;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the undo log of a MariaDB database, and reads the number that it has reached. Unknown on MySQL, where the
 * log was installed by an earlier release, and on a server that is read-only: that may be a replica, which lags behind.
 */
record MariaDbWhereabouts(Connection connection, ReachedNumber reached) implements Position<SQLException> {

    private static final Pattern WORDS = Pattern.compile(
            "MariaDB database '(.*)'(?:, undo log [0-9a-f]+)? of (.*?)(?:, number [0-9]+)?", Pattern.DOTALL);

    /** Finds the log only if this user may read it. Returns whether the server knows clusters; not all builds do. */
    private static final String IS_THERE =
            "SELECT EXISTS (SELECT 1 FROM information_schema.SESSION_VARIABLES WHERE VARIABLE_NAME = 'WSREP_SYNC_WAIT')"
                    + " FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND"
                    + " TABLE_NAME = 'nemcon_redo' AND COLUMN_NAME = 'log_id'";

    /** In a Galera cluster this node first catches up with the others. */
    private static final String UP_TO_DATE = "SET STATEMENT wsrep_sync_wait = 1 FOR ";

    /** Part of each question, since a proxy may send the next one to another server. */
    private static final String WRITABLE = " FROM nemcon_redo WHERE CAST(@@read_only AS CHAR) IN ('0', 'OFF')"
            + " AND CAST(@@innodb_read_only AS CHAR) IN ('0', 'OFF')";

    /** Returns the highest number of a committed vote; null if that is unknown. */
    static @Nullable Long reached(Connection connection) throws SQLException {
        String number = tell(
                connection,
                "GREATEST(first_number, floor, " + highest(0) + ", " + highest(1) + ", " + highest(2) + ")");
        return number == null ? null : Long.valueOf(number);
    }

    private static String highest(int shipped) {
        return "IFNULL((SELECT MAX(place) FROM nemcon_branches WHERE shipped = " + shipped + "), 0)";
    }

    /** Returns the value of an expression over the log's row; null if there is none, or the server may lag behind. */
    private static @Nullable String tell(Connection connection, String what) throws SQLException {
        String knowsClusters = ServerKind.isMySql(connection) ? null : Queries.text(connection, IS_THERE);
        return knowsClusters == null
                ? null
                : Queries.text(connection, (knowsClusters.equals("1") ? UP_TO_DATE : "") + "SELECT " + what + WRITABLE);
    }

    @Override
    public long take() throws SQLException {
        return reached.nextPosition(reached(connection));
    }

    @Override
    public String database() throws SQLException {
        String message = tell(connection, "CONCAT('MariaDB database ''', DATABASE(), ''', undo log ', log_id)");
        return message == null ? "" : message;
    }

    /**
     * Whether the undo log was removed, and installed anew in the same database of the same server. Before it was
     * installed, the database may have been in two-phase mode.
     */
    @Override
    public boolean succeeds(String before) throws SQLException {
        Matcher known = WORDS.matcher(before);
        return known.matches()
                && known.group(1).equals(Queries.text(connection, "SELECT DATABASE()"))
                && known.group(2).equals(Queries.text(connection, "SELECT " + Identity.SERVER));
    }
}
