package com.example;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import java.util.ArrayList;
import com.example.orders.OrderService;
import com.example.payment.PaymentService;
import com.example.stock.StockService;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;

/** Starts a Nemcon node, a throw-away PostgreSQL server with three databases, and the three services in one JVM. */
public class TryServices {
    public static void main(String[] args) throws Exception {
        start(7650);
    }

    /** Returns the node, and then the services for stock, payment and orders, which all get these arguments. */
    static List<AutoCloseable> start(int nodePort, String... arguments) throws Exception {
        String group = "127.0.0.1:" + nodePort;
        Path data = Files.createTempDirectory(Path.of("target"), "node");
        List<String> settings = List.of("node.listen=" + group, "data.folder=" + data);
        TmServer node = new TmServer(NodeConfig.read(null, Map.of(), settings), "sample");
        node.start();

        EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setServerConfig("max_connections", "100")
                .setServerConfig("max_prepared_transactions", "100")
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .start();
        new JdbcTemplate(server.getPostgresDatabase()).execute("CREATE ROLE shop LOGIN");

        return List.of(
                node,
                service(StockService.class, "stock", server, group, arguments),
                service(PaymentService.class, "payment", server, group, arguments),
                service(OrderService.class, "orders", server, group, arguments));
    }

    /** Creates a database, and starts the service that uses it. */
    private static ConfigurableApplicationContext service(
            Class<?> type, String name, EmbeddedPostgres server, String group, String... arguments) {
        new JdbcTemplate(server.getPostgresDatabase()).execute("CREATE DATABASE " + name + " OWNER shop");
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--spring.datasource.url=" + server.getJdbcUrl("shop", name));
        all.add("--nemcon.group=" + group);
        return new SpringApplicationBuilder(type).profiles(name).run(all.toArray(String[]::new));
    }
}
