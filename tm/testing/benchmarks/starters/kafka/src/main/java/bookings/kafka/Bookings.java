package bookings.kafka;

import java.util.List;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The application. Without Nemcon, its container's Kafka transaction commits after the method's local one. */
@EnableAutoConfiguration
public class Bookings {

    private final JdbcTemplate jdbc;
    private final KafkaTemplate<String, String> kafka;
    private final String output;

    Bookings(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka, @Value("${spring.application.name}-out") String output) {
        this.jdbc = jdbc;
        this.kafka = kafka;
        this.output = output;
    }

    @Bean
    @Primary
    @ConditionalOnProperty(name = "nemcon.enabled", havingValue = "false")
    static JdbcTransactionManager transactionManager(DataSource database) {
        return new JdbcTransactionManager(database);
    }

    @KafkaListener(id = "single", groupId = "${spring.application.name}-single", topics = "${spring.application.name}-single")
    @Transactional
    public void single(ConsumerRecord<String, String> record) {
        jdbc.update("UPDATE account SET balance = balance + 1 WHERE id = ?", Integer.valueOf(record.key()));
        kafka.send(output, record.key(), record.value());
    }

    @KafkaListener(id = "batch", groupId = "${spring.application.name}-batch", topics = "${spring.application.name}-batch", batch = "true")
    @Transactional
    public void batch(List<ConsumerRecord<String, String>> records) {
        records.forEach(this::single);
    }

    /** Returns the time just before the commit. */
    @Transactional
    public long send() {
        single(new ConsumerRecord<>("none", 0, 0, "0", "probe"));
        return System.nanoTime();
    }
}
