package io.nemcon.daemon.http;

import io.nemcon.protocols.http.HttpListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * An HTTP port for people, their browsers and their monitoring. It has limits on all that a caller can use up, so that
 * no request harms the process. Thread-safe.
 */
public final class HttpPort implements AutoCloseable {

    private final HttpListener http;
    private final boolean tls;
    private final HttpThreads threads = new HttpThreads();
    private final HttpRoutes routes;
    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * Opens the port.
     *
     * @param listen with port 0 it takes a free one
     * @param routes by the beginning of their paths, such as {@code /api/v1}
     * @throws IOException if it can't listen there
     */
    public HttpPort(InetSocketAddress listen, HttpAccess access, Map<String, HttpRoute> routes) throws IOException {
        this.tls = access.tls() != null;
        this.http = HttpListener.forOperators(listen, access.tls(), HttpRequests.BODY_BYTES_MAX);
        this.routes = new HttpRoutes(routes);
        HttpLogin login = new HttpLogin(access, http.address().getPort(), System::nanoTime);
        OtherSites otherSites = new OtherSites(access.names());
        http.start(new HttpRequests(otherSites, login, this.routes, threads)::accept);
    }

    /** Opens a free port for this machine, without a login. */
    public static HttpPort onLoopback(Map<String, HttpRoute> routes) throws IOException {
        return new HttpPort(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), HttpAccess.LOCAL, routes);
    }

    /** Returns where it listens, with the actual port. */
    public InetSocketAddress address() {
        return http.address();
    }

    /** Returns its address for a browser on this machine. */
    public URI uri() {
        InetAddress address = address().getAddress();
        String host = address.isAnyLocalAddress() ? "localhost" : address.getHostAddress();
        return URI.create((tls ? "https" : "http") + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + address().getPort());
    }

    /** Ends all requests and streams at once. Idempotent. */
    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        threads.close();
        http.shutDown();
        routes.close();
    }
}
