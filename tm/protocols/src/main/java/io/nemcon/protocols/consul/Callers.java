package io.nemcon.protocols.consul;

import static java.util.Objects.requireNonNull;

import io.nemcon.protocols.http.Networks;
import io.nemcon.protocols.http.RefusedException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the address of the client behind trusted load balancers. Immutable. */
record Callers(Networks proxies) {
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.+)](?::[0-9]+)?|([0-9.]+):[0-9]+");

    /**
     * Each proxy appends the address that it saw. So the last address that is no trusted proxy is the client's, and those
     * before it may be forged.
     *
     * @param forwardedFor the values of the header {@code X-Forwarded-For}
     * @throws RefusedException if a trusted proxy has named something else than an address
     */
    String of(String peer, List<String> forwardedFor) {
        if (proxies.isEmpty()) {
            return peer;
        }
        List<String> hops = forwardedFor.stream()
                .flatMap(value -> Stream.of(value.split(",")))
                .toList();
        InetAddress caller = requireNonNull(Networks.numeric(peer));
        for (int i = hops.size() - 1; i >= 0 && proxies.contain(caller); i--) {
            caller = addressOf(hops.get(i).strip());
        }
        return Networks.textOf(caller);
    }

    private static InetAddress addressOf(String hop) {
        Matcher withPort = WITH_PORT.matcher(hop);
        InetAddress address = Networks.numeric(
                withPort.matches() ? Objects.requireNonNullElse(withPort.group(1), withPort.group(2)) : hop);
        if (address == null) {
            throw RefusedException.badRequest("the header X-Forwarded-For has a value that is not a numeric address");
        }
        return address;
    }
}
