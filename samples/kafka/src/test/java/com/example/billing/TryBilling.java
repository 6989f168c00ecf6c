package com.example.billing;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

/** Runs the application twice on throw-away servers. The second run gets the first one's orders again, as after a crash. */
public class TryBilling {
    public static void main(String[] args) throws Exception {
        run().forEach(System.out::println);
    }

    static List<String> run() throws Exception {
        EmbeddedKafkaBroker kafka = new EmbeddedKafkaKraftBroker(1, 1, "orders", "invoices")
                .brokerProperties(Map.of(
                        "transaction.state.log.replication.factor", "1",
                        "transaction.state.log.min.isr", "1",
                        "transaction.state.log.num.partitions", "1"));
        kafka.afterPropertiesSet();
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder()
                        .setServerConfig("fsync", "on")
                        .setServerConfig("synchronous_commit", "on")
                        .start();
                Consumer<String, String> watcher = watch(kafka)) {
            List<String> announced = new ArrayList<>();
            bill(postgres, kafka, watcher, announced, "order-1", "order-2");
            rewind(kafka);
            bill(postgres, kafka, watcher, announced, "order-3");
            List<String> rows = new JdbcTemplate(postgres.getPostgresDatabase())
                    .queryForList("SELECT order_id FROM invoice ORDER BY 1", String.class);
            return List.of("rows: " + rows, "records: " + announced);
        } finally {
            kafka.destroy();
        }
    }

    /** Starts the application, sends it these orders, and stops it when the last one has been announced. */
    @SuppressWarnings("unchecked")
    private static void bill(
            EmbeddedPostgres postgres,
            EmbeddedKafkaBroker kafka,
            Consumer<String, String> watcher,
            List<String> announced,
            String... orders) {
        try (ConfigurableApplicationContext application = SpringApplication.run(
                BillingApplication.class,
                "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                "--spring.kafka.bootstrap-servers=" + kafka.getBrokersAsString(),
                "--nemcon.in-memory=true")) {
            for (String order : orders) {
                application.getBean(KafkaTemplate.class).send("orders", order).join();
            }
            while (!announced.contains("billed " + orders[orders.length - 1])) {
                watcher.poll(Duration.ofSeconds(1)).forEach(record -> announced.add(record.value()));
            }
        }
    }

    private static Consumer<String, String> watch(EmbeddedKafkaBroker kafka) {
        Map<String, Object> settings = KafkaTestUtils.consumerProps(kafka, "watcher", false);
        settings.put("isolation.level", "read_committed");
        Consumer<String, String> watcher = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        watcher.subscribe(List.of("invoices"));
        return watcher;
    }

    /** Makes Kafka forget that the application has consumed anything. */
    private static void rewind(EmbeddedKafkaBroker kafka) throws Exception {
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", kafka.getBrokersAsString()))) {
            admin.deleteConsumerGroups(List.of("billing")).all().get();
        }
    }
}
