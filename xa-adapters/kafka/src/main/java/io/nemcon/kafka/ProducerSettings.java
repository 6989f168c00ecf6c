package io.nemcon.kafka;

import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The settings of a target's producers, completed and checked. Immutable. */
final class ProducerSettings {

    private static final Logger LOG = LoggerFactory.getLogger(ProducerSettings.class);

    /** Unless it is set, this is the least time in which a message may be delivered. */
    private static final long DELIVERY_MS = 30_000;

    /** Number of causes of a failure that are searched for the root cause. */
    private static final int CAUSES_MAX = 20;

    /**
     * Settings for a short wait where nobody answers, since the message is tried again anyway, and without a pause for
     * more messages to come.
     */
    private static final Map<String, String> DEFAULTS = Map.of(
            ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, "10000",
            ProducerConfig.MAX_BLOCK_MS_CONFIG, "3000",
            ProducerConfig.LINGER_MS_CONFIG, "0");

    /** Settings without which messages could be lost, or change their order. */
    private static final Map<String, String> FIXED = Map.of(
            ProducerConfig.ACKS_CONFIG,
            "all",
            ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
            "true",
            ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG,
            ByteArraySerializer.class.getName(),
            ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG,
            ByteArraySerializer.class.getName());

    private final Map<String, Object> all = new HashMap<>(DEFAULTS);
    private final Duration longestSend;
    private final String idPrefix;

    /** @throws IllegalArgumentException if a setting is missing or wrong */
    ProducerSettings(Map<String, ?> given) {
        refuseUnsafe(given);
        all.putAll(given);
        all.putAll(FIXED);
        idPrefix = Objects.requireNonNullElse(all.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG), "nemcon") + ".";
        ProducerConfig config = parse(all);
        long deliveryMs = given.containsKey(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG)
                ? config.getInt(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG)
                : Math.max( // Kafka refuses less than this sum
                        DELIVERY_MS,
                        config.getInt(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG)
                                + config.getLong(ProducerConfig.LINGER_MS_CONFIG));
        all.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) Math.min(deliveryMs, Integer.MAX_VALUE));
        longestSend = Duration.ofMillis(deliveryMs).plusMillis(config.getLong(ProducerConfig.MAX_BLOCK_MS_CONFIG));
        tryOut();
    }

    private static void refuseUnsafe(Map<String, ?> given) {
        FIXED.forEach((name, value) -> {
            Object wanted = given.get(name);
            boolean isTextKey = name.equals(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG)
                    && StringSerializer.class.getName().equals(wanted); // It gives the same bytes.
            if (wanted != null && !value.equals(wanted.toString()) && !isTextKey) {
                throw new IllegalArgumentException("Kafka's setting " + name + "=" + wanted
                        + " is not allowed for an outbox: messages could be lost or change their order; leave it out");
            }
        });
    }

    private static ProducerConfig parse(Map<String, Object> settings) {
        try {
            return new ProducerConfig(settings);
        } catch (ConfigException wrong) {
            throw new IllegalArgumentException("Kafka's settings: " + wrong.getMessage(), wrong);
        }
    }

    /** Only a producer's constructor reads key stores and compares settings with each other. */
    private void tryOut() {
        Map<String, Object> trial = new HashMap<>(all);
        trial.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "false"); // or its close waits for a silent broker
        try {
            new KafkaProducer<>(trial).close(Duration.ZERO);
        } catch (KafkaException failed) {
            Throwable root = failed;
            for (int i = 0; i < CAUSES_MAX && root.getCause() != null; i++) {
                root = root.getCause();
            }
            if (!mayPass(root)) {
                throw new IllegalArgumentException("Kafka's settings: " + root, failed);
            }
            LOG.warn(
                    "Kafka's settings can't be checked now; creating the producer is retried with each message: {}",
                    root.toString());
        }
    }

    /** Whether a failure may be one of the network, of a name server, or of a server that logs producers in. */
    private boolean mayPass(Throwable root) {
        boolean logsIn = String.valueOf(all.get("security.protocol")).startsWith("SASL")
                && String.valueOf(all.getOrDefault("sasl.mechanism", "GSSAPI")).matches("GSSAPI|OAUTHBEARER");
        return root instanceof SocketException
                || root instanceof UnknownHostException
                || root instanceof InterruptedIOException
                || String.valueOf(root.getMessage()).startsWith("No resolvable bootstrap")
                || (logsIn && !(root instanceof ConfigException));
    }

    Producer<byte @Nullable [], byte @Nullable []> newProducer() {
        return new KafkaProducer<>(all);
    }

    /** Returns the transactional id of a delivery. */
    String transactionalId(String delivery) {
        return idPrefix + delivery;
    }

    /** An open transaction holds back consumers, so that of a dead process ends soon after its messages would have. */
    Producer<byte @Nullable [], byte @Nullable []> newProducer(String transactionalId) {
        Map<String, Object> transactional = new HashMap<>(all);
        transactional.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId);
        transactional.putIfAbsent(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, (int) DELIVERY_MS);
        return new KafkaProducer<>(transactional);
    }

    /** Returns the settings that another kind of client needs to reach the same brokers. */
    Map<String, Object> connection() {
        return Clients.connectionIn(all);
    }

    /** Returns the time after which a producer gives a message up. */
    Duration longestSend() {
        return longestSend;
    }
}
