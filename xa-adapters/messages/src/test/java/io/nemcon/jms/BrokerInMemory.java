package io.nemcon.jms;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

/** ActiveMQ Artemis in the test's own process, without a disk or a port. */
final class BrokerInMemory implements AutoCloseable {

    private static final AtomicInteger BROKERS = new AtomicInteger();

    private final String url = "vm://" + BROKERS.incrementAndGet();
    private final EmbeddedActiveMQ server = new EmbeddedActiveMQ();

    BrokerInMemory() throws Exception {
        server.setConfiguration(new ConfigurationImpl()
                .setSecurityEnabled(false)
                .setPersistenceEnabled(false)
                .setJMXManagementEnabled(false)
                .addAcceptorConfiguration("vm", url));
        server.start();
    }

    String url() {
        return url;
    }

    ActiveMQXAConnectionFactory factory() {
        return new ActiveMQXAConnectionFactory(url);
    }

    /** Number of branches that are prepared. */
    int prepared() {
        return server.getActiveMQServer()
                .getResourceManager()
                .getPreparedTransactions()
                .size();
    }

    /** Number of sessions that clients have open. */
    int sessions() {
        return server.getActiveMQServer().getSessions().size();
    }

    /** Ends all connections, as a network that breaks. */
    void breakConnections() {
        server.getActiveMQServer()
                .getRemotingService()
                .getConnections()
                .forEach(connection -> connection.fail(
                        new org.apache.activemq.artemis.api.core.ActiveMQNotConnectedException("the network broke")));
    }

    @Override
    public void close() throws Exception {
        server.stop();
    }
}
