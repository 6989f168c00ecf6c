package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The periodic tasks of all pools on shared threads. */
class PoolHousekeepingTest {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final PoolHousekeeping housekeeping = new PoolHousekeeping();

    @Test
    void tasksThatHangDoNotHoldUpAPeriodicOne() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        for (int i = 0; i < 20; i++) {
            housekeeping.execute(released::join);
        }
        AtomicInteger runs = new AtomicInteger();

        ScheduledFuture<?> periodic =
                housekeeping.scheduleWithFixedDelay(runs::incrementAndGet, 1, 1, TimeUnit.MILLISECONDS);

        try {
            await().atMost(SOON).until(() -> runs.get() >= 3);
        } finally {
            periodic.cancel(false);
            released.complete(null);
        }
    }

    @Test
    void itsThreadsHaveEndedWhenTheLastPoolIsClosed() {
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        housekeeping.execute(() -> worker.complete(Thread.currentThread()));
        Thread thread = worker.join();
        await().atMost(SOON).until(() -> thread.getState() != Thread.State.RUNNABLE);

        housekeeping.onPoolClosed();

        assertThat(thread.isAlive()).isFalse();
    }

    @Test
    void aClosedPoolLeavesNoTask() {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:h2:mem:housekeeping");
        config.setMaximumPoolSize(1);
        config.setScheduledExecutor(housekeeping);
        HikariDataSource pool = new HikariDataSource(config);
        assertThat(housekeeping.getQueue()).isNotEmpty();

        pool.close();

        await().atMost(SOON).until(() -> housekeeping.getQueue().isEmpty());
        assertThat(housekeeping.isShutdown()).isFalse();
    }
}
