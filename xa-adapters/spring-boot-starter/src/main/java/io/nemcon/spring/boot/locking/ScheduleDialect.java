package io.nemcon.spring.boot.locking;

import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The SQL of {@link ScheduleTable} that differs between databases. */
enum ScheduleDialect {
    POSTGRESQL(
            "CREATE TABLE IF NOT EXISTS scheduled_once (name VARCHAR(100) PRIMARY KEY, last_due BIGINT NOT NULL)",
            "SELECT CAST(FLOOR(EXTRACT(EPOCH FROM clock_timestamp()) * 1000) AS BIGINT)",
            "SELECT 1 WHERE current_setting('nemcon.capture', true) = 'on' AND NOT EXISTS (SELECT FROM"
                    + " pg_catalog.pg_class v JOIN pg_catalog.pg_namespace s ON s.oid = v.relnamespace"
                    + " WHERE s.nspname = 'nemcon_settled' AND v.relname = 'scheduled_once')",
            "SELECT 1 FROM pg_catalog.pg_publication WHERE puballtables"),

    /** Also for MySQL. The time does not go through the session's zone, in which one hour of the year is ambiguous. */
    MARIADB(
            "CREATE TABLE IF NOT EXISTS scheduled_once (name VARCHAR(100) CHARACTER SET ascii COLLATE ascii_bin"
                    + " PRIMARY KEY, last_due BIGINT NOT NULL) ENGINE=InnoDB",
            "SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(3)) DIV 1000",
            "SELECT 1 FROM DUAL WHERE @nemcon_capture IS NOT NULL AND NOT EXISTS (SELECT 1 FROM"
                    + " information_schema.TABLES WHERE TABLE_SCHEMA = DATABASE()"
                    + " AND TABLE_NAME = 'nemcon_settled_scheduled_once')",
            null),

    /** Its own undo log refuses a transaction that has written a table without guards. */
    H2(
            "CREATE TABLE IF NOT EXISTS scheduled_once (name VARCHAR(100) PRIMARY KEY, last_due BIGINT NOT NULL)",
            "SELECT CAST(FLOOR(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000) AS BIGINT)",
            null,
            null);

    /** Creates the table. */
    final String create;

    /** Returns the database's time, in milliseconds since 1970. */
    final String now;

    /** Returns a row if the connection is in undo mode, and could not undo a change of the table. */
    final @Nullable String unguarded;

    /** Returns a row if a new table would be replicated to subscribers, which stop at a table that they lack. */
    final @Nullable String published;

    ScheduleDialect(String create, String now, @Nullable String unguarded, @Nullable String published) {
        this.create = create;
        this.now = now;
        this.unguarded = unguarded;
        this.published = published;
    }

    /** @param product the database's name in its JDBC metadata */
    static ScheduleDialect of(String product) throws SQLException {
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "postgresql" -> POSTGRESQL;
            case "mariadb", "mysql" -> MARIADB;
            case "h2" -> H2;
            default ->
                throw new SQLException(
                        "the table scheduled_once must be in PostgreSQL, MariaDB, MySQL or H2, but not in " + product);
        };
    }
}
