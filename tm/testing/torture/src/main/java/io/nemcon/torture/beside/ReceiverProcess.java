package io.nemcon.torture.beside;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.point.Parent;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The receiver of an outbox's messages: writes each into a file, with its id, also those that it had before. It can be
 * killed and started again.
 */
final class ReceiverProcess implements OtherSide {

    /** Header with the message's id. */
    static final String ID = "id";

    private static final int STORED = 204;
    private static final String WAITING =
            "SELECT COUNT(*) FROM pg_tables WHERE schemaname = 'nemcon_messages' AND tablename = 'nemcon_outbox'";

    private final int port;
    private final Path file;
    private final BesideProcess process;
    private final BankDatabase first;

    private ReceiverProcess(int port, Path file, BesideProcess process, BankDatabase first) {
        this.port = port;
        this.file = file;
        this.process = process;
        this.first = first;
    }

    /**
     * Starts it without waiting.
     *
     * @param first the database with the outbox
     */
    static ReceiverProcess launch(Path folder, BankDatabase first) throws IOException {
        int port = FreePorts.find(1).get(0);
        Path file = Files.createFile(folder.resolve("received"));
        return new ReceiverProcess(
                port,
                file,
                new BesideProcess(incarnation -> ChildProcess.start(
                        "receiver",
                        folder,
                        JvmLaunch.SMALL,
                        ReceiverProcess.class,
                        String.valueOf(port),
                        file.toString())),
                first);
    }

    /** @param arguments the port and the file */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path file = Path.of(arguments[1]);
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])), 0);
        server.createContext("/", exchange -> store(exchange, file));
        server.start();
        ParentPipe.listen(StandStill::hear, () -> Runtime.getRuntime().halt(1));
        ParentPipe.say(Parent.READY);
        Thread.currentThread().join();
    }

    private static void store(HttpExchange exchange, Path file) throws IOException {
        String number = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String line = exchange.getRequestHeaders().getFirst(ID) + " " + number + "\n";
        try {
            StandStill.at(DeliveryPoint.RECEIVER_BEFORE_STORED);
            Files.writeString(file, line, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
            StandStill.at(DeliveryPoint.RECEIVER_STORED);
        } catch (InterruptedException ended) {
            throw new IOException(ended);
        }
        exchange.sendResponseHeaders(STORED, -1);
        exchange.close();
    }

    @Override
    public String address() {
        return "http://127.0.0.1:" + port + "/";
    }

    @Override
    public BesideProcess process() {
        return process;
    }

    /** The first message creates the table. */
    @Override
    public int underWay() throws SQLException {
        boolean used = PlainSql.number(first.plain(), WAITING) > 0;
        return used ? PlainSql.number(first.plain(), "SELECT COUNT(*) FROM nemcon_messages.nemcon_outbox") : 0;
    }

    /** Leaves out repeats, which have the id of the first one. */
    @Override
    public Map<String, List<Integer>> numbers(BankDatabase unused, BankDatabase second)
            throws IOException, SQLException {
        Map<String, String> known = new HashMap<>();
        List<Integer> numbers = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] words = line.split(" ");
            String before = known.putIfAbsent(words[0], words[1]);
            if (before == null) {
                numbers.add(Integer.valueOf(words[1]));
            } else if (!before.equals(words[1])) {
                throw new IOException("two messages have the id " + words[0] + ": " + before + " and " + words[1]);
            }
        }
        return Map.of("delivered", numbers, "in the second database", Rows.of(second.plain(), BesideApp.SHIPPED));
    }

    @Override
    public boolean isInOrder() {
        return true;
    }

    @Override
    public void close() {
        process.close();
    }
}
