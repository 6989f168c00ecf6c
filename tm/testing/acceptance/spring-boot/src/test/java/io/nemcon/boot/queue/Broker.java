package io.nemcon.boot.queue;

import io.nemcon.fixtures.process.FreePorts;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.region.policy.PolicyEntry;
import org.apache.activemq.broker.region.policy.PolicyMap;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.store.kahadb.KahaDBStore;

/**
 * A broker on a loopback port, whose messages survive a restart. Both kinds give a queue the same settings by the first
 * part of its name.
 */
abstract class Broker {

    static final String EXCLUSIVE = "exclusive.";
    static final String WITHOUT_PREFETCH = "unbuffered.";
    static final String DELAYED_REDELIVERY = "delayed.";
    static final String DEAD_LETTERS = "ActiveMQ.DLQ";
    static final Duration REDELIVERY_DELAY = Duration.ofMillis(200);
    static final int DELIVERIES = 3;

    final String url;
    final Path folder;

    private Broker(Path folder) throws IOException {
        this.url = "tcp://127.0.0.1:" + FreePorts.port();
        this.folder = folder;
    }

    abstract void start() throws Exception;

    abstract void stop() throws Exception;

    /** The properties with which Spring Boot connects to it. */
    abstract List<String> properties();

    /** Returns a factory of the broker's own client, without XA. */
    abstract ConnectionFactory client();

    static final class Artemis extends Broker {

        private EmbeddedActiveMQ server;

        Artemis(Path folder) throws IOException {
            super(folder);
        }

        @Override
        void start() throws Exception {
            ConfigurationImpl settings = new ConfigurationImpl();
            settings.setBrokerInstance(folder.toFile());
            settings.setSecurityEnabled(false)
                    .setJMXManagementEnabled(false)
                    .setMaxDiskUsage(-1)
                    .setJournalType(JournalType.NIO)
                    .setJournalDatasync(false)
                    .setJournalBufferTimeout_NIO(0)
                    .setJournalFileSize(1 << 20)
                    .addAcceptorConfiguration("tcp", url)
                    .addAddressSetting(
                            "#",
                            new AddressSettings()
                                    .setMaxDeliveryAttempts(DELIVERIES)
                                    .setDeadLetterAddress(SimpleString.of(DEAD_LETTERS)))
                    .addAddressSetting(EXCLUSIVE + "#", new AddressSettings().setDefaultExclusiveQueue(true))
                    .addAddressSetting(WITHOUT_PREFETCH + "#", new AddressSettings().setDefaultConsumerWindowSize(0))
                    .addAddressSetting(
                            DELAYED_REDELIVERY + "#",
                            new AddressSettings().setRedeliveryDelay(REDELIVERY_DELAY.toMillis()))
                    .addQueueConfiguration(QueueConfiguration.of(DEAD_LETTERS).setRoutingType(RoutingType.ANYCAST));
            server = new EmbeddedActiveMQ().setConfiguration(settings).start();
        }

        @Override
        void stop() throws Exception {
            server.stop();
        }

        @Override
        List<String> properties() {
            return List.of(
                    "spring.artemis.mode=native",
                    "spring.artemis.embedded.enabled=false",
                    "spring.artemis.broker-url=" + url);
        }

        @Override
        ConnectionFactory client() {
            return new ActiveMQConnectionFactory(url);
        }
    }

    static final class Classic extends Broker {

        private BrokerService server;

        Classic(Path folder) throws IOException {
            super(folder);
        }

        @Override
        void start() throws Exception {
            PolicyEntry exclusive = new PolicyEntry();
            exclusive.setAllConsumersExclusiveByDefault(true);
            PolicyEntry unbuffered = new PolicyEntry();
            unbuffered.setQueuePrefetch(0);
            PolicyMap policies = new PolicyMap();
            policies.put(new ActiveMQQueue(EXCLUSIVE + ">"), exclusive);
            policies.put(new ActiveMQQueue(WITHOUT_PREFETCH + ">"), unbuffered);
            KahaDBStore store = new KahaDBStore();
            store.setDirectory(folder.resolve("store").toFile());
            store.setJournalDiskSyncStrategy("never");
            store.setJournalMaxFileLength(1 << 20);
            server = new BrokerService();
            server.setDataDirectoryFile(folder.toFile());
            server.setPersistenceAdapter(store);
            server.setDestinationPolicy(policies);
            server.setUseJmx(false);
            server.setUseShutdownHook(false);
            server.addConnector(url);
            server.start();
        }

        @Override
        void stop() throws Exception {
            server.stop();
        }

        private String clientUrl() {
            return url + "?jms.redeliveryPolicy.maximumRedeliveries=" + (DELIVERIES - 1)
                    + "&jms.redeliveryPolicy.initialRedeliveryDelay=" + REDELIVERY_DELAY.toMillis()
                    + "&jms.redeliveryPolicy.redeliveryDelay=" + REDELIVERY_DELAY.toMillis();
        }

        @Override
        List<String> properties() {
            return List.of("spring.activemq.broker-url=" + clientUrl());
        }

        @Override
        ConnectionFactory client() {
            return new org.apache.activemq.ActiveMQConnectionFactory(clientUrl());
        }
    }
}
