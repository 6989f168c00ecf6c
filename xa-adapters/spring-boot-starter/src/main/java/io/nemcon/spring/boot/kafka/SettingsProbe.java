package io.nemcon.spring.boot.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/**
 * Shows the settings of the producer that the calling thread has just created. A factory's post-processor gets only the
 * producer, which may have other serializers than the factory, because a template can override them. Intercepts nothing.
 */
public final class SettingsProbe implements ProducerInterceptor<Object, Object> {

    private static final ThreadLocal<Map<String, ?>> LATEST = new ThreadLocal<>();

    @Override
    public void configure(Map<String, ?> settings) {
        LATEST.set(settings);
    }

    /** Returns the settings without this interceptor. */
    static Map<String, ?> take() {
        Map<String, ?> settings = LATEST.get();
        LATEST.remove();
        if (settings == null) {
            throw new IllegalStateException("a producer can't take part in transactions if its template overrides"
                    + " interceptor.classes: give that template a producer factory of its own");
        }
        Map<String, Object> without = new HashMap<>(settings);
        List<Object> interceptors = KafkaProducers.listIn(settings, ProducerConfig.INTERCEPTOR_CLASSES_CONFIG);
        interceptors.remove(SettingsProbe.class.getName());
        without.put(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, interceptors);
        return without;
    }

    @Override
    public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> record) {
        return record;
    }

    @Override
    public void onAcknowledgement(RecordMetadata metadata, Exception exception) {}

    @Override
    public void close() {}
}
