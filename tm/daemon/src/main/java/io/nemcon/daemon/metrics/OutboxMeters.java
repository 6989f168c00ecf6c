package io.nemcon.daemon.metrics;

import io.nemcon.agent.outbox.OutboxHealth;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The meters of the outboxes that an agent may deliver. Thread-safe. */
final class OutboxMeters {

    private static final double SECOND_MS = 1_000;

    private final Meters meters;
    private final Supplier<List<OutboxHealth>> outboxes;
    private final Map<String, OutboxHealth> latest = new ConcurrentHashMap<>();

    OutboxMeters(Meters meters, Supplier<List<OutboxHealth>> outboxes) {
        this.meters = meters;
        this.outboxes = outboxes;
    }

    void refresh() {
        for (OutboxHealth now : outboxes.get()) {
            if (latest.put(now.resource(), now) == null) {
                add(now.resource());
            }
        }
    }

    private void add(String of) {
        gauge(of, "outbox.active", "", "1 while this agent delivers the outbox messages", now -> now.active() ? 1 : 0);
        gauge(
                of,
                "outbox.healthy",
                "",
                "0 if outbox delivery has a fault; the log" + " describes it",
                now -> now.isHealthy() ? 1 : 0);
        gauge(of, "outbox.waiting", "", "Messages that are not delivered yet", OutboxHealth::waiting);
        gauge(of, "outbox.failing", "", "Messages that were refused, and are tried again", OutboxHealth::failing);
        gauge(of, "outbox.lag", "seconds", "Age of the oldest undelivered message", now -> now.oldestMs() / SECOND_MS);
        meters.counted(
                "outbox.delivered",
                "Messages that this agent has delivered",
                () -> now(of).delivered(),
                "resource",
                of);
    }

    private void gauge(String of, String name, String unit, String what, ToDoubleFunction<OutboxHealth> value) {
        meters.gauge(name, unit, what, () -> value.applyAsDouble(now(of)), "resource", of);
    }

    private OutboxHealth now(String of) {
        return latest.getOrDefault(of, new OutboxHealth(of, false, 0, 0, 0, 0, ""));
    }
}
