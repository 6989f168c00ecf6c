/** Addresses, keys and errors of nodes. The connections themselves are for Nemcon's own modules. */
module io.nemcon.wire {
    requires static org.jspecify;
    requires transitive io.nemcon.core;
    requires org.slf4j;

    // The Netty inside needs these.
    requires java.logging;
    requires java.management;
    requires java.naming;
    requires static jdk.jfr;
    requires jdk.unsupported;

    exports io.nemcon.wire;
    exports io.nemcon.wire.config;
    exports io.nemcon.wire.access to
            io.nemcon.server;
    exports io.nemcon.wire.credentials to
            io.nemcon.client;
    exports io.nemcon.wire.client to
            io.nemcon.client,
            io.nemcon.server;
    exports io.nemcon.wire.server to
            io.nemcon.server;
}
