package io.nemcon.springkafka;

import static io.nemcon.springkafka.Servers.eventually;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;

/** An application is killed with SIGKILL while it consumes, writes and produces. */
@Timeout(900)
class KilledListenerIT {

    private static final int KEYS = 6;
    private static final int RECORDS_PER_ROUND = 600;

    @EnableAutoConfiguration
    @Import(Billing.class)
    static class Application {

        @Autowired
        private Billing billing;

        /** A static member needs no session timeout to get its partitions back. */
        @KafkaListener(id = "killed", topics = "killed", concurrency = "3", properties = "group.instance.id=one")
        void listen(ConsumerRecord<String, String> record) {
            billing.bill("killed", record.key(), record.value());
        }

        public static void main(String[] arguments) {
            SpringApplication.run(Application.class, arguments);
        }
    }

    @TempDir
    private Path folder;

    private final List<String> inputs = new ArrayList<>();

    @Test
    void nothingIsLostOrDoubled() throws Exception {
        try (Servers servers = new Servers(folder, 1)) {
            run(servers, 3, false);
        }
    }

    @Test
    @Tag("release")
    void nothingIsLostOrDoubledWhileLeadingBrokersAreKilledToo() throws Exception {
        try (Servers servers = new Servers(folder, 3)) {
            run(servers, 6, true);
        }
    }

    private void run(Servers servers, int kills, boolean killsBrokers) throws Exception {
        servers.create(3, "killed", "killed-out");
        Random random = new Random(kills);
        for (int round = 0; round < kills; round++) {
            int before = servers.rowsOf("killed").size();
            feed(servers);
            try (ChildProcess application = start(servers, round)) {
                awaitRows(servers, application, before + 50);
                if (killsBrokers && round % 2 == 0) {
                    int leader = servers.admin
                            .describeTopics(List.of("killed-out"))
                            .allTopicNames()
                            .get()
                            .get("killed-out")
                            .partitions()
                            .get(round / 2)
                            .leader()
                            .id();
                    servers.kafka.kill(leader);
                    int arrived = servers.rowsOf("killed").size();
                    feed(servers);
                    eventually()
                            .ignoreExceptions()
                            .until(() -> servers.valuesIn("killed-out").size() > arrived);
                    servers.kafka.startAgain(leader);
                    eventually()
                            .until(() -> servers
                                    .admin
                                    .describeTopics(List.of("killed-out"))
                                    .allTopicNames()
                                    .get()
                                    .get("killed-out")
                                    .partitions()
                                    .stream()
                                    .allMatch(one -> one.isr().size() == 3));
                }
                awaitRows(servers, application, before + 50 + random.nextInt(RECORDS_PER_ROUND / 2));
                application.kill();
            }
        }
        servers.send("killed", "0", "last");
        inputs.add("last");

        try (ChildProcess application = start(servers, kills)) {
            awaitRows(servers, application, inputs.size());
            eventually().until(() -> servers.valuesIn("killed-out").size() >= inputs.size());
        }

        assertThat(servers.rowsOf("killed").stream().sorted())
                .isEqualTo(inputs.stream().sorted().toList());
        assertThat(byKey(servers, "killed-out")).isEqualTo(byKey(servers, "killed"));
    }

    private void feed(Servers servers) {
        for (int key = 0; key < KEYS; key++) {
            int first = inputs.size();
            List<String> values = Stream.iterate(first, next -> next + 1)
                    .limit(RECORDS_PER_ROUND / KEYS)
                    .map(String::valueOf)
                    .toList();
            inputs.addAll(values);
            servers.send("killed", String.valueOf(key), values.toArray(String[]::new));
        }
    }

    private static void awaitRows(Servers servers, ChildProcess application, int count) {
        eventually().until(() -> {
            assertThat(application.isAlive()).as(application::obituary).isTrue();
            return servers.rowsOf("killed").size() >= count;
        });
    }

    private static Map<String, List<String>> byKey(Servers servers, String topic) {
        return servers.recordsIn(topic).stream()
                .collect(groupingBy(ConsumerRecord::key, mapping(ConsumerRecord::value, toList())));
    }

    private ChildProcess start(Servers servers, int round) throws Exception {
        List<String> arguments = new ArrayList<>(servers.arguments());
        arguments.add("--nemcon.folder=" + folder.resolve("ledger"));
        ChildProcess started = ChildProcess.start(
                "billing-" + round,
                folder,
                JvmLaunch.SMALL.with("-Xmx256m"),
                Application.class,
                arguments.toArray(String[]::new));
        started.ignoreOutput();
        return started;
    }
}
