package io.nemcon.spring.boot.cloud;

import java.net.URI;
import java.net.URISyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The address of an instance that Spring's HTTP clients can call.
 *
 * @param host in brackets if it is an IPv6 address
 */
record HttpAddress(String host, int port, boolean secure) {

    private static final int PORT_MAX = 65_535;

    static HttpAddress of(String host, int port, boolean secure) {
        boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
        return new HttpAddress(bareIpv6 ? "[" + host + "]" : host, port, secure);
    }

    /**
     * Parses {@code host:port}, or an HTTP or HTTPS URL without a path. Returns null for anything else, because the load
     * balancer would silently drop the other parts of the address.
     */
    static @Nullable HttpAddress parse(String address) {
        boolean hasScheme = address.contains("://");
        URI uri;
        try {
            uri = new URI(hasScheme ? address : "http://" + address);
        } catch (URISyntaxException malformed) {
            return null;
        }
        boolean secure = "https".equalsIgnoreCase(uri.getScheme());
        if (!(secure || "http".equalsIgnoreCase(uri.getScheme())) || !isOnlyHostAndPort(uri)) {
            return null;
        }
        int port = uri.getPort() < 0 && hasScheme ? (secure ? 443 : 80) : uri.getPort();
        return port < 1 || port > PORT_MAX ? null : new HttpAddress(uri.getHost(), port, secure);
    }

    private static boolean isOnlyHostAndPort(URI uri) {
        return uri.getHost() != null
                && uri.getRawUserInfo() == null
                && (uri.getRawPath().isEmpty() || uri.getRawPath().equals("/"))
                && uri.getRawQuery() == null
                && uri.getRawFragment() == null;
    }

    URI uri() {
        return URI.create((secure ? "https://" : "http://") + host + ":" + port);
    }

    /** Returns the form that the registry stores. */
    @Override
    public String toString() {
        return (secure ? "https://" : "") + host + ":" + port;
    }
}
