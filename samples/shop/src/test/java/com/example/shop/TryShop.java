package com.example.shop;

import org.springframework.context.ConfigurableApplicationContext;
import java.nio.file.Path;
import java.nio.file.Files;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import org.springframework.boot.SpringApplication;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** Starts the shop on two PostgreSQL servers, which are deleted when it stops. */
public class TryShop {
    public static void main(String[] args) throws IOException {
        start(8080);
    }

    /** Each start has new databases, so it also gets a new ledger. */
    static ConfigurableApplicationContext start(int port) throws IOException {
        Path ledger = Files.createTempDirectory(Path.of("target"), "ledger");
        return SpringApplication.run(
                ShopApplication.class,
                database("orders"),
                database("stock"),
                "--nemcon.folder=" + ledger,
                "--server.port=" + port);
    }

    /** Starts a server with this database, and returns the argument that sets its URL. */
    private static String database(String name) throws IOException {
        EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setServerConfig("max_prepared_transactions", "100")
                .setServerConfig("max_connections", "100")
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .start();
        JdbcTemplate administrator = new JdbcTemplate(server.getPostgresDatabase());
        administrator.execute("CREATE ROLE shop LOGIN");
        administrator.execute("CREATE DATABASE " + name + " OWNER shop");
        new ResourceDatabasePopulator(new ClassPathResource("db/" + name + ".sql"))
                .execute(server.getDatabase("shop", name));
        return "--nemcon.datasource." + name + ".url=" + server.getJdbcUrl("shop", name);
    }
}
