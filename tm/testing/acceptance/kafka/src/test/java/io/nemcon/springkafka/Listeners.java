package io.nemcon.springkafka;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.BatchListenerFailedException;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.util.backoff.FixedBackOff;

/** An application with one listener of each kind. Each has a topic and a group with its id. None of it knows Nemcon. */
@EnableAutoConfiguration
@EnableScheduling
@Import({Billing.class, Listeners.Retrying.class})
public class Listeners {

    static final List<String> IDS = List.of(
            "single",
            "batch",
            "whole",
            "catching",
            "catchingBatch",
            "manual",
            "manualBatch",
            "seeking",
            "strict",
            "cache");

    final List<String> cached = new CopyOnWriteArrayList<>();

    private final Set<String> postponed = ConcurrentHashMap.newKeySet();

    @Autowired
    private Billing billing;

    @Bean
    static DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> template) {
        return new DefaultErrorHandler(
                new DeadLetterPublishingRecoverer(
                        template, (record, _) -> new TopicPartition(record.topic() + "-dead", 0)),
                new FixedBackOff(0, 1));
    }

    @Bean
    static ConcurrentKafkaListenerContainerFactory<Object, Object> acknowledging(
            ConsumerFactory<Object, Object> consumers) {
        ConcurrentKafkaListenerContainerFactory<Object, Object> factory =
                new ConcurrentKafkaListenerContainerFactory<>();
        factory.setConsumerFactory(consumers);
        factory.getContainerProperties().setAckMode(ContainerProperties.AckMode.MANUAL_IMMEDIATE);
        factory.getContainerProperties().setPollTimeout(100);
        return factory;
    }

    @KafkaListener(id = "single", topics = "single")
    void single(String input) {
        billing.bill("single", "key", input);
    }

    @KafkaListener(id = "batch", topics = "batch", batch = "true")
    void batch(List<String> inputs) {
        for (int i = 0; i < inputs.size(); i++) {
            try {
                billing.bill("batch", "key", inputs.get(i));
            } catch (RuntimeException failed) {
                throw new BatchListenerFailedException("not billed", failed, i);
            }
        }
    }

    @KafkaListener(id = "whole", topics = "whole", batch = "true")
    void whole(List<String> inputs) {
        inputs.forEach(input -> billing.bill("whole", "key", input));
    }

    @KafkaListener(id = "catching", topics = "catching")
    void catching(String input) {
        billOrNote("catching", input);
    }

    @KafkaListener(id = "catchingBatch", topics = "catchingBatch", batch = "true")
    void catchingBatch(List<String> inputs) {
        inputs.forEach(input -> billOrNote("catchingBatch", input));
    }

    private void billOrNote(String listener, String input) {
        try {
            billing.bill(listener, "key", input);
        } catch (RuntimeException failed) {
            billing.bill(listener, "key", "failed");
        }
    }

    private boolean postpones(String listener, String input) {
        return input.equals("later") && postponed.add(listener);
    }

    @KafkaListener(id = "manual", topics = "manual", containerFactory = "acknowledging")
    void manual(String input, Acknowledgment acknowledgment) {
        if (postpones("manual", input)) {
            billing.bill("postponed", "key", input);
            acknowledgment.nack(Duration.ofMillis(10));
        } else {
            acknowledgment.acknowledge();
            billing.bill("manual", "key", input);
        }
    }

    @KafkaListener(id = "manualBatch", topics = "manualBatch", containerFactory = "acknowledging", batch = "true")
    void manualBatch(List<String> inputs, Acknowledgment acknowledgment) {
        for (int i = 0; i < inputs.size(); i++) {
            if (postpones("manualBatch", inputs.get(i))) {
                acknowledgment.nack(i, Duration.ofMillis(10));
                return;
            }
            billing.bill("manualBatch", "key", inputs.get(i));
        }
        acknowledgment.acknowledge();
    }

    @KafkaListener(id = "seeking", topics = "seeking", properties = "max.poll.records=1")
    void seeking(ConsumerRecord<String, String> record, Consumer<?, ?> consumer) {
        if (postpones("seeking", record.value())) {
            billing.bill("postponed", "key", record.value());
            consumer.seek(new TopicPartition(record.topic(), record.partition()), record.offset());
        } else {
            billing.bill("seeking", "key", record.value());
        }
    }

    @KafkaListener(id = "strict", topics = "strict")
    void strict(String input) {
        billing.billSerializably("strict");
    }

    @KafkaListener(id = "cache", topics = "cache")
    void cache(String input) {
        cached.add(input);
    }

    /** Fails at the first attempt of "later", and at every attempt of "invalid". */
    public static class Retrying {

        private final Map<String, Integer> attempts = new ConcurrentHashMap<>();

        @Autowired
        private Billing billing;

        @RetryableTopic(attempts = "2")
        @KafkaListener(id = "retrying", topics = "retrying")
        void retrying(String input) {
            billing.bill("retrying", "key", input);
            if (input.equals("later") && attempts.merge(input, 1, Integer::sum) == 1) {
                throw new IllegalStateException("not now");
            }
        }

        @DltHandler
        void dead(String input) {
            billing.bill("retrying", "key", "dead " + input);
        }
    }
}
