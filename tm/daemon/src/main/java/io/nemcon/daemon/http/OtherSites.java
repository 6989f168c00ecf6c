package io.nemcon.daemon.http;

import com.sun.net.httpserver.Headers;
import io.nemcon.protocols.http.ServerExchange;
import java.net.URI;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what a browser sends because another web site told it to. Such a request comes from a machine that may
 * connect, and perhaps with the login of somebody who knows nothing of it. Programs other than browsers pass.
 */
final class OtherSites {

    private static final Set<String> HARMLESS = Set.of("GET", "HEAD");

    /** An address can't be had by a site that wants its own name to lead here. */
    private static final Pattern ADDRESS = Pattern.compile("\\[.*]|[0-9.]+");

    private final @Nullable Set<String> names;

    /** @param names host names that lead here; null for any name */
    OtherSites(@Nullable Set<String> names) {
        this.names = names == null
                ? null
                : names.stream().map(name -> name.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    void check(ServerExchange exchange) throws HttpRefusal {
        Headers headers = exchange.requestHeaders();
        String host = headers.getFirst("Host");
        if (host != null && !isOurs(host.replaceFirst(":\\d*$", "").toLowerCase(Locale.ROOT))) {
            throw new HttpRefusal(
                    HttpStatus.MISDIRECTED,
                    "the Host header " + host + " is not allowed: if this port is reached by that name, add the name"
                            + " to http.names");
        }
        if (isFromElsewhere(exchange.method(), headers, host)) {
            throw new HttpRefusal(
                    HttpStatus.FORBIDDEN,
                    "cross-site request refused: only pages served by this port may send" + " requests to it");
        }
    }

    private boolean isOurs(String host) {
        return names == null
                || host.equals("localhost")
                || host.endsWith(".localhost")
                || ADDRESS.matcher(host).matches()
                || names.contains(host);
    }

    /** By what browsers say about a request, or else by the page that it is from. Links from anywhere may lead here. */
    private static boolean isFromElsewhere(String method, Headers headers, @Nullable String host) {
        boolean harmless = HARMLESS.contains(method);
        String site = headers.getFirst("Sec-Fetch-Site");
        if (site != null) {
            boolean ours = site.equals("same-origin") || site.equals("none");
            return !ours && !(harmless && "navigate".equals(headers.getFirst("Sec-Fetch-Mode")));
        }
        String origin = headers.getFirst("Origin");
        return !harmless && origin != null && !isAt(origin, host);
    }

    private static boolean isAt(String origin, @Nullable String host) {
        try {
            return host != null && host.equalsIgnoreCase(URI.create(origin).getAuthority());
        } catch (IllegalArgumentException none) {
            return false;
        }
    }
}
