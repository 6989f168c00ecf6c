package io.nemcon.demo.sample.services;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.Nemcon;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP server of one service, on a port that the operating system picks. */
final class HttpService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpService.class);
    private static final int THREADS = 8;
    private static final int INTERNAL_ERROR = 500;
    private static final int OK = 200;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    private HttpService(HttpServer server) {
        this.server = server;
    }

    static NemconDataSource dataSource(Nemcon nemcon, BankLogin login) throws SQLException {
        return login.dataSource(nemcon).maximumPoolSize(2 * THREADS).build();
    }

    /** Runs a statement with these parameters, and returns the number of rows that it has changed. */
    static int update(Connection connection, String sql, int... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setInt(i + 1, parameters[i]);
            }
            return statement.executeUpdate();
        }
    }

    /** Starts to listen on the loopback address. */
    static HttpService start(String path, RequestHandler work) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        HttpService service = new HttpService(server);
        server.createContext(path, exchange -> answer(exchange, work));
        server.setExecutor(service.threads);
        server.start();
        return service;
    }

    int port() {
        return server.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, RequestHandler work) throws IOException {
        try {
            reply(exchange, OK, work.answer(exchange));
        } catch (ServiceException refused) {
            reply(exchange, refused.status(), String.valueOf(refused.getMessage()));
        } catch (SQLException | IOException failed) {
            LOG.warn("{} failed", exchange.getRequestURI(), failed);
            reply(exchange, INTERNAL_ERROR, String.valueOf(failed.getMessage()));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** Returns a parameter of the request's URL. */
    static String parameter(HttpExchange exchange, String name) throws ServiceException {
        String query = String.valueOf(exchange.getRequestURI().getRawQuery());
        return Arrays.stream(query.split("&"))
                .filter(part -> part.startsWith(name + "="))
                .map(part -> URLDecoder.decode(part.substring(name.length() + 1), StandardCharsets.UTF_8))
                .findFirst()
                .orElseThrow(() -> new ServiceException(400, "the request lacks " + name));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdown(); // not shutdownNow(): a request may be inside a JDBC driver
    }
}
