package io.nemcon.xa.testkit;

/**
 * A MySQL server. Where none is installed, a MariaDB server stands in that reports a version of MySQL, and so is sent
 * the SQL for MySQL.
 */
public final class MySqlLike {

    private static final ServerProcess SERVER = MySqlServer.start()
            .<ServerProcess>map(real -> real)
            .orElseGet(() -> MariaDbServer.start("--version=8.4.0", "--performance-schema=ON"));

    private MySqlLike() {}

    public static int port() {
        return SERVER.port();
    }

    public static boolean isReal() {
        return SERVER instanceof MySqlServer;
    }

    /** Kills the server, and starts it again. */
    public static void crash() {
        SERVER.crash();
    }

    /** The same URL with MySQL's scheme. */
    public static String url(String url) {
        return url.replace("jdbc:mariadb:", "jdbc:mysql:");
    }
}
