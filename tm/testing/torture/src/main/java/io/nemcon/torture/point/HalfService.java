package io.nemcon.torture.point;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.core.id.Gtrid;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the second half of transfers that another process has begun: {@code POST /half/KIND/ACCOUNT}, with that
 * process's transaction header.
 */
final class HalfService implements AutoCloseable {

    static final String PATH = "/half/";

    private static final Logger LOG = LoggerFactory.getLogger(HalfService.class);
    private static final int OK = 200;
    private static final int REFUSED = 409;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Propagation propagation;
    private final PointWork work;

    private HalfService(HttpServer server, Propagation propagation, PointWork work) {
        this.server = server;
        this.propagation = propagation;
        this.work = work;
    }

    /** Starts to listen on the loopback address. */
    static HalfService listen(int port, Propagation propagation, PointWork work) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        HalfService service = new HalfService(server, propagation, work);
        server.createContext(PATH, service::answer);
        server.setExecutor(service.threads);
        server.start();
        return service;
    }

    /** Answers after the thread has left the transaction, which may end from then on. */
    private void answer(HttpExchange exchange) throws IOException {
        String[] path =
                exchange.getRequestURI().getPath().substring(PATH.length()).split("/");
        int status = OK;
        try {
            join(exchange, WorkKind.valueOf(path[0]), Integer.parseInt(path[1]));
        } catch (SQLException | RuntimeException refused) {
            LOG.warn("a half is not done: {}", refused.getMessage());
            status = REFUSED;
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    private void join(HttpExchange exchange, WorkKind kind, int account) throws SQLException {
        String header = exchange.getRequestHeaders().getFirst(TransactionContext.HEADER);
        try (JoinedScope joined = propagation.joinRequired(header)) {
            Gtrid gtrid = Objects.requireNonNull(joined.context()).gtrid();
            work.ofMate(kind, gtrid, account);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
