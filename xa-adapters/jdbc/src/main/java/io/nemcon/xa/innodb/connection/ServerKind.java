package io.nemcon.xa.innodb.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells MySQL from MariaDB by the version in the server's greeting. */
public final class ServerKind {

    private static final Pattern VERSION = Pattern.compile("^([0-9]+)\\.([0-9]+)\\.([0-9]+).*");

    /** The release before it loses track of columns that were added, and was withdrawn. */
    private static final int MYSQL_MIN = 8_00_30;

    /** From here up to {@link #MYSQL_OF_YEARS} all versions are MariaDB's; some of its builds don't say so. */
    private static final int MARIADB_FIRST = 10_00_00;

    private static final int MYSQL_OF_YEARS = 20_00_00;

    private ServerKind() {}

    /** Whether this is a MySQL that can have an undo log. Sends no query. */
    public static boolean isMySql(Connection connection) throws SQLException {
        return isMySql(String.valueOf(connection.getMetaData().getDatabaseProductVersion()));
    }

    /** @param version as {@code SELECT VERSION()} returns it */
    public static boolean isMySql(String version) {
        Matcher parts = VERSION.matcher(version);
        if (version.contains("MariaDB") || !parts.matches()) {
            return false;
        }
        int number = Integer.parseInt(parts.group(1)) * 10_000
                + Integer.parseInt(parts.group(2)) * 100
                + Integer.parseInt(parts.group(3));
        return number >= MYSQL_MIN && number < MARIADB_FIRST || number >= MYSQL_OF_YEARS;
    }
}
