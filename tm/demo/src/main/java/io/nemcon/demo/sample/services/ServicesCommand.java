package io.nemcon.demo.sample.services;

import io.nemcon.core.text.Plurals;
import io.nemcon.demo.sample.stage.SampleStage;
import io.nemcon.demo.sample.stage.SampleTask;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.OperatingSystem;
import io.nemcon.harness.database.DatabaseKind;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon sample services}. */
@Command(
        name = "services",
        mixinStandardHelpOptions = true,
        description = {
            "Services: an order is written by three services in three databases, or in none.",
            "",
            "Starts databases, coordinator nodes, an agent, and the services order, stock and payment. Places orders,"
                    + " has one refused, kills the payment service while orders run, and counts the rows. The code:"
                    + " tm/demo/src/main/java/io/nemcon/demo/sample/services."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:each order is in all databases or in none, as reported to its caller",
            "1:this is not true, or a process did not start",
            "2:wrong usage"
        })
public final class ServicesCommand extends SampleTask {

    private static final int ORDERS = 60;
    private static final int AT_A_TIME = 6;
    private static final int KILL_AFTER = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int TAKEN = 200;
    private static final int REFUSED = 409;

    @Option(names = "--stay", description = "Keep everything running until you press Enter, to send your own orders.")
    private boolean stay;

    private final HttpClient http = HttpClient.newHttpClient();

    @Override
    protected boolean play(SampleStage stage) throws IOException, SQLException, InterruptedException {
        stage.say("Starting " + DatabaseKind.describe(DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL)
                + ", a MariaDB server, 3 coordinator nodes and a standalone recovery agent ...");
        ShopProcesses shop =
                new ShopProcesses(stage.folder(), 2, JvmLaunch.SMALL, ServiceProcess.class.getName(), stage.teardown());
        stage.say("Starting payment, stock and order, each a process with a database of its own ...");
        shop.startServices("payment", "stock", "order");

        boolean asPromised = takeOne(stage, shop);
        asPromised &= refuseOne(stage, shop);
        asPromised &= killPayment(stage, shop);
        if (stay) {
            stage.say("");
            stage.say("Everything runs until you press Enter. To place an order: curl '" + shop.order(1_000, 1) + "'");
            int pressed = System.in.read();
            stage.say(pressed < 0 ? "Standard input has ended." : "Ending.");
        }
        return asPromised;
    }

    private boolean takeOne(SampleStage stage, ShopProcesses shop)
            throws IOException, SQLException, InterruptedException {
        stage.say("");
        stage.say("Placing an order. The order service writes it, calls the two others, and commits for all three:");
        HttpResponse<String> answer = order(stage, shop.order(1, 1));
        return count(stage, shop, 1) && answer.statusCode() == TAKEN;
    }

    private boolean refuseOne(SampleStage stage, ShopProcesses shop)
            throws IOException, SQLException, InterruptedException {
        PlainSql.execute(shop.database("payment").bank().plain(), "UPDATE customer SET cents = 0 WHERE id = 2");
        stage.say("");
        stage.say(
                "Customer 2 has no money. Payment refuses after the order was written and the item taken from stock:");
        HttpResponse<String> answer = order(stage, shop.order(2, 2));
        return count(stage, shop, 1) && answer.statusCode() == REFUSED;
    }

    private HttpResponse<String> order(SampleStage stage, URI address) throws IOException, InterruptedException {
        stage.say("  GET " + address);
        HttpResponse<String> answer = http.send(request(address), HttpResponse.BodyHandlers.ofString());
        stage.say("  " + answer.statusCode() + " " + answer.body());
        return answer;
    }

    private static HttpRequest request(URI address) {
        return HttpRequest.newBuilder(address).timeout(TIMEOUT).build();
    }

    private boolean killPayment(SampleStage stage, ShopProcesses shop)
            throws SQLException, IOException, InterruptedException {
        stage.say("");
        stage.say(ORDERS + " more orders, " + AT_A_TIME + " at a time. Meanwhile the payment service is killed with "
                + OperatingSystem.current().killMethod() + ":");
        AtomicInteger taken = new AtomicInteger();
        AtomicInteger unknown = new AtomicInteger();
        for (int first = 0; first < ORDERS; first += AT_A_TIME) {
            List<CompletableFuture<Void>> under = new ArrayList<>();
            for (int i = 0; i < AT_A_TIME; i++) {
                under.add(http.sendAsync(request(shop.order(3 + first + i, 1)), HttpResponse.BodyHandlers.ofString())
                        .handle((answer, failed) -> {
                            int status = answer == null ? 0 : answer.statusCode();
                            (status == TAKEN ? taken : status == REFUSED ? new AtomicInteger() : unknown)
                                    .incrementAndGet();
                            return null;
                        }));
            }
            if (first <= KILL_AFTER && KILL_AFTER < first + AT_A_TIME) {
                shop.service("payment").process().kill();
            }
            under.forEach(CompletableFuture::join);
        }
        long beganNs = System.nanoTime();
        while (shop.prepared() > 0 && System.nanoTime() - beganNs < TIMEOUT.toNanos()) {
            Thread.sleep(50);
        }
        stage.say(
                "  " + Plurals.count(taken.get(), "caller was", "callers were") + " told that their order is accepted, "
                        + unknown + " that it may be, " + (ORDERS - taken.get() - unknown.get()) + " that it is not.");
        int prepared = shop.prepared();
        stage.say("  " + Plurals.count(prepared, "branch is", "branches are") + " left prepared.");
        int orders = shop.count("order", "SELECT COUNT(*) FROM orders");
        boolean asTold = orders - 1 >= taken.get() && orders - 1 <= taken.get() + unknown.get();
        return count(stage, shop, orders) && asTold && prepared == 0;
    }

    /** Whether there are exactly {@code expected} orders, and each of them is in all three databases. */
    private static boolean count(SampleStage stage, ShopProcesses shop, int expected) throws SQLException {
        int orders = shop.count("order", "SELECT COUNT(*) FROM orders");
        int taken = shop.count("stock", "SELECT COUNT(*) FROM taken");
        int paid = shop.count("payment", "SELECT COUNT(*) FROM paid");
        boolean asPromised = orders == expected && taken == orders && paid == orders;
        stage.say("  order-db: " + orders + " written   stock-db: " + taken + " taken   payment-db: " + paid
                + " paid   " + (asPromised ? "as expected" : "NOT AS EXPECTED"));
        return asPromised;
    }
}
