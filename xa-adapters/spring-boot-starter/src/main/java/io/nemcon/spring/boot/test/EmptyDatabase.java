package io.nemcon.spring.boot.test;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** A new database without tables, which ends with this process. */
record EmptyDatabase(String url, String user) {

    private static final String SERVER = "io.zonky.test.db.postgres.embedded.EmbeddedPostgres";

    /** Creates a database of the same kind as this URL's, or the nearest to it that there is. */
    static EmptyDatabase inPlaceOf(String url) {
        String name = "test_" + UUID.randomUUID().toString().replace("-", "");
        boolean postgres = url.startsWith("jdbc:postgresql:");
        if (postgres && ClassUtils.isPresent(SERVER, EmptyDatabase.class.getClassLoader())) {
            return Postgres.create(name);
        }
        String dialect = postgres
                ? ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH"
                : url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:")
                        ? ";MODE=MariaDB;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE"
                        : "";
        return new EmptyDatabase("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1" + dialect, "sa");
    }

    /**
     * One server for all tests of a process, started with the first database. A class of its own, because the library
     * may be missing.
     */
    private static final class Postgres {

        private static @Nullable EmbeddedPostgres server;

        static synchronized EmptyDatabase create(String name) {
            try {
                if (server == null) {
                    server = EmbeddedPostgres.builder()
                            .setServerConfig("max_prepared_transactions", "100")
                            .setServerConfig(
                                    "fsync", "on") // a test with a ledger in a folder would be refused otherwise
                            .start();
                }
                try (Connection connection = server.getPostgresDatabase().getConnection();
                        Statement create = connection.createStatement()) {
                    create.execute("CREATE DATABASE " + name);
                }
                return new EmptyDatabase("jdbc:postgresql://localhost:" + server.getPort() + "/" + name, "postgres");
            } catch (IOException | SQLException failed) {
                throw new IllegalStateException(
                        "no throw-away PostgreSQL could be started: " + failed.getMessage(), failed);
            }
        }
    }
}
