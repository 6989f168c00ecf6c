package io.nemcon.spring.boot.outbox;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxHealth;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Publishes the application's outboxes under the names that standalone agents use, so that the same alerts apply. */
final class OutboxMeters implements SmartInitializingSingleton {

    private static final double SECOND_MS = 1_000;

    private record Meter(String name, @Nullable String unit, String what, ToDoubleFunction<OutboxHealth> value) {}

    private static final List<Meter> GAUGES = List.of(
            new Meter("active", null, "1 while this application delivers the messages", now -> now.active() ? 1 : 0),
            new Meter(
                    "healthy",
                    null,
                    "0 if delivery has a problem, which the log describes",
                    now -> now.isHealthy() ? 1 : 0),
            new Meter("waiting", null, "Messages that are not delivered yet", OutboxHealth::waiting),
            new Meter("failing", null, "Messages whose delivery failed, and is being retried", OutboxHealth::failing),
            new Meter(
                    "lag",
                    "seconds",
                    "Time since the oldest message that is not delivered was sent",
                    now -> now.oldestMs() / SECOND_MS));

    private final OutboxDeliveries deliveries;
    private final ObjectProvider<MeterRegistry> registry;

    /** It is no MeterBinder, because the registry would then need the target, which may well need the registry. */
    OutboxMeters(OutboxDeliveries deliveries, ObjectProvider<MeterRegistry> registry) {
        this.deliveries = deliveries;
        this.registry = registry;
    }

    @Override
    public void afterSingletonsInstantiated() {
        MeterRegistry meters = registry.getIfUnique();
        if (meters != null) {
            deliveries.onEach(delivery -> register(delivery, meters));
        }
    }

    private static void register(OutboxDelivery delivery, MeterRegistry meters) {
        String resource = delivery.health().resource();
        for (Meter meter : GAUGES) {
            Gauge.builder(
                            "nemcon.outbox." + meter.name(),
                            delivery,
                            of -> meter.value().applyAsDouble(of.health()))
                    .description(meter.what())
                    .baseUnit(meter.unit())
                    .tag("resource", resource)
                    .register(meters);
        }
        FunctionCounter.builder(
                        "nemcon.outbox.delivered", delivery, of -> of.health().delivered())
                .description("Messages that this application has delivered")
                .tag("resource", resource)
                .register(meters);
    }
}
