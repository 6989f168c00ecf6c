package io.nemcon.kafka;

import io.nemcon.agent.outbox.TransactionalTarget;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers in Kafka's transactions, and checks that the brokers and the client are fit for that. Before the second version of
 * their protocol, a delayed commit could end a later transaction of the same producer. Thread-safe.
 */
final class TransactionalKafka implements TransactionalTarget {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionalKafka.class);

    private static final String FEATURE = "transaction.version";
    private static final int FEATURE_LEVEL_MIN = 2;
    private static final int CLIENT_VERSION_MIN = 4;

    private final ProducerSettings settings;

    TransactionalKafka(ProducerSettings settings) {
        this.settings = settings;
        try {
            check();
        } catch (RetriableException unreachable) {
            LOG.warn(
                    "Kafka can't be checked now, so messages wait in the outbox until it can: {}",
                    unreachable.toString());
        }
    }

    @Override
    public Session open(String name) {
        check();
        return new KafkaSession(settings, settings.transactionalId(name));
    }

    private void check() {
        Clients.ask(settings.connection(), admin -> {
            requireClient(admin);
            requireBrokers(admin);
            requireMarkerTopic(admin);
            return true;
        });
    }

    private static void requireClient(Admin admin) {
        admin.metrics().forEach((name, metric) -> {
            String version = name.name().equals("version") ? String.valueOf(metric.metricValue()) : "";
            if (version.matches("\\d+\\..*") && Integer.parseInt(version.split("\\.")[0]) < CLIENT_VERSION_MIN) {
                throw new IllegalStateException(
                        "kafka-clients " + version + " can deliver a message twice: use version " + CLIENT_VERSION_MIN
                                + " or newer. With Spring Boot 3, set the Maven property kafka.version");
            }
        });
    }

    private static void requireBrokers(Admin admin) throws ExecutionException, InterruptedException {
        FinalizedVersionRange level = admin.describeFeatures()
                .featureMetadata()
                .get()
                .finalizedFeatures()
                .get(FEATURE);
        if (level == null || level.maxVersionLevel() < FEATURE_LEVEL_MIN) {
            throw new IllegalStateException("these Kafka brokers can deliver a message twice, because their " + FEATURE
                    + " is below " + FEATURE_LEVEL_MIN + ": upgrade them to Kafka 4, and run kafka-features.sh upgrade"
                    + " --feature " + FEATURE + "=" + FEATURE_LEVEL_MIN);
        }
    }

    private static void requireMarkerTopic(Admin admin) throws ExecutionException, InterruptedException {
        String topic = KafkaSession.MARKERS.topic();
        try {
            admin.describeTopics(List.of(topic)).allTopicNames().get();
        } catch (ExecutionException failed) {
            if (!(failed.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw withRemedy(failed);
            }
            try {
                admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty())))
                        .all()
                        .get();
            } catch (ExecutionException refused) {
                if (!(refused.getCause() instanceof TopicExistsException)) {
                    throw withRemedy(refused);
                }
            }
        }
    }

    private static RuntimeException withRemedy(ExecutionException failed) {
        return failed.getCause() instanceof RetriableException passing
                ? passing
                : new IllegalStateException(
                        "the Kafka topic " + KafkaSession.MARKERS.topic() + " can't be used (" + failed.getCause()
                                + "): an administrator has to create it with one partition, and let this user read it",
                        failed);
    }
}
