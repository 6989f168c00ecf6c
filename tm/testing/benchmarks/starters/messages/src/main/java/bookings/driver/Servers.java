package bookings.driver;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.database.PostgresServer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.activemq.artemis.api.core.Interceptor;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

/** The database server and the broker that all applications share. Both force every commit to disk. */
final class Servers implements AutoCloseable {

    final PostgresServer postgres;
    final String brokerUrl = "tcp://127.0.0.1:" + FreePorts.port();

    /** The number of branches that the broker was asked to prepare. */
    final AtomicLong brokerPrepares = new AtomicLong();

    private final EmbeddedActiveMQ broker;

    Servers(Path folder) throws Exception {
        postgres = PostgresServer.builder()
                .setting("max_connections", "100")
                .setting("max_prepared_transactions", "100")
                .start();
        ConfigurationImpl settings = new ConfigurationImpl();
        settings.setBrokerInstance(folder.toFile());
        settings.setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1)
                .setJournalType(JournalType.NIO)
                .setJournalBufferTimeout_NIO(0) // its default wait of 3 ms for each write would hide all differences
                .addAcceptorConfiguration("tcp", brokerUrl);
        broker = new EmbeddedActiveMQ().setConfiguration(settings).start();
        broker.getActiveMQServer().getRemotingService().addIncomingInterceptor((Interceptor) (packet, connection) -> {
            if (packet.getType() == PacketImpl.SESS_XA_PREPARE) {
                brokerPrepares.incrementAndGet();
            }
            return true;
        });
    }

    Queue createQueue(String name) throws Exception {
        return broker.getActiveMQServer().createQueue(QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST));
    }

    @Override
    public void close() throws Exception {
        try (postgres) {
            broker.stop();
        }
    }
}
