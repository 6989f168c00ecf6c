package io.nemcon.daemon.agent;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.agent.outbox.TargetProvider;
import io.nemcon.client.Nemcon;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.BiFunction;

/** Delivers the messages of the databases whose configuration says where to. Thread-safe. */
final class AgentOutboxes implements AutoCloseable {

    private static final String OURS = "nemcon.";
    private static final int CONNECTIONS = 2;

    private final List<OutboxDelivery> deliveries = new ArrayList<>();
    private final List<HikariDataSource> databases = new ArrayList<>();

    AgentOutboxes(Nemcon nemcon, List<ResourceAddress> resources) {
        for (ResourceAddress address : resources) {
            if (!targetOf(address).isEmpty()) {
                OutboxSettings settings = settingsOf(address);
                HikariDataSource database = open(address);
                databases.add(database);
                deliveries.add(
                        OutboxDelivery.start(nemcon, address.name().value(), database, targetFor(address), settings));
            }
        }
    }

    private static String targetOf(ResourceAddress address) {
        return address.properties().getOrDefault(OURS + ResourceKey.OUTBOX, "");
    }

    /** Returns why this resource's outbox can't be delivered as configured; empty if it can, or is not to be. */
    static String whyNoTarget(ResourceAddress address) {
        try {
            settingsOf(address);
        } catch (IllegalArgumentException wrong) {
            return String.valueOf(wrong.getMessage());
        }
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

    /** @throws IllegalArgumentException if a value is wrong, or has no effect; the message names its key */
    static OutboxSettings settingsOf(ResourceAddress address) {
        OutboxSettings settings = OutboxSettings.defaults();
        settings =
                apply(address, ResourceKey.OUTBOX_CONCURRENCY, settings, (to, value) -> to.concurrency(number(value)));
        settings = apply(address, ResourceKey.OUTBOX_OWNER, settings, OutboxSettings::owner);
        settings = apply(
                address,
                ResourceKey.OUTBOX_OTHER_OWNERS,
                settings,
                (to, value) -> to.otherOwners(List.of(value.split("\\s*,\\s*", -1))));
        return apply(address, ResourceKey.OUTBOX_ADOPT, settings, (to, value) -> to.adopt(flag(value)));
    }

    private static OutboxSettings apply(
            ResourceAddress address,
            String field,
            OutboxSettings settings,
            BiFunction<OutboxSettings, String, OutboxSettings> setter) {
        String value = address.properties().get(OURS + field);
        if (value == null) {
            return settings;
        }
        String setting = new ResourceKey(address.name().value(), field).key() + "=" + value;
        if (targetOf(address).isEmpty()) {
            throw new IllegalArgumentException(setting + " has no effect, because "
                    + new ResourceKey(address.name().value(), ResourceKey.OUTBOX).key() + " is not set");
        }
        try {
            return setter.apply(settings, value.strip());
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(setting + ": " + wrong.getMessage(), wrong);
        }
    }

    private static int number(String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException wrong) {
            throw new IllegalArgumentException(
                    "the value must be a number from 1 to " + OutboxSettings.CONCURRENCY_MAX, wrong);
        }
    }

    private static boolean flag(String value) {
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException("the value must be true or false");
        }
        return value.equals("true");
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
