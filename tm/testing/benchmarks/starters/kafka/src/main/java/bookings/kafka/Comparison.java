package bookings.kafka;

import io.nemcon.fixtures.database.KafkaCluster;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.JvmLaunch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.springframework.util.FileSystemUtils;

/** Measures both applications in alternating rounds, and prints Nemcon's ratios. */
public final class Comparison {

    private static final int SECONDS_PER_TURN = 3;
    private static final int RECORDS_MIN = 400;
    private static final int WARM_UP_ROUNDS = 5;
    private static final int PROBES = 21;
    private static final long PROBE_INTERVAL_MS = 200;

    private Comparison() {}

    /** Takes the number of rounds. */
    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments[0]);
        Path folder = Files.createTempDirectory("bookings");
        try (KafkaCluster kafka = KafkaCluster.format(folder, 1).start(JvmLaunch.plain(List.of("-Xmx512m", "-XX:+UseSerialGC")));
                PostgresServer postgres = PostgresServer.builder().setting("max_connections", "100").start()) {
            PlainSql.execute(
                    postgres.admin(),
                    "CREATE TABLE account (id int PRIMARY KEY, balance bigint)",
                    "INSERT INTO account SELECT id, 0 FROM generate_series(0, " + Contestant.ACCOUNTS + ") id");
            try (Contestant nemcon = new Contestant(
                            "nemcon", kafka, postgres, "--nemcon.kafka.exactly-once=true", "--nemcon.folder=" + folder.resolve("ledger"));
                    Contestant spring = new Contestant(
                            "spring", kafka, postgres, "--nemcon.enabled=false",
                            // With the defaults, each of its transactions would wait for both of these.
                            "--spring.kafka.producer.properties.linger.ms=0",
                            "--spring.kafka.producer.properties.retry.backoff.ms=2", "--spring.kafka.producer.transaction-id-prefix=spring-")) {
                compare(List.of(nemcon, spring), "single", rounds);
                compare(List.of(nemcon, spring), "batch", rounds);
                double[] latencies = new double[PROBES];
                for (int i = 0; i < PROBES; i++) {
                    Thread.sleep(PROBE_INTERVAL_MS);
                    latencies[i] = nemcon.latency();
                }
                System.out.printf(Locale.ROOT, "from commit to arrival: median %.0f ms%n", median(latencies));
            }
        }
        FileSystemUtils.deleteRecursively(folder); // after a failure it stays, with the logs
        System.exit(0);
    }

    private static void compare(List<Contestant> both, String listener, int rounds) throws Exception {
        double[][] rates = new double[2][rounds];
        double[] latest = new double[2];
        double[] ratios = new double[rounds];
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            int slot = Math.max(0, round);
            for (int turn = 0; turn < 2; turn++) {
                int next = Math.floorMod(round + turn, 2);
                latest[next] = both.get(next).measure(listener, Math.max(RECORDS_MIN, (int) latest[next] * SECONDS_PER_TURN));
                rates[next][slot] = latest[next];
            }
            ratios[slot] = rates[0][slot] / rates[1][slot];
        }
        Arrays.sort(ratios);
        System.out.printf(
                Locale.ROOT,
                "%s, records a second: nemcon %.0f, spring %.0f, ratio %.2f (%.2f-%.2f)%n",
                listener,
                median(rates[0]),
                median(rates[1]),
                median(ratios),
                ratios[0],
                ratios[rounds - 1]);
    }

    private static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
