package io.nemcon.agent.cli;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.agent.outbox.TargetProvider;
import io.nemcon.client.Nemcon;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/** Delivers the messages of the databases whose configuration says where to. Thread-safe. */
final class AgentOutboxes implements AutoCloseable {

    private static final String OURS = "nemcon.";
    private static final int CONNECTIONS = 2;

    private final List<OutboxDelivery> deliveries = new ArrayList<>();
    private final List<HikariDataSource> databases = new ArrayList<>();

    AgentOutboxes(Nemcon nemcon, List<ResourceAddress> resources) {
        for (ResourceAddress address : resources) {
            if (!targetOf(address).isEmpty()) {
                HikariDataSource database = open(address);
                databases.add(database);
                deliveries.add(OutboxDelivery.start(nemcon, address.name().value(), database, targetFor(address)));
            }
        }
    }

    private static String targetOf(ResourceAddress address) {
        return address.properties().getOrDefault(OURS + ResourceKey.OUTBOX, "");
    }

    /** Returns why this resource's outbox can't be delivered as configured; empty if it can, or is not to be. */
    static String whyNoTarget(ResourceAddress address) {
        if (targetOf(address).isEmpty()) {
            return "";
        }
        try {
            targetFor(address).close();
            return "";
        } catch (IllegalArgumentException wrong) {
            return "resource." + address.name() + "." + ResourceKey.OUTBOX + "=" + targetOf(address) + ": "
                    + wrong.getMessage();
        }
    }

    private static OutboxTarget targetFor(ResourceAddress address) {
        Map<String, String> settings = new HashMap<>();
        String prefix = OURS + ResourceKey.OUTBOX_PROPERTY;
        address.properties().forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                settings.put(key.substring(prefix.length()), value);
            }
        });
        for (TargetProvider one : ServiceLoader.load(TargetProvider.class, AgentOutboxes.class.getClassLoader())) {
            if (one.name().equals(targetOf(address))) {
                return one.open(settings);
            }
        }
        throw new IllegalArgumentException(
                "no library on the class path supports this outbox target; for kafka add nemcon-kafka and"
                        + " kafka-clients to the folder lib");
    }

    /** Opens no connection yet. */
    private static HikariDataSource open(ResourceAddress address) {
        HikariDataSource database = new HikariDataSource();
        database.setPoolName("outbox-" + address.name());
        database.setJdbcUrl(address.url());
        database.setUsername(address.user());
        database.setPassword(address.password());
        database.setMaximumPoolSize(CONNECTIONS);
        database.setMinimumIdle(0);
        address.properties().forEach((key, value) -> {
            if (!key.startsWith(OURS)) {
                database.addDataSourceProperty(key, value);
            }
        });
        return database;
    }

    List<OutboxHealth> health() {
        return deliveries.stream().map(OutboxDelivery::health).toList();
    }

    @Override
    public void close() {
        deliveries.forEach(OutboxDelivery::close);
        databases.forEach(HikariDataSource::close);
    }
}
