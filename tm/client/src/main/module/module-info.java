/** Transactions, locks and services: all that an application needs beside its databases. */
module io.nemcon.client {
    requires static org.jspecify;
    requires transitive io.nemcon.core;
    requires transitive io.nemcon.node;
    requires io.nemcon.wire;
    requires transitive jakarta.transaction;
    requires transitive java.net.http;
    requires transitive java.sql;
    requires org.slf4j;

    exports io.nemcon.client;
    exports io.nemcon.client.branch;
    exports io.nemcon.client.context;
    exports io.nemcon.client.http;
    exports io.nemcon.client.incident;
    exports io.nemcon.client.internal to
            io.nemcon.agent, io.nemcon.jms, io.nemcon.kafka, io.nemcon.services, io.nemcon.servlet,
            io.nemcon.spring, io.nemcon.spring.boot,
            io.nemcon.xa;
    exports io.nemcon.client.jta;
    exports io.nemcon.client.jta.internal to
            io.nemcon.jndi, io.nemcon.spring, io.nemcon.spring.boot;
    exports io.nemcon.client.lock;
    exports io.nemcon.client.metrics;
    exports io.nemcon.client.outbox;
    exports io.nemcon.client.outbox.internal to
            io.nemcon.agent, io.nemcon.kafka;
    exports io.nemcon.client.registry;
    exports io.nemcon.client.risk;
}
