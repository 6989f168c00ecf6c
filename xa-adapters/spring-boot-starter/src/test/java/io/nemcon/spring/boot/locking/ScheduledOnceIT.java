package io.nemcon.spring.boot.locking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.lock.ScheduledOnce;
import io.nemcon.xa.h2.H2Adapter;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Jobs in one process. Most are yearly and have missed some years, so that no test waits for a due time. */
class ScheduledOnceIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int YEAR = Year.now(ZoneOffset.UTC).getValue();

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class, LocksAutoConfiguration.class, TransactionAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true", "nemcon.datasource.bills.url=" + url);

    interface Work {
        void run(ApplicationContext context) throws Exception;
    }

    static class Billing {
        private final ApplicationContext context;
        private final Work work;

        Billing(ApplicationContext context, Work work) {
            this.context = context;
            this.work = work;
        }

        @ScheduledOnce(
                name = "billing",
                cron = "${billing.cron:@yearly}",
                catchUp = 3,
                dataSource = "${billing.table:}")
        @Transactional(isolation = Isolation.REPEATABLE_READ)
        public void bill(Instant due) throws Exception {
            work.run(context);
            new JdbcTemplate(context.getBean("bills", DataSource.class))
                    .update(
                            "INSERT INTO bill VALUES (?)",
                            due.atZone(ZoneOffset.UTC).getYear());
        }
    }

    @BeforeEach
    void createTheApplicationsTable() {
        database.execute("CREATE TABLE bill (billed INT)");
    }

    private ApplicationContextRunner billing(Work work) {
        return application.withBean(Work.class, () -> work).withUserConfiguration(Billing.class);
    }

    private static long startOf(int year) {
        return Year.of(year).atDay(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
    }

    private static void lastRanIn(JdbcTemplate where, int year) {
        where.execute(new H2Adapter().scheduleDialect().create());
        where.update("INSERT INTO scheduled_once VALUES ('billing', ?)", startOf(year));
    }

    private static List<Long> lastDue(JdbcTemplate where) {
        return where.queryForList("SELECT last_due FROM scheduled_once", Long.class);
    }

    private List<Integer> bills() {
        return database.queryForList("SELECT billed FROM bill ORDER BY _ROWID_", Integer.class);
    }

    private void awaitBillOfThisYear() {
        await().atMost(TIMEOUT).until(() -> bills().contains(YEAR));
    }

    @Test
    void theFirstStartCreatesTheTableAndRunsNothingOfThePast() {
        long before = System.currentTimeMillis();
        billing(context -> {})
                .run(context ->
                        await().atMost(TIMEOUT).until(() -> !lastDue(database).isEmpty()));

        assertThat(lastDue(database).get(0)).isBetween(before, System.currentTimeMillis());
        assertThat(bills()).isEmpty();
    }

    @Test
    void missedDueTimesRunInOrderUpToTheLimit() {
        lastRanIn(database, YEAR - 10);
        billing(context -> {}).run(context -> awaitBillOfThisYear());

        assertThat(bills()).containsExactly(YEAR - 2, YEAR - 1, YEAR);
        assertThat(lastDue(database)).containsExactly(startOf(YEAR));
    }

    @Test
    void aRunThatThrowsACheckedExceptionIsRolledBackAndRepeated() {
        lastRanIn(database, YEAR - 2);
        AtomicBoolean failed = new AtomicBoolean();
        billing(context -> {
                    if (!failed.getAndSet(true)) {
                        new JdbcTemplate(context.getBean(DataSource.class)).update("INSERT INTO bill VALUES (0)");
                        Thread.currentThread().interrupt();
                        throw new IOException("the printer is out of paper");
                    }
                })
                .run(context -> awaitBillOfThisYear());

        assertThat(bills()).containsExactly(YEAR - 1, YEAR);
    }

    @Test
    void aRunIsRolledBackIfItsRowHasChangedMeanwhile() {
        lastRanIn(database, YEAR - 2);
        billing(context -> CompletableFuture.runAsync(
                                () -> database.update("UPDATE scheduled_once SET last_due = ?", startOf(YEAR - 1)))
                        .join())
                .run(context -> awaitBillOfThisYear());

        assertThat(bills()).containsExactly(YEAR);
    }

    @Test
    void theMethodHasItsIsolationLevelAndCanStillTakeLocks() {
        lastRanIn(database, YEAR - 1);
        AtomicInteger isolation = new AtomicInteger();
        billing(context -> {
                    context.getBean(Nemcon.class).userTransaction().lock("account:42");
                    try (Connection connection =
                            context.getBean(DataSource.class).getConnection()) {
                        isolation.set(connection.getTransactionIsolation());
                    }
                })
                .run(context -> awaitBillOfThisYear());

        assertThat(isolation).hasValue(Connection.TRANSACTION_REPEATABLE_READ);
    }

    @Test
    void theTableMayBeInAnotherDatabaseThanTheWork() {
        String otherUrl = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
        JdbcTemplate other = new JdbcTemplate(new DriverManagerDataSource(otherUrl));
        lastRanIn(other, YEAR - 1);
        billing(context -> {})
                .withPropertyValues("nemcon.datasource.jobs.url=" + otherUrl, "billing.table=jobs")
                .run(context -> awaitBillOfThisYear());

        assertThat(lastDue(other)).containsExactly(startOf(YEAR));
    }

    @Test
    void aShutdownLetsTheCurrentRunCommitAndBeginsNoOther() {
        lastRanIn(database, YEAR - 2);
        AtomicBoolean begun = new AtomicBoolean();
        billing(context -> {
                    JobScheduler scheduler = context.getBean(JobScheduler.class);
                    begun.set(true);
                    await().atMost(TIMEOUT).until(() -> !scheduler.isRunning());
                })
                .run(context -> await().atMost(TIMEOUT).untilTrue(begun));

        assertThat(bills()).containsExactly(YEAR - 1);
    }

    @Test
    void aRunThatOutlastsTheShutdownIsNotInterruptedAndDoesNotKeepTheJvmAlive() {
        lastRanIn(database, YEAR - 1);
        CompletableFuture<Thread> running = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        billing(context -> {
                    running.complete(Thread.currentThread());
                    released.join();
                    interrupted.complete(Thread.currentThread().isInterrupted());
                })
                .run(context -> {
                    String name = running.get(1, TimeUnit.MINUTES).getName();
                    try {
                        context.getBean(JobScheduler.class).destroy();

                        await().atMost(TIMEOUT)
                                .until(() -> Thread.getAllStackTraces().keySet().stream()
                                        .filter(thread -> thread.getName().startsWith(name))
                                        .allMatch(Thread::isDaemon));
                    } finally {
                        released.complete(null);
                    }
                    assertThat(interrupted).succeedsWithin(TIMEOUT).isEqualTo(false);
                });
    }

    @Test
    void aJobThatIsSwitchedOffNeedsNoTable() {
        billing(context -> {})
                .withPropertyValues("billing.cron=-")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(database.queryForList("SHOW TABLES").toString()).doesNotContain("SCHEDULED_ONCE");
    }

    @ParameterizedTest
    @CsvSource({
        "billing.cron=often, Cron expression",
        "billing.cron=0 0 0 30 2 *, never due",
        "billing.table=missing, No bean named 'missing'",
        "nemcon.datasource.bills.enlist=false, takes no part"
    })
    void aWrongSettingStopsTheStart(String property, String message) {
        billing(context -> {})
                .withPropertyValues(property)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
    }

    @Test
    void aJobNeedsAGroup(@TempDir Path folder) {
        billing(context -> {})
                .withPropertyValues("nemcon.folder=" + folder)
                .run(context -> assertThat(context).getFailure().hasMessageContaining("Set nemcon.group"));
    }

    static class InNewTransaction {
        @ScheduledOnce(name = "job", cron = "@daily")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void run() {}
    }

    @Transactional(readOnly = true)
    static class ReadOnly {
        @ScheduledOnce(name = "job", cron = "@daily")
        public void run() {}
    }

    static class Asynchronous {
        @ScheduledOnce(name = "job", cron = "@daily")
        @Async
        public void run() {}
    }

    static class AlsoScheduled {
        @ScheduledOnce(name = "job", cron = "@daily")
        @Scheduled(cron = "@daily")
        public void run() {}
    }

    static class WithResult {
        @ScheduledOnce(name = "job", cron = "@daily")
        public CompletableFuture<String> run() {
            return new CompletableFuture<>();
        }
    }

    static class SameName {
        @ScheduledOnce(name = "job", cron = "@daily")
        public void run() {}

        @ScheduledOnce(name = "job", cron = "@hourly")
        public void runAgain() {}
    }

    static Stream<Arguments> unsafeMethods() {
        return Stream.of(
                Arguments.of(InNewTransaction.class, "propagation"),
                Arguments.of(ReadOnly.class, "read-only"),
                Arguments.of(Asynchronous.class, "@Async"),
                Arguments.of(AlsoScheduled.class, "on every instance"),
                Arguments.of(WithResult.class, "must return void"),
                Arguments.of(SameName.class, "have the name job"));
    }

    @ParameterizedTest
    @MethodSource("unsafeMethods")
    void aMethodWhoseWorkMightNotCommitOnceStopsTheStart(Class<?> type, String message) {
        application
                .withUserConfiguration(type)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(message));
    }
}
