package io.nemcon.spring.boot.kafka;

import io.nemcon.kafka.KafkaOutbox;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.core.ProducerPostProcessor;
import org.springframework.kafka.core.RoutingKafkaTemplate;

/** Makes the producers of the application's factories and templates write to the outbox in transactions. Thread-safe. */
record KafkaProducers(ListableBeanFactory beans) implements BeanPostProcessor {

    /** What has been applied before a record is in the outbox, or is for the delivery to choose. */
    private static final Set<String> NOT_FOR_DELIVERY = Set.of(
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG,
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
            ProducerConfig.INTERCEPTOR_CLASSES_CONFIG,
            ProducerConfig.PARTITIONER_CLASS_CONFIG,
            ProducerConfig.CLIENT_ID_CONFIG,
            ProducerConfig.ACKS_CONFIG,
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
            ProducerConfig.RETRIES_CONFIG,
            ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
            ProducerConfig.MAX_BLOCK_MS_CONFIG,
            ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG);

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ProducerFactory<?, ?> factory) {
            adapt(factory, name);
        } else if (bean instanceof KafkaTemplate<?, ?> template && !(bean instanceof RoutingKafkaTemplate)) {
            adapt(template.getProducerFactory(), name);
        }
        return bean;
    }

    private <K, V> void adapt(ProducerFactory<K, V> factory, String bean) {
        if (factory.transactionCapable()) {
            throw new UnsafeBeanException(
                    "The bean '" + bean + "' uses Kafka's own transactions, which commit apart from the databases.",
                    "Remove spring.kafka.producer.transaction-id-prefix, or the factory's transactional id.");
        }
        if (isAdapted(factory)) {
            return;
        }
        factory.addPostProcessor(new Wrapping<>(factory));
        if (!isAdapted(factory)) {
            throw new UnsafeBeanException(
                    "The producers of the bean '" + bean + "' can't be made to take part in transactions.",
                    "Use a DefaultKafkaProducerFactory.");
        }
        List<Object> interceptors =
                listIn(factory.getConfigurationProperties(), ProducerConfig.INTERCEPTOR_CLASSES_CONFIG);
        interceptors.add(SettingsProbe.class.getName());
        factory.updateConfigs(Map.of(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, interceptors));
    }

    private static boolean isAdapted(ProducerFactory<?, ?> factory) {
        return factory.getPostProcessors().stream().anyMatch(Wrapping.class::isInstance);
    }

    static List<Object> listIn(Map<String, ?> settings, String name) {
        Object list = ConfigDef.parseType(name, settings.get(name), ConfigDef.Type.LIST);
        return list == null ? new ArrayList<>() : new ArrayList<>((List<?>) list);
    }

    /** Returns the settings of the application's templates, which must all send to the same brokers. */
    Map<String, Object> settingsForDelivery() {
        List<Map<String, Object>> all = beans.getBeanProvider(KafkaTemplate.class)
                .orderedStream()
                .filter(template -> !(template instanceof RoutingKafkaTemplate))
                .map(template ->
                        ((KafkaTemplate<?, ?>) template).getProducerFactory().getConfigurationProperties())
                .toList();
        if (all.isEmpty()) {
            throw new UnsafeBeanException(
                    "The outbox takes its Kafka settings from a KafkaTemplate, but the application has none.",
                    "Declare such a bean, or leave Spring Boot's auto-configuration for Kafka on.");
        }
        all.forEach(other -> requireSameBrokers(all.getFirst(), other));
        Map<String, Object> settings = new HashMap<>(all.getFirst());
        settings.keySet().removeAll(NOT_FOR_DELIVERY);
        return settings;
    }

    private static void requireSameBrokers(Map<String, ?> one, Map<String, ?> other) {
        Collection<Object> first = Set.copyOf(listIn(one, ProducerConfig.BOOTSTRAP_SERVERS_CONFIG));
        Collection<Object> second = Set.copyOf(listIn(other, ProducerConfig.BOOTSTRAP_SERVERS_CONFIG));
        if (!first.equals(second)) {
            throw new UnsafeBeanException(
                    "The outbox delivers to one Kafka cluster, but the application's producers use " + first + " and "
                            + second + ".",
                    "Give them all the same bootstrap.servers.");
        }
    }

    private final class Wrapping<K, V> implements ProducerPostProcessor<K, V> {

        /** A copy of this factory with other settings has this post-processor too, and the same serializer objects. */
        private final ProducerFactory<K, V> factory;

        Wrapping(ProducerFactory<K, V> factory) {
            this.factory = factory;
        }

        @Override
        public Producer<K, V> apply(Producer<K, V> producer) {
            Map<String, ?> settings = SettingsProbe.take();
            requireSameBrokers(settingsForDelivery(), settings);
            KafkaDatabase database = beans.getBean(KafkaDatabase.class);
            return KafkaOutbox.around(
                    producer,
                    database.nemcon(),
                    database.source(),
                    settings,
                    factory.getKeySerializer(),
                    factory.getValueSerializer());
        }
    }
}
