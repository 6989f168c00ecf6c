package io.nemcon.endtoend.upgrade;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.http.PropagatingHttpClient;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.concurrent.Executors;
import javax.sql.DataSource;
import org.slf4j.LoggerFactory;

/**
 * A service that inserts a row for each call, and passes the call on to the ports in the rest of its path. It uses only
 * the API of the latest release, so that it runs on that release too. Arguments: its name, the group, a JDBC URL and its port.
 */
public final class CountingService {

    static final String READY = "ready";

    private final String name;
    private final Nemcon nemcon;
    private final DataSource database;
    private final HttpClient http;

    private CountingService(String name, Nemcon nemcon, DataSource database) {
        this.name = name;
        this.nemcon = nemcon;
        this.database = database;
        this.http = PropagatingHttpClient.of(
                HttpClient.newHttpClient(), nemcon.propagation(), address -> "127.0.0.1".equals(address.getHost()));
    }

    public static void main(String[] arguments) throws Exception {
        Nemcon nemcon = Nemcon.open(NemconConfig.group(arguments[1]).name(arguments[0]));
        DataSource database = NemconDataSource.builder(nemcon, arguments[0])
                .url(arguments[2])
                .maximumPoolSize(2)
                .build();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[3])), 0);
        server.setExecutor(Executors.newCachedThreadPool());
        server.createContext("/", new CountingService(arguments[0], nemcon, database)::serve);
        server.start();
        System.out.println(READY);
    }

    /** A request without a transaction begins one, and its query says whether to commit it. */
    private void serve(HttpExchange request) throws IOException {
        int status = 204;
        try {
            NumberedCall call = NumberedCall.parse(
                    request.getRequestHeaders().getFirst(TransactionContext.HEADER),
                    request.getRequestHeaders().getFirst(NumberedCall.HEADER));
            String path = request.getRequestURI().getPath();
            if (call == null) {
                begin(path, "commit".equals(request.getRequestURI().getQuery()));
            } else {
                JoinedScope joined = nemcon.propagation().joinOnce(call, path);
                try (joined) {
                    work(path);
                    request.getResponseHeaders()
                            .set(Receipt.HEADER, joined.receipt().toHeader());
                }
            }
        } catch (Exception failed) {
            LoggerFactory.getLogger(CountingService.class).error("the request has failed", failed);
            status = 500;
        }
        request.sendResponseHeaders(status, -1);
        request.close();
    }

    private void begin(String path, boolean commits) throws Exception {
        nemcon.userTransaction().begin();
        work(path);
        if (commits) {
            nemcon.userTransaction().commit();
        } else {
            nemcon.userTransaction().rollback();
        }
    }

    private void work(String path) throws Exception {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into served values (?)")) {
            insert.setString(1, name);
            insert.executeUpdate();
        }
        if (path.length() > 1 && post(http, "http://127.0.0.1:" + path.substring(1)) != 204) {
            throw new IOException("the call of " + path + " has failed");
        }
    }

    static int post(HttpClient client, String address) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
