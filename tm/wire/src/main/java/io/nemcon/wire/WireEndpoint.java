package io.nemcon.wire;

import java.util.Collection;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Host and port of a server. Immutable. {@link #toString} gives what {@link #parse} reads, with an IPv6 address in
 * brackets.
 *
 * <p>Host names are compared without case, as in DNS. The spelling is kept, because the log of a group identifies its
 * members by it.
 */
public record WireEndpoint(String host, int port) {

    private static final int PORT_MAX = 65_535;
    private static final Pattern SHAPE =
            Pattern.compile("(?:\\[([0-9A-Fa-f:.]+(?:%[\\w.-]+)?)]|([^\\s:;,/\\[\\]]+)):(\\d{1,5})");

    private static final Pattern WITHOUT_PORT = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[^\\s:;,/\\[\\]]+):?");

    public WireEndpoint {
        if (host.isBlank()) {
            throw new IllegalArgumentException("an endpoint needs a host");
        }
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException(
                    "port " + port + " of host " + host + " is not between 1 and " + PORT_MAX);
        }
    }

    /** Reads {@code host:port}, {@code 10.0.0.1:port} or {@code [::1]:port}. */
    public static WireEndpoint parse(String hostPort) {
        Matcher matcher = SHAPE.matcher(hostPort.trim());
        if (!matcher.matches()) {
            throw new IllegalArgumentException("\"" + hostPort + "\" is not host:port" + advice(hostPort.trim()));
        }
        String host = matcher.group(1) != null ? matcher.group(1) : matcher.group(2);
        return new WireEndpoint(host, Integer.parseInt(matcher.group(3)));
    }

    private static String advice(String text) {
        if (text.isEmpty()) {
            return ": an address is missing; check for a comma too many";
        }
        if (text.contains(";")) {
            return ": separate addresses with commas, not semicolons";
        }
        if (text.contains("://")) {
            return ": leave out the scheme " + text.substring(0, text.indexOf("://")) + "://";
        }
        if (text.contains("/")) {
            return ": leave out the slash and what follows it";
        }
        if (text.contains(",")) {
            return ": only one address is allowed here";
        }
        if (text.chars().anyMatch(Character::isWhitespace)) {
            return ": an address has no spaces, and addresses are separated with commas";
        }
        Matcher host = WITHOUT_PORT.matcher(text);
        if (!host.matches()) {
            return " (an IPv6 address goes in brackets, as in [::1]:7650)";
        }
        return text.chars().allMatch(Character::isDigit)
                ? ": the host is missing, as in 127.0.0.1:" + text
                : ": the port is missing, as in " + host.group(1) + ":7650";
    }

    /** Returns this endpoint as it is spelled among those; itself if it is not among them. */
    public WireEndpoint spelledAsIn(Collection<WireEndpoint> known) {
        return known.stream().filter(this::equals).findFirst().orElse(this);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WireEndpoint that
                && port == that.port
                && lowerCaseHost().equals(that.lowerCaseHost());
    }

    @Override
    public int hashCode() {
        return lowerCaseHost().hashCode() * 31 + port;
    }

    private String lowerCaseHost() {
        return host.toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
