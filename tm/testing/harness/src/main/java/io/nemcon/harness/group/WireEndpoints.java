package io.nemcon.harness.group;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/** Addresses of coordinator nodes on this machine. */
public final class WireEndpoints {

    private WireEndpoints() {}

    /** Returns addresses with ports that are free at this moment. */
    public static List<WireEndpoint> free(int count) throws IOException {
        return FreePorts.find(count).stream()
                .map(port -> new WireEndpoint("127.0.0.1", port))
                .toList();
    }

    /** Returns them as a configuration has them: {@code host:port}, comma-separated. */
    public static String join(List<WireEndpoint> some) {
        return some.stream().map(WireEndpoint::toString).collect(Collectors.joining(","));
    }
}
