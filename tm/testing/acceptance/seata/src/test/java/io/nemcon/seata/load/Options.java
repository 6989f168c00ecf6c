package io.nemcon.seata.load;

import io.nemcon.seata.systems.Setup;
import io.nemcon.seata.systems.SystemName;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The options of a run, which {@link SeataBenchmark} describes. Immutable. */
record Options(
        List<SystemName> systems,
        List<Workload> workloads,
        List<Integer> threads,
        Duration warmUp,
        Duration measured,
        int rounds) {

    /** Connections beyond one for each client, for the second phase and other background work. */
    private static final int SPARE_CONNECTIONS = 8;

    static Options fromSystemProperties() {
        return new Options(
                list("systems", "nemcon-3nodes,seata-at,seata-xa,local").stream()
                        .map(SystemName::of)
                        .toList(),
                list("workloads", "writes,reads").stream().map(Workload::of).toList(),
                list("threads", "1,8,32").stream()
                        .map(count -> number("threads", count))
                        .toList(),
                Duration.ofSeconds(number("warmup", System.getProperty("warmup", "900"))),
                Duration.ofSeconds(number("seconds", System.getProperty("seconds", "15"))),
                number("rounds", System.getProperty("rounds", "3")));
    }

    int threadsMax() {
        return Collections.max(threads);
    }

    Setup setup() {
        String jvm = System.getProperty("jvmOptions", "-Xms512m -Xmx512m -XX:+UseSerialGC");
        Map<String, String> seata = System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("seata."))
                .collect(Collectors.toMap(key -> key, System::getProperty));
        return new Setup(threadsMax() + SPARE_CONNECTIONS, List.of(jvm.strip().split(" +")), seata);
    }

    private static List<String> list(String option, String defaultValue) {
        return Arrays.stream(System.getProperty(option, defaultValue).split(","))
                .map(String::strip)
                .distinct()
                .toList();
    }

    private static int number(String option, String text) {
        if (!text.matches("\\d{1,6}") || Integer.parseInt(text) < 1) {
            throw new IllegalArgumentException(option + " must be a whole number of at least 1, but is '" + text + "'");
        }
        return Integer.parseInt(text);
    }
}
