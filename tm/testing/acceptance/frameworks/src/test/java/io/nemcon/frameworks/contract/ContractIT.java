package io.nemcon.frameworks.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import io.nemcon.harness.group.TmGroup;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import jdk.jfr.FlightRecorderListener;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the same transactions through each integration, in processes of their own and with a group. */
@OnTwoDatabases
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ContractIT {

    enum Framework {
        SPRING,
        HIBERNATE,
        TOMCAT,
        JETTY,
        CDI,
        QUARKUS
    }

    private static final List<String> DATABASES = List.of("orders", "stock");

    /** The database of the stock refuses an entry with this id at the commit. */
    private static final int REFUSED = 13;

    /** It lets the commit of this one wait for an advisory lock. */
    private static final int HELD = 99;

    /** Has the logs of the processes. */
    private static Path folder;

    private static TmGroup group;

    private final TwoDatabases databases;

    ContractIT(TwoDatabases databases) {
        this.databases = databases;
    }

    @BeforeAll
    static void start(TwoDatabases databases) throws Exception {
        folder = Files.createTempDirectory(Path.of("target"), "contract").toAbsolutePath();
        group = TmGroup.start(folder, 1);
        for (String database : DATABASES) {
            databases.execute(database, "CREATE TABLE entry (id int PRIMARY KEY)");
        }
        databases.execute(
                "stock",
                """
                CREATE FUNCTION at_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    IF NEW.id = %d THEN RAISE 'unlucky number'; END IF;
                    IF NEW.id = %d THEN PERFORM pg_advisory_xact_lock(1); END IF;
                    RETURN NEW;
                END $$""".formatted(REFUSED, HELD),
                "CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON entry INITIALLY DEFERRED FOR EACH ROW"
                        + " EXECUTE FUNCTION at_commit()");
    }

    @AfterAll
    static void stop() {
        group.close();
    }

    @ParameterizedTest
    @EnumSource
    void bothDatabasesCommitOrNone(Framework framework) throws Exception {
        for (String database : DATABASES) {
            databases.execute(database, "TRUNCATE entry");
        }
        try (ChildProcess first = start(framework, "first");
                ChildProcess second = start(framework, "second")) {
            first.awaitLine("ready");
            assertThat(run(first, "commit 1")).isEqualTo("ok");
            assertThat(run(first, "rollback 2")).contains("on purpose");
            assertThat(run(first, "timeout 3")).containsAnyOf("Rollback", "timed out");
            assertThat(run(first, "suspend 5")).contains("on purpose");
            assertThat(run(first, "resume 8")).isEqualTo("ok");
            assertThat(run(first, "commit " + REFUSED)).contains("unlucky number");
            if (framework == Framework.QUARKUS) {
                takesPartSafely(first);
            }
            assertThat(idsIn("orders")).containsExactly(1, 6, 8, 10).isEqualTo(idsIn("stock"));

            second.awaitLine("ready");
            killInCommit(first);
            assertThat(idsIn("orders")).startsWith(1, 6, 8, 10).isEqualTo(idsIn("stock"));
            assertThat(run(second, "commit 100")).isEqualTo("ok");
        }
    }

    /** That listener would keep a stopped web application in memory. */
    @Test
    void aClientLeavesNoListenerWithFlightRecorder() throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            jars.add(Path.of(entry).toUri().toURL());
        }
        Set<Class<?>> loaded = ConcurrentHashMap.newKeySet();
        try (var loader = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                Class<?> found = super.findClass(name);
                loaded.add(found);
                return found;
            }
        }) {
            Class<?> config = loader.loadClass(NemconConfig.class.getName());
            Object settings = config.getMethod("group", String.class).invoke(null, group.endpoints());
            ((AutoCloseable) loader.loadClass(Nemcon.class.getName())
                            .getMethod("open", config)
                            .invoke(null, settings))
                    .close();
        }

        assertThat(loaded).isNotEmpty().noneMatch(FlightRecorderListener.class::isAssignableFrom);
    }

    private void takesPartSafely(ChildProcess application) throws Exception {
        assertThat(run(application, "beside 20")).contains("RollbackException", "two logs cannot decide");
        assertThat(run(application, "own 21")).contains("on purpose");
        try (Connection _ = holdCommit(application)) {
            databases.execute("stock", "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted");
            assertThat(application.awaitRestOfLine("done ")).contains("RollbackException");
        }
        // Without a second database there is no proof of a commit whose connection breaks.
        try (Connection _ = holdCommit(application, "alone")) {
            databases.execute("stock", "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted");
            assertThat(application.awaitRestOfLine("done ")).contains("HeuristicMixedException", "outcome unknown");
        }
    }

    /** The server goes on with its prepare or commit after the kill, so the other instance always has a prepared branch to finish. */
    private void killInCommit(ChildProcess application) throws Exception {
        try (Connection _ = holdCommit(application)) {
            application.kill();
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> count("pg_locks WHERE locktype = 'advisory' AND objid = 1 AND classid = 0")
                                + count("pg_prepared_xacts")
                        == 0);
    }

    private Connection holdCommit(ChildProcess application) throws SQLException {
        return holdCommit(application, "commit");
    }

    private Connection holdCommit(ChildProcess application, String command) throws SQLException {
        Connection holder = DriverManager.getConnection(databases.url("stock"));
        try (Statement statement = holder.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(1)");
        }
        application.tell(command + " " + HELD);
        await().until(() -> count("pg_locks WHERE NOT granted") > 0);
        return holder;
    }

    private int count(String rows) throws SQLException {
        return databases.number("postgres", "SELECT count(*) FROM " + rows);
    }

    private List<Integer> idsIn(String database) throws SQLException {
        List<Integer> ids = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(databases.url(database));
                Statement statement = connection.createStatement();
                var rows = statement.executeQuery("SELECT id FROM entry ORDER BY id")) {
            while (rows.next()) {
                ids.add(rows.getInt(1));
            }
        }
        return ids;
    }

    private static String run(ChildProcess application, String command) throws IOException {
        application.tell(command);
        return application.awaitRestOfLine("done ");
    }

    private ChildProcess start(Framework framework, String instance) throws IOException {
        String name = framework + "-" + instance;
        JvmLaunch jvm =
                JvmLaunch.SMALL.with("-Xmx256m", "-Dnemcon.group=" + group.endpoints(), "-Dnemcon.session-ttl=3s");
        for (String database : DATABASES) {
            String key = switch (framework) {
                case TOMCAT, QUARKUS -> database + ".url";
                default -> "nemcon.datasource." + database + ".url";
            };
            jvm = jvm.with("-D" + key + "=" + databases.url(database));
        }
        return switch (framework) {
            case SPRING -> ChildProcess.start(name, folder, jvm, SpringShop.class);
            case HIBERNATE -> ChildProcess.start(name, folder, jvm, HibernateShop.class);
            case CDI -> ChildProcess.start(name, folder, jvm, CdiShop.class);
            case TOMCAT, JETTY ->
                ChildProcess.start(
                        name,
                        folder,
                        jvm.with("-Dshop.password=unused"),
                        WebShop.class,
                        framework.name(),
                        folder.toString());
            case QUARKUS ->
                ChildProcess.start(
                        name,
                        folder.resolve(name + ".log"),
                        jvm.withClassPath(List.of(Path.of("../quarkus/target/quarkus-app/quarkus-run.jar"))),
                        "io.quarkus.bootstrap.runner.QuarkusEntryPoint",
                        List.of());
        };
    }
}
