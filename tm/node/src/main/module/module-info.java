/**
 * Errors and consistency levels of requests to a group, and the state of its log. The node itself is for Nemcon's own
 * modules.
 */
module io.nemcon.node {
    requires static org.jspecify;
    requires transitive io.nemcon.core;
    requires org.slf4j;

    exports io.nemcon.node;
    exports io.nemcon.node.log;
    exports io.nemcon.node.watch;
    exports io.nemcon.node.budget to
            io.nemcon.server;
    exports io.nemcon.node.files to
            io.nemcon.server,
            io.nemcon.xa;
    exports io.nemcon.node.forward to
            io.nemcon.client,
            io.nemcon.server;
    exports io.nemcon.node.health to
            io.nemcon.agent,
            io.nemcon.server;
    exports io.nemcon.node.host to
            io.nemcon.agent,
            io.nemcon.client,
            io.nemcon.server,
            io.nemcon.spring.boot,
            io.nemcon.xa;
    exports io.nemcon.node.internal to
            io.nemcon.client,
            io.nemcon.server;
    exports io.nemcon.node.log.local to
            io.nemcon.client,
            io.nemcon.server,
            io.nemcon.takeover;
    exports io.nemcon.node.recent to
            io.nemcon.agent,
            io.nemcon.client,
            io.nemcon.server;
}
