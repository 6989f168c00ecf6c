package io.nemcon.torture.beside;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import feign.Feign;
import feign.Param;
import feign.RequestLine;
import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the other application ship orders, as a part of the same transaction. That writes into the second database, and
 * calls back: then the first application writes another row into the first one.
 */
final class CallingWork implements BesideWork {

    private static final Logger LOG = LoggerFactory.getLogger(CallingWork.class);
    private static final int OK = 200;
    private static final int REFUSED = 409;
    private static final String SHIP = "/ship/";
    private static final String NOTE = "/note/";

    /** The other application, as Feign has it. */
    interface OtherApp {

        @RequestLine("POST /ship/{number}")
        void ship(@Param("number") String number, String body);

        @RequestLine("POST /note/{number}")
        void note(@Param("number") String number, String body);
    }

    private final NemconDataSource first;
    private final NemconDataSource second;
    private final OtherApp other;
    private final JoinedCalls calls;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    CallingWork(BesideConfig config, Nemcon nemcon, NemconDataSource first) throws SQLException, IOException {
        this.first = first;
        this.second = config.second().dataSource(nemcon).examine(false).build();
        this.other = Feign.builder()
                .addCapability(new PropagatingFeign(CalledServices.named(nemcon, "127.0.0.1")))
                .target(OtherApp.class, "http://127.0.0.1:" + config.other());
        this.calls = JoinedCalls.required(nemcon);
        this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), config.port()), 0);
        server.createContext(SHIP, exchange -> answer(exchange, SHIP));
        server.createContext(NOTE, exchange -> answer(exchange, NOTE));
        server.setExecutor(threads);
        server.start();
    }

    @Override
    public void order(String number) {
        other.ship(number, number);
    }

    /** Answers after the thread has left the transaction, which may end from then on. */
    private void answer(HttpExchange exchange, String path) throws IOException {
        String number = exchange.getRequestURI().getPath().substring(path.length());
        int status = OK;
        try (JoinedScope joined = calls.join(exchange.getRequestHeaders().getFirst(TransactionContext.HEADER))) {
            LOG.debug("{}{} in {}", path, number, joined.context());
            if (path.equals(SHIP)) {
                BesideApp.insert(second, BesideApp.SHIPPED, number);
                other.note(number, number);
            } else {
                BesideApp.insert(first, BesideApp.SHIPPED, number);
            }
        } catch (SQLException | RuntimeException refused) {
            LOG.warn("{}{} is refused", path, number, refused);
            status = REFUSED;
        }
        exchange.sendResponseHeaders(status, -1);
        exchange.close();
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
        second.close();
    }
}
