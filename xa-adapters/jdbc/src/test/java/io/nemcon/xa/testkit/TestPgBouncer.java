package io.nemcon.xa.testkit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The system's PgBouncer in front of a PostgreSQL server. Tests that need it are skipped where it is not installed. */
public final class TestPgBouncer implements AutoCloseable {

    /** How long a client keeps a connection to the server. */
    public enum PoolMode {
        SESSION,
        TRANSACTION
    }

    private static final Map<PoolMode, TestPgBouncer> SHARED = new EnumMap<>(PoolMode.class);

    private final Path folder;
    private final int port = ServerProcess.freePort();
    private final Process process;

    /** @param settings lines of its configuration, which take the place of the usual ones */
    public TestPgBouncer(int serverPort, PoolMode mode, String... settings) throws IOException {
        assumeInstalled();
        folder = Files.createTempDirectory("nemcon-pgbouncer-");
        Path users = Files.write(
                folder.resolve("users.txt"),
                List.of("\"postgres\" \"\"", "\"app\" \"\"", '"' + TestPostgres.OWNER + "\" \"\""));
        List<String> lines = new ArrayList<>(List.of(
                "[databases]",
                "* = host=127.0.0.1 port=" + serverPort,
                "[pgbouncer]",
                "listen_addr = 127.0.0.1",
                "listen_port = " + port,
                "unix_socket_dir =",
                "auth_type = trust",
                "auth_file = " + users,
                "pool_mode = " + mode.name().toLowerCase(Locale.ROOT),
                "default_pool_size = 80",
                "ignore_startup_parameters = extra_float_digits",
                "server_login_retry = 0",
                "log_connections = 0",
                "log_disconnections = 0"));
        lines.addAll(List.of(settings));
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("unshare", "-U")); // it refuses to run as root
        }
        command.add(program().orElseThrow().toString());
        command.add(Files.write(folder.resolve("pgbouncer.ini"), lines).toString());
        Path log = folder.resolve("log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !process.isAlive() || Files.readString(log).contains("process up"));
        if (!process.isAlive()) {
            throw new IOException("PgBouncer did not start:\n" + Files.readString(log));
        }
    }

    /** Returns the one that all tests of this JVM share, in front of {@link TestPostgres}. */
    public static synchronized TestPgBouncer shared(PoolMode mode) {
        return SHARED.computeIfAbsent(mode, absent -> {
            try {
                return new TestPgBouncer(TestPostgres.port(), mode);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    public static void assumeInstalled() {
        assumeTrue(program().isPresent(), "pgbouncer is not installed (Debian: apt-get install pgbouncer)");
    }

    private static Optional<Path> program() {
        String folders = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
        return Stream.of(folders.split(File.pathSeparator, -1))
                .filter(one -> !one.isEmpty())
                .map(one -> Path.of(one, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    public int port() {
        return port;
    }

    /** Sends its clients to another server without closing their connections, as an operator does after a failover. */
    public void redirect(int serverPort) throws IOException, InterruptedException {
        Path config = folder.resolve("pgbouncer.ini");
        Files.writeString(config, Files.readString(config).replaceFirst(" port=\\d+", " port=" + serverPort));
        new ProcessBuilder("kill", "-HUP", Long.toString(process.pid())).start().waitFor();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        Stream.of("users.txt", "pgbouncer.ini", "log", "")
                .forEach(name -> folder.resolve(name).toFile().delete());
    }
}
