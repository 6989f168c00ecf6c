package io.nemcon.protocols.registry;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address of an instance, in the parts that Eureka and Consul keep.
 *
 * @param host a name or a numeric address, without brackets
 */
public record Location(String host, int port, boolean secure) {
    public static final int PORT_MAX = 65_535;

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}_.:%-]{1,253}");

    /** {@link URI} has no host if the name has an underscore, as those of containers do. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:(https?)://)?(?:\\[([0-9a-f:.]{2,45})]|([\\p{L}\\p{N}_.-]{1,253}))(?::([0-9]{1,5}))?(?:[/?].*)?",
            Pattern.CASE_INSENSITIVE);

    public Location {
        host = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        if (!HOST.matcher(host).matches()) {
            throw new IllegalArgumentException("'" + host + "' is not a host name or a numeric address");
        }
    }

    /** Reads {@code host:port} or an HTTP URL, whose path is ignored. Returns null for any other address. */
    public static @Nullable Location parse(String address) {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches() || parts.group(1) == null && parts.group(4) == null) {
            return null;
        }
        boolean secure = "https".equalsIgnoreCase(parts.group(1));
        int port = parts.group(4) != null ? Integer.parseInt(parts.group(4)) : secure ? HTTPS_PORT : HTTP_PORT;
        return port == 0 || port > PORT_MAX
                ? null
                : new Location(parts.group(2) == null ? parts.group(3) : parts.group(2), port, secure);
    }

    /** Returns {@code host:port}. */
    public String authority() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    /** Returns the address as the registry keeps it. */
    public String address() {
        return (secure ? "https://" : "") + authority();
    }
}
