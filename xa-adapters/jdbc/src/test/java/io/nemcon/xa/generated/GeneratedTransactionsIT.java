package io.nemcon.xa.generated;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What {@code commit()} and {@code rollback()} say is true, however the database was declared. The system properties
 * are described in {@code docs/internals/correctness.md}.
 */
class GeneratedTransactionsIT {
    private static final String SETUPS = System.getProperty("nemcon.setups", "");
    private static final int SAMPLE_SERIES_LENGTH = 160;
    private static final int SERIES_LENGTH = Math.min(200, Integer.getInteger("nemcon.seriesLength", 200));

    /** A series spends much of its time waiting for lock timeouts, disks and recovery. */
    private static final int SERIES_AT_ONCE = 12;

    /** Each database in each mode, each source of connections, and the combinations in which drivers hide most. */
    private static final List<String> SAMPLE = List.of(
            "mysql/local/druid/list/writable-failover/no-url/auto-commit",
            "mysql/local/druid/list/defaults/no-url/auto-commit",
            "mysql/local/url/single/reconnect",
            "mysql/local/hikari/single/local-state/no-url/no-auto-commit",
            "mysql/two-phase/druid/single/reconnect/url",
            "mysql/two-phase/agroal/wrapped/multi-queries/no-url",
            "mysql/undo/hikari/single/local-state/url/no-auto-commit",
            "mysql/undo/druid/single/reconnect/url/auto-commit",
            "postgresql/local/hikari/single/no-warnings/no-url",
            "postgresql/local/data-source/single/defaults",
            "postgresql/two-phase/url/list/no-warnings/.*/auto$",
            "postgresql/two-phase/hikari-class-name/single/autosave/no-url/.*/group",
            "postgresql/two-phase/url/wrapped",
            "postgresql/undo/url/single/defaults/.*/group",
            "postgresql/undo/hikari/single/defaults/url/.*/auto$",
            "mariadb/local/hikari-subclass/list",
            "mariadb/two-phase/tomcat/single/.*/no-url/.*/auto$",
            "mariadb/undo/dbcp2/single/.*/no-url",
            "h2/local/hikari/",
            "h2/two-phase/url",
            "h2/undo/url",
            "derby/local/dbcp2",
            "derby/two-phase",
            "firebird/two-phase",
            "unknown/local/data-source/single",
            "unknown/local/hikari/single/.*/no-auto-commit");

    @TempDir
    private Path ledgers;

    @Test
    void answersAreTrueInAFixedSample() throws Exception {
        check(SAMPLE.stream()
                .map(setups -> Series.draw(setups, setups.hashCode(), SAMPLE_SERIES_LENGTH, true))
                .filter(series -> Pattern.compile(SETUPS)
                        .matcher(series.setup().toString())
                        .find())
                .toList());
    }

    @Test
    @Tag("release")
    void answersAreTrueWithFreshSeeds() throws Exception {
        long seed = Long.getLong("nemcon.seed", new SplittableRandom().nextInt(Integer.MAX_VALUE));
        System.out.println("The first seed is " + seed);
        List<Series> all = new ArrayList<>();
        for (int left = Integer.getInteger("nemcon.transactions", 20_000); left > 0; left -= SERIES_LENGTH) {
            all.add(Series.draw(
                    SETUPS, seed + all.size(), Math.min(left, SERIES_LENGTH), Boolean.getBoolean("nemcon.sweep")));
        }
        check(all);
    }

    private void check(List<Series> all) throws Exception {
        Report report = new Report();
        ExecutorService threads = Executors.newFixedThreadPool(SERIES_AT_ONCE);
        try (Servers servers = new Servers()) {
            List<Callable<Object>> trials = all.stream()
                    .map(series -> Executors.callable(() -> run(series, servers, report)))
                    .toList();
            for (Future<Object> trial : threads.invokeAll(trials)) {
                trial.get();
            }
        } finally {
            threads.shutdownNow();
        }
        System.out.println(report.totals());
        assertThat(report.failures())
                .withFailMessage(
                        () -> report.totals() + "\n" + String.join("\n", report.failures())
                                + "\nGive these options to .ci/run --test 'GeneratedTransactionsIT#answersAreTrueWithFreshSeeds'")
                .isEmpty();
        assertThat(report.transactions())
                .as("transactions in the set-ups that match '%s'", SETUPS)
                .isPositive();
    }

    private void run(Series series, Servers servers, Report report) {
        long start = System.nanoTime();
        new Trial(series, report).run(servers, ledgers);
        System.out.println("Finished " + series + " in "
                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
    }
}
