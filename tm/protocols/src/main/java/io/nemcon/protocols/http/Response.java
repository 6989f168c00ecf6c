package io.nemcon.protocols.http;

import io.nemcon.core.id.ForeignText;
import io.nemcon.node.GroupException;
import io.nemcon.wire.WireException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The response to a {@link Request}. */
public record Response(int status, Map<String, String> headers, Body body) {
    public static final int OK = 200;
    public static final int NO_CONTENT = 204;
    public static final int BAD_REQUEST = 400;
    public static final int UNAUTHORIZED = 401;
    public static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    public static final int METHOD_NOT_ALLOWED = 405;
    public static final int NOT_ACCEPTABLE = 406;
    public static final int CONFLICT = 409;
    public static final int TOO_LARGE = 413;
    public static final int TOO_MANY_REQUESTS = 429;
    public static final int INTERNAL_ERROR = 500;
    public static final int NOT_IMPLEMENTED = 501;
    public static final int UNAVAILABLE = 503;

    private static final Logger LOG = LoggerFactory.getLogger(Response.class);
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    public static Response empty(int status) {
        return new Response(status, Map.of(), Body.EMPTY);
    }

    public static Response ok(Body body) {
        return new Response(OK, Map.of(), body);
    }

    public static Response text(int status, String message) {
        return new Response(status, Map.of(), Body.text(ForeignText.shown(message, MESSAGE_LENGTH_MAX)));
    }

    /** Returns the response to a request that has failed. The values of the registry refuse bad input as an argument. */
    public static Response of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String message = String.valueOf(cause.getMessage());
        return switch (cause) {
            case RefusedException refused -> text(refused.status(), message);
            case IllegalArgumentException _ -> text(BAD_REQUEST, message);
            case GroupException _, WireException _ -> text(UNAVAILABLE, message);
            default -> {
                LOG.error("a request of a Eureka or Consul client has failed. Please report this", cause);
                yield text(INTERNAL_ERROR, "internal error: see the log of the node");
            }
        };
    }

    public Response with(Map<String, String> otherHeaders) {
        return new Response(status, otherHeaders, body);
    }
}
