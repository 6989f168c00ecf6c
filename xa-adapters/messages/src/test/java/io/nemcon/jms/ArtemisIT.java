package io.nemcon.jms;

import jakarta.jms.XAConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

class ArtemisIT extends BrokerConformance {

    private BrokerInMemory broker;

    @Override
    protected AutoCloseable startBroker() throws Exception {
        broker = new BrokerInMemory();
        return broker;
    }

    @Override
    protected XAConnectionFactory factory(String clientId) {
        ActiveMQXAConnectionFactory factory = broker.factory();
        factory.setClientID(clientId);
        return factory;
    }
}
