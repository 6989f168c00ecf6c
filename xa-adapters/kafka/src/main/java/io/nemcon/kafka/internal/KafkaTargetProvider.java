package io.nemcon.kafka.internal;

import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.agent.outbox.TargetProvider;
import io.nemcon.kafka.KafkaTarget;
import java.util.Map;

/** Lets a standalone agent deliver to Kafka, with the producer's own settings. */
public final class KafkaTargetProvider implements TargetProvider {

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public OutboxTarget open(Map<String, String> settings) {
        return settings.containsKey("transactional.id") ? KafkaTarget.exactlyOnce(settings) : KafkaTarget.of(settings);
    }
}
