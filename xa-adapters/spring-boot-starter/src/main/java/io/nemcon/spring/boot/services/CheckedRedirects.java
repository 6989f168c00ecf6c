package io.nemcon.spring.boot.services;

import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.InterceptingClientHttpRequestFactory;

/**
 * Follows the redirects of the requests that carry a transaction, in place of the HTTP library. The transaction's
 * headers go only to the same server, and to services that take part. Thread-safe.
 *
 * @param direct gives a factory that follows no redirects
 */
record CheckedRedirects(Supplier<ClientHttpRequestFactory> direct, Predicate<URI> takesPart)
        implements ClientHttpRequestInterceptor {

    static final String BUILDER = "org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder";

    private static final int REDIRECTS_MAX = 5;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private static final List<String> OF_ONE_SERVER =
            List.of(HttpHeaders.AUTHORIZATION, HttpHeaders.COOKIE, HttpHeaders.HOST);
    private static final List<String> OF_BODY =
            List.of(HttpHeaders.CONTENT_LENGTH, HttpHeaders.CONTENT_TYPE, HttpHeaders.CONTENT_ENCODING);

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        if (request.getHeaders().getFirst(TransactionContext.HEADER) == null) {
            return execution.execute(request, body);
        }
        Attempt attempt = new Attempt(request, body);
        ClientHttpResponse answer = attempt.send();
        for (int followed = 0; followed < REDIRECTS_MAX && attempt.redirect(answer); followed++) {
            answer.close();
            try {
                answer = attempt.send();
            } catch (IOException failed) {
                // As a cause, a failure to connect would say that no service was reached.
                IOException afterRedirect = new IOException("the request has failed after a redirect: " + failed);
                afterRedirect.addSuppressed(failed);
                throw afterRedirect;
            }
        }
        return answer;
    }

    /** The request as it is sent next. */
    private final class Attempt {
        private final Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        private HttpMethod method;
        private URI address;
        private byte[] body;

        Attempt(HttpRequest request, byte[] body) {
            request.getHeaders().forEach(headers::put);
            this.method = request.getMethod();
            this.address = request.getURI();
            this.body = body;
        }

        ClientHttpResponse send() throws IOException {
            // This factory passes the body on as a repeatable one, which authentication and retries need.
            ClientHttpRequest request =
                    new InterceptingClientHttpRequestFactory(direct.get(), List.of()).createRequest(address, method);
            headers.forEach((name, values) ->
                    values.forEach(value -> request.getHeaders().add(name, value)));
            request.getBody().write(body);
            return request.execute();
        }

        /** Becomes the request that the answer asks for. Returns false if that is no redirect to follow. */
        boolean redirect(ClientHttpResponse answer) throws IOException {
            int status = answer.getStatusCode().value();
            URI next = REDIRECTS.contains(status) ? targetOf(answer) : null;
            if (next == null) {
                return false;
            }
            if (!isSameServer(next)) {
                OF_ONE_SERVER.forEach(headers::remove);
                if (!takesPart.test(next)) {
                    ServiceCall.HEADERS.forEach(headers::remove);
                }
            }
            if (status == 303 ? !method.equals(HttpMethod.HEAD) : status < 303 && method.equals(HttpMethod.POST)) {
                method = HttpMethod.GET;
                body = new byte[0];
                OF_BODY.forEach(headers::remove);
            }
            address = next;
            return true;
        }

        /** Returns null if there is no valid address, or if it would leave TLS. */
        private @Nullable URI targetOf(ClientHttpResponse answer) {
            try {
                URI location = answer.getHeaders().getLocation();
                URI next = location == null ? null : address.resolve(location);
                return next != null && ("https".equalsIgnoreCase(next.getScheme()) || hasSameScheme(next))
                        ? next
                        : null;
            } catch (IllegalArgumentException malformed) {
                return null; // The application gets the redirect.
            }
        }

        private boolean isSameServer(URI next) {
            return hasSameScheme(next) && Objects.equals(address.getRawAuthority(), next.getRawAuthority());
        }

        private boolean hasSameScheme(URI next) {
            return String.valueOf(address.getScheme()).equalsIgnoreCase(next.getScheme());
        }
    }
}
