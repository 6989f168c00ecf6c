package io.nemcon.protocols.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request without its headers, as a node can forward it to the leader. Immutable.
 *
 * @param uri the path and the query as they were sent. The query may contain a token, so it must not be logged
 * @param caller the numeric address of the client
 * @param credential the name of the credential with which the client has logged in; empty if it has no named one
 * @param path the decoded segments of the path, without empty ones
 */
public record Request(
        String method,
        String uri,
        String caller,
        String body,
        String credential,
        List<String> path,
        Map<String, List<String>> parameters) {

    /** @throws RefusedException if the URI has a malformed escape */
    public Request(String method, String uri, String caller, String body) {
        this(method, uri, caller, body, "");
    }

    private Request(String method, String uri, String caller, String body, String credential) {
        long parts = uri.chars()
                .filter(one -> one == '&' || one == ';' || one == '/')
                .count();
        Capacity.warnIfNear("parametersMax", HttpLimits.PARAMETERS_MAX, parts, caller);
        if (parts >= HttpLimits.PARAMETERS_MAX) {
            throw RefusedException.limit(Response.BAD_REQUEST, "parametersMax", HttpLimits.PARAMETERS_MAX);
        }
        Map<String, List<String>> parameters;
        List<String> path;
        try {
            QueryStringDecoder decoder = new QueryStringDecoder(uri);
            parameters = decoder.parameters();
            path = Stream.of(decoder.rawPath().split("/"))
                    .filter(segment -> !segment.isEmpty())
                    .map(segment -> QueryStringDecoder.decodeComponent(segment.replace("+", "%2B")))
                    .toList();
        } catch (IllegalArgumentException malformed) { // its message would repeat the URI, which may have a token
            throw RefusedException.badRequest("the URI has a malformed percent escape");
        }
        this(method, uri, caller, body, credential, path, parameters);
    }

    /** Returns the first value of a query parameter; null if it is missing. */
    public @Nullable String parameter(String name) {
        List<String> values = parameters.get(name);
        return values == null ? null : values.get(0);
    }

    public Request from(String otherCaller) {
        return new Request(method, uri, otherCaller, body, credential);
    }

    public Request withCredential(String name) {
        return name.equals(credential) ? this : new Request(method, uri, caller, body, name);
    }

    /** @throws RefusedException if the request has another method */
    public void requireMethod(String wanted) {
        if (!method.equals(wanted)) {
            throw new RefusedException(Response.METHOD_NOT_ALLOWED, "this path needs the method " + wanted);
        }
    }

    /** Leaves out the query and the body, which may contain secrets. */
    @Override
    public String toString() {
        return method + " from " + caller;
    }
}
