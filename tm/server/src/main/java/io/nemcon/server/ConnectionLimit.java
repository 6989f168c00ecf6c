package io.nemcon.server;

import com.sun.management.UnixOperatingSystemMXBean;
import io.nemcon.wire.WireLimits;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps a node's connections within the process's limit of open files. A node that has no file descriptor left cannot
 * read its log, and stops.
 */
final class ConnectionLimit {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

    /** Descriptors for the log, snapshots, libraries and the HTTP port. */
    private static final long RESERVED = 1_024;

    private ConnectionLimit() {}

    /** Returns the configured limit, or a lower one if this process may not open enough files. */
    static int of(int configured) {
        long files = openFilesMax();
        int limit = within(configured, files);
        if (limit < configured) {
            // few groups need the default, and many desktop systems allow less
            LOG.atLevel(configured == WireLimits.defaults().connectionsMax() ? Level.INFO : Level.WARN)
                    .log(
                            "this node accepts only {} connections instead of node.connectionsMax={}, because the process may"
                                    + " open only {} files; raise that limit to {} (ulimit -n, or LimitNOFILE in systemd), or"
                                    + " lower node.connectionsMax",
                            limit,
                            configured,
                            files,
                            RESERVED + configured + (configured + 3) / 4);
        }
        return limit;
    }

    /** Connections in their handshake take up to a quarter more. At most half of the descriptors are reserved. */
    static int within(int configured, long files) {
        long usable = files - Math.min(RESERVED, files / 2);
        return (int) Math.min(configured, Math.max(1, Math.min(usable, Integer.MAX_VALUE) * 4 / 5));
    }

    private static long openFilesMax() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? unix.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }
}
