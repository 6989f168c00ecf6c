package io.nemcon.cli.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.nemcon.core.id.ForeignText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes each request from the JDK's server, checks it, and has it answered. */
final class HttpRequests implements HttpHandler {

    private static final Logger LOG = LoggerFactory.getLogger(HttpRequests.class);

    static final int BODY_BYTES_MAX = 64 * 1024;

    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int BODY_TOO_LARGE = 413;
    private static final int UNSUPPORTED_TYPE = 415;
    private static final int FAILED = 500;
    private static final int UNAVAILABLE = 503;

    private final OtherSites otherSites;
    private final HttpLogin login;
    private final HttpSessionRequests sessions;
    private final HttpRoutes routes;
    private final HttpThreads threads;
    private final HttpReplies replies;

    HttpRequests(OtherSites otherSites, HttpLogin login, HttpRoutes routes, HttpThreads threads) {
        this.otherSites = otherSites;
        this.login = login;
        this.sessions = new HttpSessionRequests(login);
        this.routes = routes;
        this.threads = threads;
        this.replies = new HttpReplies(threads);
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        HttpAnswer answer;
        try {
            otherSites.check(exchange);
            refuseQueryOfChange(exchange);
            answer = path.equals(HttpSessionRequests.PATH)
                    ? sessions.answer(exchange, body(exchange))
                    : answer(exchange, path);
        } catch (HttpRefusal refusal) {
            answer = refusal.answer(path);
        }
        replies.send(exchange, answer);
    }

    /**
     * Refuses a query with any method but GET and HEAD. Those methods take their fields from the body, and a {@code
     * ?dryRun=true} that was ignored would make the change that the caller only wanted to try.
     */
    private static void refuseQueryOfChange(HttpExchange exchange) throws HttpRefusal {
        String method = exchange.getRequestMethod();
        String query = exchange.getRequestURI().getRawQuery();
        if (query != null && !query.isEmpty() && !method.equals("GET") && !method.equals("HEAD")) {
            throw new HttpRefusal(
                    BAD_REQUEST,
                    "only GET and HEAD take query parameters, so nothing was changed: remove the query, and send"
                            + " fields such as dryRun in the JSON body");
        }
    }

    private HttpAnswer answer(HttpExchange exchange, String path) throws IOException, HttpRefusal {
        HttpRoute route =
                routes.find(path).orElseThrow(() -> new HttpRefusal(NOT_FOUND, "there is nothing at " + path));
        String method = exchange.getRequestMethod().replace("HEAD", "GET");
        if (route.isPublic() && !method.equals("GET")) {
            throw new HttpRefusal(METHOD_NOT_ALLOWED, "this path allows only GET", Map.of("Allow", "GET"));
        }
        String person = route.isPublic() ? "" : login.require(exchange);
        Map<String, String> query = query(exchange.getRequestURI().getRawQuery());
        byte[] body = body(exchange);
        HttpAsk ask = new HttpAsk(method, path, query, body, person);
        threads.requestRead();
        try {
            return route.answer(ask);
        } catch (InterruptedException late) {
            throw new InterruptedIOException("the HTTP request timed out, or the port is closing");
        } catch (IOException cantBeHad) {
            throw new HttpRefusal(UNAVAILABLE, String.valueOf(cantBeHad.getMessage()));
        } catch (RuntimeException failed) {
            LOG.warn(
                    "HTTP request failed: {} {}",
                    method,
                    ForeignText.shown(exchange.getRequestURI().getRawPath()),
                    ForeignText.shown(failed));
            throw new HttpRefusal(FAILED, "the request failed unexpectedly; the log of this process says why");
        }
    }

    /**
     * Reads the body. It has to be called JSON: a page of another site can't send that without being asked first
     * whether it may.
     */
    private static byte[] body(HttpExchange exchange) throws IOException, HttpRefusal {
        byte[] body = exchange.getRequestBody().readNBytes(BODY_BYTES_MAX + 1);
        if (body.length > BODY_BYTES_MAX) {
            throw new HttpRefusal(
                    BODY_TOO_LARGE, "the body is over the limit bodyBytesMax of " + BODY_BYTES_MAX + " bytes");
        }
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        boolean changes = exchange.getRequestMethod().matches("POST|PUT|PATCH");
        if ((changes || body.length > 0) && (type == null || !type.startsWith("application/json"))) {
            throw new HttpRefusal(UNSUPPORTED_TYPE, "send JSON, with the header 'Content-Type: application/json'");
        }
        return body;
    }

    private static Map<String, String> query(@Nullable String raw) throws HttpRefusal {
        Map<String, String> query = new HashMap<>();
        if (raw == null || raw.isEmpty()) {
            return query;
        }
        try {
            for (String one : raw.split("&", -1)) {
                String[] parts = one.split("=", 2);
                query.put(decoded(parts[0]), parts.length < 2 ? "" : decoded(parts[1]));
            }
            return query;
        } catch (IllegalArgumentException damaged) {
            throw new HttpRefusal(BAD_REQUEST, "the query string is not correctly URL-encoded: " + raw);
        }
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
