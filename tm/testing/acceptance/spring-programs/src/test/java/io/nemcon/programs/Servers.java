package io.nemcon.programs;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.springframework.jdbc.core.JdbcTemplate;

/** What all applications share: a database server, a broker, a coordinator, and a client that calls services. */
final class Servers implements AutoCloseable {

    final String group = FreePorts.address();
    final String brokerUrl = "tcp://127.0.0.1:" + FreePorts.port();
    final Nemcon caller;

    private final PostgresServer postgres;
    private final EmbeddedActiveMQ broker;
    private final TmServer node;

    Servers(Path folder) throws Exception {
        postgres = PostgresServer.builder()
                .setting("max_connections", "200")
                .setting("max_prepared_transactions", "20")
                .start();
        new JdbcTemplate(postgres.admin()).execute("create role shop login");

        ConfigurationImpl settings = new ConfigurationImpl();
        settings.setBrokerInstance(folder.resolve("broker").toFile());
        settings.setPersistenceEnabled(false)
                .setSecurityEnabled(false)
                .setJMXManagementEnabled(false)
                .setMaxDiskUsage(-1)
                .addAcceptorConfiguration("tcp", brokerUrl)
                .addAddressSetting("#", new AddressSettings().setMaxDeliveryAttempts(1));
        broker = new EmbeddedActiveMQ().setConfiguration(settings).start();

        List<String> ofNode = List.of("node.listen=" + group, "data.folder=" + folder.resolve("node"));
        node = new TmServer(NodeConfig.read(null, Map.of(), ofNode), "test");
        node.start();
        caller = Nemcon.open(NemconConfig.group(group).name("caller").requestTimeout(Duration.ofMinutes(1)));
    }

    /** Returns the URL of a new database. */
    String newDatabase(String name) {
        new JdbcTemplate(postgres.admin()).execute("create database " + name + " owner shop");
        return postgres.url("shop", name);
    }

    @Override
    @SuppressWarnings("try") // The resources only have to be closed.
    public void close() throws Exception {
        try (postgres;
                AutoCloseable messages = broker::stop;
                node) {
            caller.close();
        }
    }
}
