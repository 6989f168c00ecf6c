package io.nemcon.xa.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * One MariaDB or MySQL server with data of its own, which can be crashed and started again. It has the user root,
 * without a password.
 */
public abstract class ServerProcess implements AutoCloseable {

    private static final long START_NANOS_MAX = 60_000_000_000L;

    /** Ports that the system gives nobody else, neither for a server without a port of its own nor for a client. */
    private static final int PORT_MIN = 15_000;

    private static final int PORT_MAX = 32_000;

    private final Path program;
    private final List<String> always;
    private final List<String> options;
    private final Path folder;
    private int port;
    private Process process;

    /**
     * @param always options that it needs also to make its data
     * @param options those of the running server
     */
    ServerProcess(Path program, List<String> always, List<String> options) throws IOException {
        this.program = program;
        this.always = always;
        this.options = options;
        this.folder = Files.createTempDirectory("nemcon-server-");
    }

    /** Makes its data in this empty folder. */
    abstract void install(Path data) throws IOException;

    /** @param ports tried one after another, until one is free when the server takes it */
    final void begin(IntSupplier ports) throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        install(Files.createDirectory(data()));
        do {
            port = ports.getAsInt();
        } while (!run());
    }

    public final int port() {
        return port;
    }

    public final String url(String database) {
        return "jdbc:mariadb://localhost:" + port + "/" + database + "?user=root";
    }

    /** What the server has written into its log up to now. */
    public final String log() {
        try {
            return Files.readString(folder.resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the process outright, as a crash does, and starts it again on its data. */
    public final synchronized void crash() {
        try {
            process.destroyForcibly().waitFor();
            require(run(), "found its port taken when it was started again");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while the server was restarted", e);
        }
    }

    private Path data() {
        return folder.resolve("data");
    }

    /** Returns false if somebody else has the port. */
    private boolean run() throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "--port=" + port,
                "--bind-address=127.0.0.1",
                "--pid-file=" + folder.resolve("pid"),
                "--lock-wait-timeout=30",
                "--innodb-lock-wait-timeout=20"));
        all.addAll(options);
        process = command(all.toArray(String[]::new)).start();
        long since = System.nanoTime();
        while (!answers()) {
            if (!process.isAlive()) {
                require(log().contains("Bind on TCP/IP port"), "did not start");
                return false;
            }
            require(System.nanoTime() - since < START_NANOS_MAX, "did not start in time");
        }
        return true;
    }

    final ProcessBuilder command(String... more) {
        List<String> all = new ArrayList<>(List.of(
                program.toString(),
                "--no-defaults",
                "--datadir=" + data(),
                "--tmpdir=" + folder, // a server that starts removes temporary tables of others from a common one
                "--innodb-buffer-pool-size=32M"));
        if (System.getProperty("user.name").equals("root")) {
            all.add("--user=root");
        }
        all.addAll(always);
        all.addAll(Arrays.asList(more));
        return new ProcessBuilder(all)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(folder.resolve("log").toFile()));
    }

    /** Whether this very server does: another one may have taken the port meanwhile. */
    private boolean answers() {
        try (Connection connection = DriverManager.getConnection(url(""));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select @@datadir")) {
            return row.next() && Path.of(row.getString(1)).equals(data());
        } catch (SQLException notYet) {
            return false;
        }
    }

    final void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(program.getFileName() + " " + otherwise + ":\n" + log());
        }
    }

    static int freePort() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(PORT_MIN, PORT_MAX);
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (IOException taken) {
                // the next one then
            }
        }
    }

    /** Ends the process and deletes its data. */
    @Override
    public final synchronized void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted((a, b) -> b.compareTo(a)).forEach(ServerProcess::delete);
        } catch (IOException gone) {
            // it is a temporary folder, and there may be nothing left of it
        }
    }

    private static void delete(Path file) {
        if (!file.toFile().delete()) {
            file.toFile().deleteOnExit();
        }
    }
}
