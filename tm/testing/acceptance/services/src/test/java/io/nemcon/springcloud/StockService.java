package io.nemcon.springcloud;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.fixtures.process.ParentPipe;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An instance of the service {@code stock} in a process of its own, on a random port and with its own database. */
@EnableAutoConfiguration
@RestController
class StockService {

    static final String PORTS = "ports ";

    private final JdbcTemplate database;
    private final String name;
    private final CompletableFuture<String> release = new CompletableFuture<>();

    StockService(JdbcTemplate database, @Value("${instance}") String name) {
        this.database = database;
        this.name = name;
        database.execute("CREATE TABLE reservation (purchase varchar(100))");
    }

    public static void main(String[] arguments) {
        Environment started = Applications.of(StockService.class, "stock")
                .properties(
                        "server.port=0",
                        "spring.datasource.url=jdbc:h2:mem:${instance};DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=false",
                        "spring.lifecycle.timeout-per-shutdown-phase=2m",
                        "nemcon.name=${instance}",
                        "nemcon.services.join=supported",
                        "nemcon.discovery.health-interval=100ms",
                        "management.endpoints.web.exposure.include=health,serviceregistry",
                        "management.endpoint.health.show-components=always")
                .run(arguments)
                .getEnvironment();
        ParentPipe.say(
                PORTS + started.getProperty("local.server.port") + " " + started.getProperty("local.management.port"));
    }

    @PostMapping("/reserve")
    @Transactional
    public String reserve(@RequestParam("purchase") String purchase) {
        database.update("INSERT INTO reservation VALUES (?)", purchase);
        return name;
    }

    @GetMapping("/reservations")
    public String reservations(@RequestParam("purchase") String purchase) {
        return database.queryForObject("SELECT count(*) FROM reservation WHERE purchase = ?", String.class, purchase);
    }

    @GetMapping("/open-transactions")
    public String openTransactions() {
        return database.queryForObject(
                "SELECT count(*) FROM information_schema.sessions WHERE contains_uncommitted", String.class);
    }

    @GetMapping("/name")
    public String name() {
        return name;
    }

    @GetMapping("/has-transaction")
    public String hasTransaction(@RequestHeader(name = TransactionContext.HEADER, defaultValue = "") String header) {
        return String.valueOf(!header.isEmpty());
    }

    /** Answers with the next line of standard input. */
    @GetMapping("/hold")
    public String hold() {
        ParentPipe.listen(release::complete, () -> release.complete("no parent"));
        ParentPipe.say("holding");
        return release.join();
    }
}
