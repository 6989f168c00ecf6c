package com.example;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs a throw-away PostgreSQL server with the two databases, until Ctrl-C. */
public class TryDatabases {
    public static void main(String[] args) throws Exception {
        EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setPort(5441)
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("max_connections", "100")
                .setServerConfig("max_prepared_transactions", "100")
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .start();
        JdbcTemplate admin = new JdbcTemplate(server.getPostgresDatabase());
        admin.execute("CREATE ROLE bank LOGIN");
        admin.execute("CREATE DATABASE checking OWNER bank");
        admin.execute("CREATE DATABASE savings OWNER bank");
        System.out.println("The databases are ready.");
        Thread.currentThread().join();
    }
}
