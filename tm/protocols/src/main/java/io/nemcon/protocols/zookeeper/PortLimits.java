package io.nemcon.protocols.zookeeper;

/** The limits of one node's port. */
final class PortLimits {

    /** Size of one request. ZooKeeper's default is the same. */
    static final int REQUEST_BYTES_MAX = 0xfffff;

    static final int CONNECTIONS_MAX = 10_000;

    /** Unanswered requests of one connection. At this limit and the next one, the port stops reading from it. */
    static final int REQUESTS_PER_CONNECTION_MAX = 256;

    static final int REQUEST_BYTES_PER_CONNECTION_MAX = 2 * 1024 * 1024;

    /** Unanswered requests of all connections. Beyond it, a connection with more than a small backlog is closed. */
    static final long REQUEST_BYTES_TOTAL_MAX = 64L * 1024 * 1024;

    /** Replies and notifications that one client has not read. Beyond it, the connection is closed. */
    static final long UNSENT_BYTES_PER_CONNECTION_MAX = 32L * 1024 * 1024;

    /** The same for all connections. Beyond it, a connection with more than a small backlog is closed. */
    static final long UNSENT_BYTES_TOTAL_MAX = 128L * 1024 * 1024;

    /** The backlog that a connection may have while a total is exceeded, so that a flood does not close the others. */
    static final int SMALL_BACKLOG_BYTES = 8 * 1024;

    /** Requests a second for each processor while the group has transactions, weighted as {@link Throttle} says. */
    static final int THROTTLED_REQUESTS_PER_PROCESSOR_MAX = 2_000;

    /** Memory of all watches. */
    static final long WATCH_BYTES_MAX = 64L * 1024 * 1024;

    /** Identities with which one connection has logged in. */
    static final int IDENTITIES_MAX = 16;

    /** Size of the credentials of one login. */
    static final int CREDENTIALS_BYTES_MAX = 1024;

    /** Time that a new connection has for its TLS handshake and its first packet. */
    static final int HANDSHAKE_TIMEOUT_MS = 10_000;

    private PortLimits() {}
}
