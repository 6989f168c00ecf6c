package io.nemcon.springcalls;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A load balancer that loses the first answer and sends 503 instead, which makes the caller's library repeat. */
final class RepeatingProxy implements AutoCloseable {

    private final HttpServer server;
    private final List<Integer> statuses = new CopyOnWriteArrayList<>();

    RepeatingProxy(String first, String second) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", request -> {
            try (request) {
                boolean isFirst = statuses.isEmpty();
                int status = forward(request, isFirst ? first : second);
                statuses.add(status);
                request.sendResponseHeaders(isFirst ? 503 : status, -1);
            }
        });
        server.start();
    }

    private static int forward(HttpExchange request, String service) throws IOException {
        request.getRequestBody().readAllBytes();
        HttpRequest.Builder same = HttpRequest.newBuilder(URI.create(service + request.getRequestURI()))
                .POST(HttpRequest.BodyPublishers.noBody());
        request.getRequestHeaders().forEach((name, values) -> {
            if (name.regionMatches(true, 0, "nemcon", 0, "nemcon".length())) {
                same.header(name, values.get(0));
            }
        });
        try {
            return HttpClient.newHttpClient()
                    .send(same.build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException(interrupted);
        }
    }

    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns what the service has answered to each attempt. */
    List<Integer> statuses() {
        return statuses;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
