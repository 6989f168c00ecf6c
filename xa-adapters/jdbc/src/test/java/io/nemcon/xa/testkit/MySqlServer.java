package io.nemcon.xa.testkit;

import io.nemcon.xa.mariadb.undo.ServerKind;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A MySQL server of this machine, if it has one. */
public final class MySqlServer extends ServerProcess {

    /** Names the program {@code mysqld} or its install folder; otherwise it is looked for on the PATH. */
    private static final String WHERE = "NEMCON_MYSQL";

    private static final Pattern VERSION = Pattern.compile("Ver (\\S+)");

    private MySqlServer(Path program, List<String> options) throws IOException {
        super(
                program,
                List.of( // the character set as in the builds of its makers
                        "--character-set-server=utf8mb4",
                        "--collation-server=utf8mb4_0900_ai_ci",
                        "--innodb-redo-log-capacity=16M",
                        "--innodb-flush-method=nosync"),
                Stream.concat(Stream.of("--mysqlx=OFF", "--socket=socket"), options.stream())
                        .toList());
    }

    /** A new one; empty if MySQL is not installed. */
    public static Optional<MySqlServer> start(String... options) {
        return program().map(program -> {
            try {
                MySqlServer server = new MySqlServer(program, List.of(options));
                server.begin(ServerProcess::freePort);
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    void install(Path data) throws IOException {
        require(command("--initialize-insecure").start().onExit().join().exitValue() == 0, "could not be installed");
    }

    public static boolean isInstalled() {
        return program().isPresent();
    }

    private static Optional<Path> program() {
        String named = System.getenv(WHERE);
        if (named == null || named.isEmpty()) {
            return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                    .map(folder -> Path.of(folder, "mysqld"))
                    .filter(MySqlServer::isMySql)
                    .findFirst();
        }
        return Optional.of(Stream.of("", "bin/mysqld", "sbin/mysqld")
                .map(Path.of(named)::resolve)
                .filter(MySqlServer::isMySql)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(WHERE + " names no MySQL server: " + named)));
    }

    /** MariaDB has a program of the same name. */
    private static boolean isMySql(Path program) {
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            return false;
        }
        try {
            Process process = new ProcessBuilder(program.toString(), "--version").start();
            Matcher version =
                    VERSION.matcher(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return version.find() && ServerKind.isMySql(version.group(1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
