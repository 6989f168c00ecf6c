package io.nemcon.xa.mariadb;

import io.nemcon.xa.testkit.MariaDbServer;
import io.nemcon.xa.testkit.MySqlServer;
import io.nemcon.xa.testkit.ServerProcess;

/**
 * A MySQL server. Where none is installed, a MariaDB server stands in that reports a version of MySQL, and so is sent
 * the SQL for MySQL.
 */
final class MySqlLike {

    private static final ServerProcess SERVER = MySqlServer.start()
            .<ServerProcess>map(real -> real)
            .orElseGet(() -> MariaDbServer.start("--version=8.4.0", "--performance-schema=ON"));

    private MySqlLike() {}

    static int port() {
        return SERVER.port();
    }

    static boolean isReal() {
        return SERVER instanceof MySqlServer;
    }

    /** Kills the server, and starts it again. */
    static void crash() {
        SERVER.crash();
    }

    /** The same URL with MySQL's scheme. */
    static String url(String url) {
        return url.replace("jdbc:mariadb:", "jdbc:mysql:");
    }
}
