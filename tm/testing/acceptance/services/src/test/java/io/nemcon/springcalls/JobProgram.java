package io.nemcon.springcalls;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.lock.ScheduledOnce;
import io.nemcon.spring.boot.locking.LocksAutoConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An instance of an application with a job that is due every second. It says when a run has written its row, and waits
 * in the middle of the run from {@link #HOLD} until {@link #RESUME}.
 */
@ImportAutoConfiguration({NemconAutoConfiguration.class, LocksAutoConfiguration.class})
class JobProgram {

    static final String HOLD = "hold";
    static final String RESUME = "resume";
    static final String HOLDING = "holding ";
    static final String READY = "ready at ";

    private static final AtomicReference<CompletableFuture<Void>> GATE =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    private final JdbcTemplate jdbc;
    private final String instance;

    JobProgram(DataSource database, Environment environment) {
        this.jdbc = new JdbcTemplate(database);
        this.instance = environment.getRequiredProperty("nemcon.name");
    }

    /** A short session, so that a paused instance loses its lock soon. */
    @Bean
    static Nemcon nemcon(Environment environment) {
        return Nemcon.open(NemconConfig.group(environment.getRequiredProperty("nemcon.group"))
                .name(environment.getRequiredProperty("nemcon.name"))
                .sessionTtl(Duration.ofSeconds(3)));
    }

    @ScheduledOnce(name = "billing", cron = "* * * * * *", catchUp = 10_000)
    public void bill(Instant due) {
        jdbc.update("INSERT INTO bill (due, instance) VALUES (?, ?)", due.getEpochSecond(), instance);
        CompletableFuture<Void> gate = GATE.get();
        if (!gate.isDone()) {
            ParentPipe.say(HOLDING + due.getEpochSecond());
            gate.join();
        }
    }

    static SpringApplicationBuilder application() {
        return new SpringApplicationBuilder(JobProgram.class)
                .web(WebApplicationType.NONE)
                .properties(
                        "spring.main.banner-mode=off",
                        "logging.level.root=warn",
                        "spring.cloud.inetutils.ignored-interfaces=.*");
    }

    public static void main(String[] properties) {
        ParentPipe.listen(JobProgram::hear, () -> Runtime.getRuntime().halt(1));
        application().properties(properties).run();
        ParentPipe.say(READY + System.currentTimeMillis());
    }

    private static void hear(String line) {
        if (line.equals(HOLD)) {
            GATE.set(new CompletableFuture<>());
        } else if (line.equals(RESUME)) {
            GATE.get().complete(null);
        }
    }
}
