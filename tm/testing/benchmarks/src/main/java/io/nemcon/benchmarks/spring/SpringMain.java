package io.nemcon.benchmarks.spring;

import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.Json;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.result.SpringSetup;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.ParentPipe;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;

/** Main class of the application. It answers each {@link SpringTurn} of its parent with a {@link Row}. */
public final class SpringMain {

    static final String STARTED = "started with ";
    static final String MEASURED = "measured ";

    /** @param arguments Spring Boot's */
    record Config(SpringSetup setup, int threadsMax, List<String> arguments) {}

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        Items items(JdbcTemplate jdbc, EntityManagerFactory entities) {
            return new Items(jdbc, SharedEntityManagerCreator.createSharedEntityManager(entities));
        }
    }

    private final SpringSetup setup;
    private final Requests requests;
    private final ExecutorService threads;

    private SpringMain(Config config, Items items) {
        this.setup = config.setup();
        this.requests = new Requests(items);
        this.threads = Executors.newFixedThreadPool(config.threadsMax());
    }

    /** @param arguments the file of a {@link Config} */
    public static void main(String[] arguments) {
        ChildMain.run(arguments, Config.class, SpringMain::run);
    }

    private static void run(Config config) throws Exception {
        ParentPipe parent = new ParentPipe();
        parent.start();
        try (ConfigurableApplicationContext context =
                SpringApplication.run(Application.class, config.arguments().toArray(String[]::new))) {
            SpringMain main = new SpringMain(config, context.getBean(Items.class));
            ParentPipe.say(STARTED
                    + context.getBean(PlatformTransactionManager.class)
                            .getClass()
                            .getSimpleName());
            for (String turn = parent.next(); turn != null; turn = parent.next()) {
                ParentPipe.say(MEASURED + Json.of(main.measure(Json.read(turn, SpringTurn.class))));
            }
        }
    }

    private Row measure(SpringTurn turn) throws Exception {
        Usage before = Usage.now();
        long beganNs = System.nanoTime();
        double count = (double) serveUntil(beganNs + TimeUnit.MILLISECONDS.toNanos(turn.millis()), turn);
        long elapsedNs = System.nanoTime() - beganNs;
        Usage after = Usage.now();

        Long writes = after.writesSince(before);
        Map<Figure, @Nullable Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.tps, count * 1e9 / elapsedNs);
        figures.put(Figure.applicationCpuMsPerTx, after.cpuNsSince(before) / 1e6 / count);
        figures.put(Figure.allocatedKbPerTx, after.allocatedBytesSince(before) / 1e3 / count);
        figures.put(Figure.roundTripsPerTx, writes == null ? null : writes / count);
        return new Row(turn.workload(), setup.toString(), turn.threads(), figures);
    }

    /** Returns the number of requests. Each thread serves at least one. */
    private long serveUntil(long endNs, SpringTurn turn) throws Exception {
        List<Callable<Long>> loops = new ArrayList<>();
        for (int thread = 0; thread < turn.threads(); thread++) {
            IdRange ids = IdRange.of(thread, turn.threads());
            loops.add(() -> {
                long served = 0;
                do {
                    requests.serve(turn.work(), ids);
                    served++;
                } while (System.nanoTime() - endNs < 0);
                return served;
            });
        }
        long sum = 0;
        for (Future<Long> served : threads.invokeAll(loops)) {
            sum += served.get();
        }
        return sum;
    }
}
