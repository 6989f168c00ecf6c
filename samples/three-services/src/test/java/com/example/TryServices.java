package com.example;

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
        Path data = Files.createTempDirectory(Path.of("target"), "node");
        List<String> settings = List.of("node.listen=127.0.0.1:7650", "data.folder=" + data);
        new TmServer(NodeConfig.read(null, Map.of(), settings), "sample").start();

        EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setServerConfig("max_prepared_transactions", "100")
                .start();
        new JdbcTemplate(server.getPostgresDatabase()).execute("CREATE ROLE shop LOGIN");

        StockService.main(database(server, "stock"));
        PaymentService.main(database(server, "payment"));
        OrderService.main(database(server, "orders"));
    }

    /** Creates a database, and returns the arguments of the service that uses it. */
    private static String[] database(EmbeddedPostgres server, String name) {
        new JdbcTemplate(server.getPostgresDatabase()).execute("CREATE DATABASE " + name + " OWNER shop");
        return new String[] {"--spring.datasource.url=" + server.getJdbcUrl("shop", name)};
    }
}
