package io.nemcon.torture.beside;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.point.ControlProtocol;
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
 * An HTTP server process that receives outbox messages, and appends each one to a file with its id, including
 * duplicates. It can be killed and restarted.
 */
final class ReceiverProcess implements ExtraParticipant {

    static final String MESSAGE_ID_HEADER = "id";

    private static final int HTTP_NO_CONTENT = 204;
    private static final String OUTBOX_TABLE_EXISTS_SQL =
            "SELECT COUNT(*) FROM pg_tables WHERE schemaname = 'nemcon_messages' AND tablename = 'nemcon_outbox'";

    private final int port;
    private final Path messageFile;
    private final RestartableProcess process;
    private final BankDatabase outboxDatabase;

    private ReceiverProcess(int port, Path messageFile, RestartableProcess process, BankDatabase outboxDatabase) {
        this.port = port;
        this.messageFile = messageFile;
        this.process = process;
        this.outboxDatabase = outboxDatabase;
    }

    /** Starts the receiver, without waiting until it is ready. */
    static ReceiverProcess launch(Path folder, BankDatabase outboxDatabase) throws IOException {
        int port = FreePorts.find(1).get(0);
        Path messageFile = Files.createFile(folder.resolve("received"));
        return new ReceiverProcess(
                port,
                messageFile,
                new RestartableProcess(incarnation -> ChildProcess.start(
                        "receiver",
                        folder,
                        JvmLaunch.SMALL,
                        ReceiverProcess.class,
                        String.valueOf(port),
                        messageFile.toString())),
                outboxDatabase);
    }

    /**
     * @param arguments the port to listen on, and the file for received messages
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path messageFile = Path.of(arguments[1]);
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])), 0);
        server.createContext("/", exchange -> storeMessage(exchange, messageFile));
        server.start();
        ParentPipe.listen(
                ArmedDeliveryPoint::handleCommand, () -> Runtime.getRuntime().halt(1));
        ParentPipe.say(ControlProtocol.READY);
        Thread.currentThread().join();
    }

    private static void storeMessage(HttpExchange exchange, Path messageFile) throws IOException {
        String number = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String line = exchange.getRequestHeaders().getFirst(MESSAGE_ID_HEADER) + " " + number + "\n";
        try {
            ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.RECEIVER_BEFORE_STORED);
            Files.writeString(messageFile, line, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
            ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.RECEIVER_STORED);
        } catch (InterruptedException interrupted) {
            throw new IOException(interrupted);
        }
        exchange.sendResponseHeaders(HTTP_NO_CONTENT, -1);
        exchange.close();
    }

    @Override
    public String address() {
        return "http://127.0.0.1:" + port + "/";
    }

    @Override
    public RestartableProcess process() {
        return process;
    }

    @Override
    public int countPending() throws SQLException {
        return countMessagesIn(outboxDatabase);
    }

    /** Counts the rows of the outbox table, which exists only after the first message was sent. */
    static int countMessagesIn(BankDatabase outboxDatabase) throws SQLException {
        boolean tableExists = PlainSql.number(outboxDatabase.plain(), OUTBOX_TABLE_EXISTS_SQL) > 0;
        return tableExists
                ? PlainSql.number(outboxDatabase.plain(), "SELECT COUNT(*) FROM nemcon_messages.nemcon_outbox")
                : 0;
    }

    /** Omits redeliveries, which have the same message id as the first delivery. */
    @Override
    public Map<String, List<Integer>> orderNumbersByLocation(BankDatabase unused, BankDatabase second)
            throws IOException, SQLException {
        Map<String, String> numbersById = new HashMap<>();
        List<Integer> numbers = new ArrayList<>();
        for (String line : Files.readAllLines(messageFile)) {
            String[] tokens = line.split(" ");
            String before = numbersById.putIfAbsent(tokens[0], tokens[1]);
            if (before == null) {
                numbers.add(Integer.valueOf(tokens[1]));
            } else if (!before.equals(tokens[1])) {
                throw new IOException("two messages have the id " + tokens[0] + ": " + before + " and " + tokens[1]);
            }
        }
        return Map.of(
                "delivered",
                numbers,
                "in the second database",
                OrderTables.readOrderNumbers(second.plain(), OrderApp.SHIPPED_TABLE));
    }

    @Override
    public boolean mustPreserveSendOrder() {
        return true;
    }

    @Override
    public void close() {
        process.close();
    }
}
