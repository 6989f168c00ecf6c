package io.nemcon.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;

/** Opens further clients for the brokers of a producer or consumer. */
final class Clients {

    /** How long such a client waits for the brokers. */
    static final int TIMEOUT_MS = 5_000;

    /** Asks the brokers something. */
    interface Question<T> {
        T ask(Admin admin) throws ExecutionException, InterruptedException;
    }

    private Clients() {}

    /** Leaves out what only producers or consumers know. Unknown settings stay, because a login's plug-in may read them. */
    static Map<String, Object> connectionIn(Map<String, ?> settings) {
        Map<String, Object> connection = new HashMap<>(settings);
        connection
                .keySet()
                .removeIf(name -> !AdminClientConfig.configNames().contains(name)
                        && (ProducerConfig.configNames().contains(name)
                                || ConsumerConfig.configNames().contains(name)));
        connection.remove(AdminClientConfig.CLIENT_ID_CONFIG);
        connection.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        connection.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MS);
        return connection;
    }

    /** @throws KafkaException if the brokers refuse, or do not answer */
    static <T> T ask(Map<String, Object> connection, Question<T> question) {
        Admin admin = Admin.create(connection);
        try {
            return question.ask(admin);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof KafkaException known ? known : new KafkaException(failed.getCause());
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        } finally {
            admin.close(Duration.ZERO);
        }
    }
}
