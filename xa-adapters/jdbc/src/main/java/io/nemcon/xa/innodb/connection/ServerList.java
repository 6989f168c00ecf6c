package io.nemcon.xa.innodb.connection;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a MySQL or MariaDB URL that lists a primary and its replicas. The drivers would move such a connection to
 * another server by themselves, even in the middle of a branch, so Nemcon connects to one server at a time.
 */
public final class ServerList {

    private static final Pattern LIST =
            Pattern.compile("(jdbc:(?:mysql|mariadb):)(?:sequential:)?//([^/?@]*)([/?].*)?", Pattern.DOTALL);

    /** A comma that is not inside parentheses or brackets. */
    private static final Pattern SEPARATOR = Pattern.compile(",(?![^(\\[]*[)\\]])");

    /** MySQL's and MariaDB's error code for a system variable that the server does not have. */
    private static final int UNKNOWN_VARIABLE = 1193;

    private ServerList() {}

    /** Returns a URL for each server of the list. Any other URL is returned as the only element. */
    public static List<String> split(String url) {
        Matcher list = LIST.matcher(url);
        if (!list.matches() || !SEPARATOR.matcher(list.group(2)).find()) {
            return List.of(url);
        }
        String rest = Objects.requireNonNullElse(list.group(3), "");
        return SEPARATOR
                .splitAsStream(list.group(2))
                .map(server -> list.group(1) + "//" + server.strip() + rest)
                .toList();
    }

    /**
     * Asks a MySQL or MariaDB server whether it refuses writes. A replica has {@code read_only} set, whereas a reader
     * on shared storage, as in Aurora, has only {@code innodb_read_only}. A compatible server without InnoDB may lack
     * that variable.
     */
    public static boolean isReadOnly(Connection connection) throws SQLException {
        try {
            return isAnyOn(connection, "SELECT CAST(@@read_only AS CHAR), CAST(@@innodb_read_only AS CHAR)");
        } catch (SQLException e) {
            if (e.getErrorCode() != UNKNOWN_VARIABLE) {
                throw e;
            }
            return isAnyOn(connection, "SELECT CAST(@@read_only AS CHAR)");
        }
    }

    private static boolean isAnyOn(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            boolean on = !row.next();
            for (int column = 1; !on && column <= row.getMetaData().getColumnCount(); column++) {
                on = !Set.of("0", "OFF").contains(row.getString(column));
            }
            return on;
        }
    }
}
