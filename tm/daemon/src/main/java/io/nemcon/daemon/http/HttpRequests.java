package io.nemcon.daemon.http;

import io.nemcon.core.id.ForeignText;
import io.nemcon.protocols.http.ServerExchange;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes each request from the port, checks it, and has it answered. */
final class HttpRequests {

    private static final Logger LOG = LoggerFactory.getLogger(HttpRequests.class);

    static final int BODY_BYTES_MAX = 64 * 1024;

    private static final int HEADERS_MAX = 100;

    /** The liveness check, which never blocks. It needs no thread, so it is answered even while all of them are busy. */
    private static final String LIVENESS = "/livez";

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

    /** Takes a request on the port's own thread. */
    void accept(ServerExchange exchange) {
        if (!exchange.hasValidUri() || exchange.headerCount() > HEADERS_MAX) {
            exchange.reject("the request's URI is not valid, or it has more than " + HEADERS_MAX + " headers");
            return;
        }
        String path = exchange.uri().getPath();
        if (path.equals(LIVENESS)
                && routes.find(path).filter(HealthRoute.class::isInstance).isPresent()) {
            answerOrAbort(exchange);
            return;
        }
        try {
            threads.execute(() -> answerOrAbort(exchange));
        } catch (RejectedExecutionException full) {
            exchange.responseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.send(
                    HttpStatus.UNAVAILABLE,
                    "too many requests are waiting: try again\n".getBytes(StandardCharsets.UTF_8));
        }
    }

    private void answerOrAbort(ServerExchange exchange) {
        try {
            handle(exchange);
        } catch (IOException clientGone) {
            exchange.abort();
        } catch (RuntimeException failed) { // the outer edge of a request
            LOG.warn("an HTTP response could not be written", failed);
            exchange.abort();
        }
    }

    private void handle(ServerExchange exchange) throws IOException {
        String path = exchange.uri().getPath();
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
    private static void refuseQueryOfChange(ServerExchange exchange) throws HttpRefusal {
        String method = exchange.method();
        String query = exchange.uri().getRawQuery();
        if (query != null && !query.isEmpty() && !method.equals("GET") && !method.equals("HEAD")) {
            throw new HttpRefusal(
                    HttpStatus.BAD_REQUEST,
                    "only GET and HEAD take query parameters, so nothing was changed: remove the query, and send"
                            + " fields such as dryRun in the JSON body");
        }
    }

    private HttpAnswer answer(ServerExchange exchange, String path) throws IOException, HttpRefusal {
        HttpRoute route = routes.find(path)
                .orElseThrow(() -> new HttpRefusal(HttpStatus.NOT_FOUND, "there is nothing at " + path));
        String method = exchange.method().replace("HEAD", "GET");
        if (route.isPublic() && !method.equals("GET")) {
            throw new HttpRefusal(HttpStatus.NOT_ALLOWED, "this path allows only GET", Map.of("Allow", "GET"));
        }
        HttpLogin.Caller caller = route.isPublic() ? null : authorized(exchange, method);
        Map<String, String> query = query(exchange.uri().getRawQuery());
        byte[] body = body(exchange);
        HttpAsk ask = new HttpAsk(
                method,
                path,
                query,
                body,
                caller == null ? "" : caller.person(),
                caller != null && caller.credential().role().mayOperate());
        try {
            HttpAnswer answer = route.answer(ask);
            if (caller != null
                    && answer.length() == HttpAnswer.UNKNOWN
                    && exchange.method().equals("GET")) {
                login.endWithLogin(exchange, caller);
            }
            return answer;
        } catch (InterruptedException late) {
            throw new InterruptedIOException("the HTTP request timed out, or the port is closing");
        } catch (IOException cantBeHad) {
            throw new HttpRefusal(HttpStatus.UNAVAILABLE, String.valueOf(cantBeHad.getMessage()));
        } catch (RuntimeException failed) {
            LOG.warn(
                    "HTTP request failed: {} {}",
                    method,
                    ForeignText.shown(exchange.uri().getRawPath()),
                    ForeignText.shown(failed));
            throw new HttpRefusal(
                    HttpStatus.INTERNAL_ERROR, "the request failed unexpectedly; the log of this process says why");
        }
    }

    /** Applies the rule of all routes that are not public: readers may use GET, and operators every method. */
    private HttpLogin.Caller authorized(ServerExchange exchange, String method) throws HttpRefusal {
        HttpLogin.Caller caller = login.require(exchange);
        if (!method.equals("GET") && !caller.credential().role().mayOperate()) {
            throw new HttpRefusal(HttpStatus.FORBIDDEN, caller.credential().denial("change anything"));
        }
        return caller;
    }

    /**
     * Reads the body. It has to be called JSON: a page of another site can't send that without being asked first
     * whether it may.
     */
    private static byte[] body(ServerExchange exchange) throws IOException, HttpRefusal {
        byte[] body = exchange.body()
                .orElseThrow(() -> new HttpRefusal(
                        HttpStatus.TOO_LARGE,
                        "the body is over the limit bodyBytesMax of " + BODY_BYTES_MAX + " bytes"));
        String type = exchange.requestHeaders().getFirst("Content-Type");
        boolean changes = exchange.method().matches("POST|PUT|PATCH");
        if ((changes || body.length > 0) && (type == null || !type.startsWith("application/json"))) {
            throw new HttpRefusal(
                    HttpStatus.UNSUPPORTED_TYPE, "send JSON, with the header 'Content-Type: application/json'");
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
            throw new HttpRefusal(HttpStatus.BAD_REQUEST, "the query string is not correctly URL-encoded: " + raw);
        }
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
