package io.nemcon.xa.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * One real Firebird server for all tests of this JVM, with folders and users of its own. Needs Debian's packages
 * firebird3.0-server and firebird3.0-utils.
 */
public final class TestFirebird {

    public static final String USER = "SYSDBA";
    public static final String PASSWORD = "conform";

    /** The old way to log in, which takes no time. */
    public static final String LOGIN = "Legacy_Auth";

    private static final Path PROGRAM = Path.of("/usr/sbin/firebird");
    private static final Path CLIENT = Path.of("/usr/bin/isql-fb");
    private static final Path SETTINGS = Path.of("/usr/bin/gfix");
    private static final Path INSTALLED = Path.of("/usr/lib/x86_64-linux-gnu/firebird/3.0");

    private static final Path FOLDER;
    private static final int PORT;
    private static Process process;

    static {
        try {
            FOLDER = Files.createTempDirectory("nemcon-firebird");
            PORT = freePort();
            makeRoot();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> process.destroyForcibly()));
            start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private TestFirebird() {}

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private static void makeRoot() throws IOException, InterruptedException {
        for (String part : List.of("plugins", "intl", "plugins.conf", "firebird.msg")) {
            Files.createSymbolicLink(FOLDER.resolve(part), INSTALLED.resolve(part));
        }
        Files.createFile(FOLDER.resolve("databases.conf"));
        Files.writeString(FOLDER.resolve("firebird.conf"), """
                RemoteBindAddress = 127.0.0.1
                AuthServer = Legacy_Auth
                AuthClient = Legacy_Auth
                UserManager = Legacy_UserManager
                WireCrypt = Disabled
                SecurityDatabase = %s
                """.formatted(FOLDER.resolve("security.fdb")));
        run("create database '" + FOLDER.resolve("security.fdb") + "';\n"
                + "input '/usr/share/firebird/3.0/security.sql';\n"
                + "commit;\nalter user SYSDBA password '" + PASSWORD + "';\n");
        String empty = FOLDER.resolve("empty.fdb").toString();
        run("create database '" + empty + "' page_size 4096;\n");
        // killed are servers, and not the machine: so its disk need not be waited for
        run(new ProcessBuilder(SETTINGS.toString(), "-user", USER, "-write", "async", empty));
    }

    /** Runs SQL inside the client, which needs no server and no password for that. */
    private static void run(String script) throws IOException, InterruptedException {
        Path file = Files.writeString(FOLDER.resolve("script.sql"), script);
        run(new ProcessBuilder(CLIENT.toString(), "-q", "-b", "-u", USER, "-i", file.toString()));
    }

    private static void run(ProcessBuilder command) throws IOException, InterruptedException {
        Process client = with(command).start();
        String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (client.waitFor() != 0) {
            throw new AssertionError(command.command().get(0) + ": " + said);
        }
    }

    private static ProcessBuilder with(ProcessBuilder builder) {
        builder.environment().put("FIREBIRD", FOLDER.toString());
        builder.environment().put("FIREBIRD_LOCK", FOLDER.toString());
        return builder.redirectErrorStream(true);
    }

    private static void start() throws IOException {
        process = with(new ProcessBuilder(
                        PROGRAM.toString(), "-e", FOLDER.toString(), "-el", FOLDER.toString(), "-p", "" + PORT))
                .redirectOutput(FOLDER.resolve("server.log").toFile())
                .start();
    }

    public static int port() {
        return PORT;
    }

    /** Makes an empty database, and returns its file. */
    public static Path empty(String name) throws IOException {
        Path file = FOLDER.resolve(name + ".fdb");
        Files.copy(FOLDER.resolve("empty.fdb"), file);
        return file;
    }

    public static String url(Path database, int port) {
        return "jdbc:firebird://localhost:" + port + "/" + database + "?charSet=utf-8&authPlugins=" + LOGIN;
    }

    /** Kills the server, and starts it on the same port and folder. */
    public static void crash(String url) throws IOException, InterruptedException {
        process.destroyForcibly().waitFor();
        start();
        long start = System.nanoTime();
        while (!answers(url)) {
            if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(30)) {
                throw new AssertionError("the server does not answer after its crash");
            }
        }
    }

    private static boolean answers(String url) {
        try {
            DriverManager.getConnection(url, USER, PASSWORD).close();
            return true;
        } catch (SQLException notYet) {
            return false;
        }
    }
}
