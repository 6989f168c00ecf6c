/**
 * Ids, and the values that applications see of transactions and services. The ledger itself is for Nemcon's own
 * modules.
 */
module io.nemcon.core {
    requires static org.jspecify;
    requires roaringbitmap;

    exports io.nemcon.core.commit;
    exports io.nemcon.core.id;
    exports io.nemcon.core.protocol;
    exports io.nemcon.core.calls to
            io.nemcon.client,
            io.nemcon.node,
            io.nemcon.server;
    exports io.nemcon.core.check to
            io.nemcon.node,
            io.nemcon.server;
    exports io.nemcon.core.codec to
            io.nemcon.client,
            io.nemcon.node,
            io.nemcon.server,
            io.nemcon.xa;
    exports io.nemcon.core.deadlock to
            io.nemcon.client,
            io.nemcon.node,
            io.nemcon.server,
            io.nemcon.xa;
    exports io.nemcon.core.lease to
            io.nemcon.node;
    exports io.nemcon.core.ledger to
            io.nemcon.node,
            io.nemcon.server;
    exports io.nemcon.core.recovery to
            io.nemcon.agent,
            io.nemcon.xa;
    exports io.nemcon.core.retry to
            io.nemcon.client,
            io.nemcon.wire;
    exports io.nemcon.core.text to
            io.nemcon.agent,
            io.nemcon.client,
            io.nemcon.jms,
            io.nemcon.kafka,
            io.nemcon.node,
            io.nemcon.server,
            io.nemcon.services,
            io.nemcon.spring.boot,
            io.nemcon.wire,
            io.nemcon.xa;
}
