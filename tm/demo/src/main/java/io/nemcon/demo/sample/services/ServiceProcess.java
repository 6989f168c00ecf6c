package io.nemcon.demo.sample.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.demo.sample.stage.SampleConfig;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * Main class of a service: {@code ServiceProcess order|stock|payment CONFIG}, with the file of a {@link SampleConfig}.
 * Prints {@code ready PORT} when it listens, and ends with its standard input.
 */
public final class ServiceProcess {

    /** Printed when it listens, followed by the port. */
    public static final String READY = "ready ";

    private static final Duration SESSION_TTL = Duration.ofSeconds(5);
    private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(20);

    private ServiceProcess() {}

    public static void main(String[] arguments) throws IOException, SQLException, InterruptedException {
        run(arguments[0], RecordFile.read(Path.of(arguments[1]), SampleConfig.class), line -> {});
        System.exit(0);
    }

    /** @param others gets the lines of standard input that are no commands */
    public static void run(String kind, SampleConfig config, Consumer<String> others)
            throws IOException, SQLException, InterruptedException {
        ParentPipe parent = new ParentPipe(others);
        parent.start();
        NemconConfig group = NemconConfig.group(config.endpoints())
                .name(config.name())
                .sessionTtl(SESSION_TTL)
                .transactionTimeout(TRANSACTION_TIMEOUT);
        try (Nemcon nemcon = Nemcon.open(group);
                NemconDataSource database = HttpService.dataSource(nemcon, config.login());
                HttpService service = start(kind, nemcon, database, config)) {
            ParentPipe.say(READY + service.port());
            parent.awaitGo(); // returns at the end of standard input, too
        }
    }

    private static HttpService start(String kind, Nemcon nemcon, DataSource database, SampleConfig config)
            throws IOException {
        return switch (kind) {
            case "order" ->
                HttpService.start(
                        "/order",
                        new OrderService(
                                nemcon,
                                database,
                                Arrays.stream(config.callees().split(","))
                                        .filter(address -> !address.isEmpty())
                                        .toList()));
            case "stock" ->
                HttpService.start("/take", new JoiningHandler(nemcon.propagation(), new StockService(database)));
            case "payment" ->
                HttpService.start("/pay", new JoiningHandler(nemcon.propagation(), new PaymentService(database)));
            default -> throw new IllegalArgumentException("unknown service " + kind + ": use order, stock or payment");
        };
    }
}
