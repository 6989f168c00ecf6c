package io.nemcon.springcalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A job commits once for each due time, with a real group and real databases. The table of its work has no unique key,
 * so nothing but Nemcon prevents a second row.
 */
@Tag("release")
class ScheduledJobIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private final Teardown teardown = new Teardown();
    private TmGroup group;
    private BankServer server;
    private JdbcTemplate database;

    /** An instance of the application, with what it has printed. */
    private record Instance(ChildProcess process, List<String> lines) {

        OptionalLong said(String prefix) {
            return lines.stream()
                    .filter(line -> line.startsWith(prefix))
                    .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                    .findFirst();
        }

        long awaitSaid(String prefix) {
            await().atMost(TIMEOUT).until(() -> said(prefix).isPresent() || !process.isAlive());
            return said(prefix).orElseThrow(() -> new AssertionError(process.obituary() + lines));
        }
    }

    @AfterEach
    void stopEverything() {
        teardown.close();
    }

    /** Each test has its own, since the last instance that it kills can leave a prepared branch and the job's lock. */
    private void startServers(DatabaseKind kind) throws Exception {
        group = teardown.add(TmGroup.start(folder, 1));
        server = teardown.add(kind.start("jobs", folder, 30));
        database = new JdbcTemplate(server.bank().plain());
        database.execute("CREATE TABLE bill (id SERIAL PRIMARY KEY, due BIGINT, instance VARCHAR(20))");
    }

    private String[] properties(String name) {
        BankLogin login = server.login(name);
        String prefix = "nemcon.datasource." + login.database();
        return new String[] {
            "nemcon.name=" + name,
            "nemcon.group=" + group.endpoints(),
            prefix + ".url=" + login.url(),
            prefix + ".username=" + login.user(),
            prefix + ".password=" + login.password(),
            prefix + ".mode=" + login.mode(),
            prefix + ".hikari.maximum-pool-size=2"
        };
    }

    private Instance start(String name, JvmLaunch launch) throws IOException {
        ChildProcess process = ChildProcess.start(name, folder, launch, JobProgram.class, properties(name));
        teardown.add((AutoCloseable) process::kill);
        List<String> lines = new CopyOnWriteArrayList<>();
        process.listen(lines::add, () -> {});
        return new Instance(process, lines);
    }

    private List<String> whoCommitted(long due) {
        return database.queryForList("SELECT instance FROM bill WHERE due = ?", String.class, due);
    }

    private void awaitMoreRuns() {
        String count = "SELECT count(*) FROM bill";
        int before = database.queryForObject(count, Integer.class);
        await().atMost(TIMEOUT).until(() -> database.queryForObject(count, Integer.class) >= before + 2);
    }

    /** Returns the last due time. */
    private long assertEachDueTimeIsCommittedOnceAndInOrder() {
        List<Long> dues = database.queryForList("SELECT due FROM bill ORDER BY id", Long.class);
        assertThat(dues)
                .isEqualTo(LongStream.range(0, dues.size())
                        .mapToObj(i -> dues.get(0) + i)
                        .toList());
        return dues.get(dues.size() - 1);
    }

    /** Returns the instance that has stopped in the middle of a run. The other one is free to run. */
    private static Instance holdOne(Instance one, Instance other) {
        Stream.of(one, other).forEach(instance -> {
            instance.lines().clear();
            instance.process().tell(JobProgram.HOLD);
        });
        await().atMost(TIMEOUT)
                .until(() -> one.said(JobProgram.HOLDING).isPresent()
                        || other.said(JobProgram.HOLDING).isPresent());
        Instance holder = one.said(JobProgram.HOLDING).isPresent() ? one : other;
        (holder == one ? other : one).process().tell(JobProgram.RESUME);
        return holder;
    }

    @Test
    void anotherInstanceTakesOverFromOneThatIsPausedOrKilledInTheMiddleOfARun() throws Exception {
        startServers(DatabaseKind.POSTGRESQL);
        Instance first = start("first", JvmLaunch.SMALL);
        Instance second = start("second", JvmLaunch.SMALL);
        first.awaitSaid(JobProgram.READY);
        second.awaitSaid(JobProgram.READY);

        Instance paused = holdOne(first, second);
        Instance survivor = paused == first ? second : first;
        long pausedAt = paused.awaitSaid(JobProgram.HOLDING);
        Signals.STOP.send(List.of(paused.process().pid()));
        await().atMost(TIMEOUT).until(() -> !whoCommitted(pausedAt).isEmpty());
        Signals.CONT.send(List.of(paused.process().pid()));
        paused.process().tell(JobProgram.RESUME);
        await().atMost(TIMEOUT).until(() -> paused.lines().toString().contains("The job billing failed"));
        assertThat(whoCommitted(pausedAt)).containsExactly(survivor.process().name());

        Instance killed = holdOne(first, second);
        long killedAt = killed.awaitSaid(JobProgram.HOLDING);
        killed.process().kill();
        awaitMoreRuns();
        assertThat(whoCommitted(killedAt)).containsExactly(killed == first ? "second" : "first");
        assertEachDueTimeIsCommittedOnceAndInOrder();
    }

    /** Returns a launch whose wall clock is off by so many days. Needs libfaketime. */
    private static JvmLaunch offBy(String days) {
        String library;
        try (InputStream output = new ProcessBuilder("faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD")
                .start()
                .getInputStream()) {
            library = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException missing) {
            throw new AssertionError("this test needs faketime. On Debian, run: apt-get install faketime", missing);
        }
        return new JvmLaunch(
                List.of(
                        "env",
                        "LD_PRELOAD=" + library,
                        "FAKETIME=" + days + "d",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0"),
                JvmLaunch.SMALL.options());
    }

    @Test
    void clocksThatAreAYearAheadOrBehindChangeNothing() throws Exception {
        startServers(DatabaseKind.POSTGRESQL);
        Instant begin = Instant.now();
        Instance ahead = start("ahead", offBy("+365"));
        Instance behind = start("behind", offBy("-365"));
        assertThat(Instant.ofEpochMilli(ahead.awaitSaid(JobProgram.READY))).isAfter(begin.plus(Duration.ofDays(364)));
        assertThat(Instant.ofEpochMilli(behind.awaitSaid(JobProgram.READY)))
                .isBefore(begin.minus(Duration.ofDays(364)));

        awaitMoreRuns();
        String latest = database.queryForObject("SELECT instance FROM bill ORDER BY id DESC LIMIT 1", String.class);
        ("ahead".equals(latest) ? ahead : behind).process().kill();
        awaitMoreRuns();
        assertThat(database.queryForList("SELECT DISTINCT instance FROM bill", String.class))
                .containsExactlyInAnyOrder("ahead", "behind");

        assertThat(Instant.ofEpochSecond(assertEachDueTimeIsCommittedOnceAndInOrder()))
                .isBetween(begin, Instant.now());
    }

    private ConfigurableApplicationContext startHere(String name) {
        return JobProgram.application().properties(properties(name)).run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"POSTGRESQL", "MARIADB", "MYSQL"})
    void aJobRunsInEachDatabaseAndInUndoModeOnlyIfItsTableHasAnUndoLog(DatabaseKind kind) throws Exception {
        startServers(kind);
        Instant begin = Instant.now();
        ConfigurableApplicationContext twoPhase = teardown.add(startHere("two-phase"));
        awaitMoreRuns();
        twoPhase.close();

        server.useUndoLog("bill");
        assertThatThrownBy(() -> startHere("unguarded")).hasStackTraceContaining("scheduled_once has no undo log");

        server.useUndoLog("bill", "scheduled_once");
        teardown.add(startHere("undo"));
        awaitMoreRuns();
        assertThat(Instant.ofEpochSecond(assertEachDueTimeIsCommittedOnceAndInOrder()))
                .isBetween(begin, Instant.now());
    }

    @Test
    void theTableIsLeftToAnAdministratorWhereSubscribersWouldLackIt() throws Exception {
        startServers(DatabaseKind.POSTGRESQL);
        new JdbcTemplate(server.admin()).execute("CREATE PUBLICATION everything FOR ALL TABLES");

        assertThatThrownBy(() -> startHere("published"))
                .hasStackTraceContaining("an administrator has to run CREATE TABLE");
    }
}
