package io.nemcon.jms;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.XAConnectionFactory;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.junit.jupiter.api.Test;

class ActiveMqClassicIT extends BrokerConformance {

    private static final String URL = "vm://classic?create=false&jms.redeliveryPolicy.initialRedeliveryDelay=0";

    @Override
    protected AutoCloseable startBroker() throws Exception {
        BrokerService broker = new BrokerService();
        broker.setBrokerName("classic");
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.start();
        return broker::stop;
    }

    @Override
    protected XAConnectionFactory factory(String clientId) {
        return new ActiveMQXAConnectionFactory(clientId == null ? URL : URL + "&jms.clientID=" + clientId);
    }

    @Override
    protected boolean allowsSecondConsumerInTransaction() {
        return false;
    }

    @Override
    protected boolean delaysRedeliveryInConsumer() {
        return true;
    }

    @Test
    void sessionsOutsideOfTransactionsHaveTheSettingsOfTheXaFactory() throws Exception {
        ActiveMQXAConnectionFactory xa = new ActiveMQXAConnectionFactory("app", "secret", URL);
        xa.setTrustedPackages(List.of("shop"));
        xa.getPrefetchPolicy().setQueuePrefetch(7);

        ActiveMQConnectionFactory ordinary = (ActiveMQConnectionFactory) VendorFactory.ordinary(xa);

        assertThat(ordinary).isNotInstanceOf(XAConnectionFactory.class);
        assertThat(xa.getProperties()).containsAllEntriesOf(ordinary.getProperties());
        assertThat(ordinary.getPassword()).isEqualTo("secret");
        assertThat(ordinary.getTrustedPackages()).containsExactly("shop");
        assertThat(ordinary.getPrefetchPolicy().getQueuePrefetch()).isEqualTo(7);
    }
}
