package io.nemcon.harness.database;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A MySQL server that is installed on this machine. Neither it nor its driver comes with Nemcon. */
record MySqlProgram(Path mysqld) implements InnoDbProgram {
    private static final String WHERE = "NEMCON_MYSQL";

    /** @throws IOException if the server or its driver is missing; the message says how to provide them */
    static MySqlProgram find() throws IOException {
        if (MySqlProgram.class.getResource("/com/mysql/cj/jdbc/Driver.class") == null) {
            throw new IOException(
                    "MySQL needs Connector/J: set NEMCON_CLASSPATH to the jar of com.mysql:mysql-connector-j");
        }
        String named = Objects.requireNonNullElse(System.getenv(WHERE), "");
        Stream<Path> candidates = named.isEmpty()
                ? Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "")
                                .split(File.pathSeparator))
                        .map(folder -> Path.of(folder, "mysqld"))
                : Stream.of("", "bin/mysqld", "sbin/mysqld").map(Path.of(named)::resolve);
        for (Path program : candidates.toList()) {
            if (isMySql(program)) {
                return new MySqlProgram(program);
            }
        }
        throw new IOException("no MySQL server was found " + (named.isEmpty() ? "on the PATH" : "at " + named)
                + ": install MySQL 8.0.30 or later, and set " + WHERE + " to its folder or to its program mysqld");
    }

    /** MariaDB has a program of the same name. */
    private static boolean isMySql(Path program) throws IOException {
        if (!Files.isRegularFile(program) || !Files.isExecutable(program)) {
            return false;
        }
        Process version = new ProcessBuilder(program.toString(), "--version").start();
        String answer = new String(version.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return answer.contains(" Ver ") && !answer.contains("MariaDB");
    }

    @Override
    public List<String> command() {
        return List.of(mysqld.toString(), "--no-defaults", "--innodb-redo-log-capacity=32M");
    }

    @Override
    public List<String> installOptions(Path data) throws IOException {
        Path script = Files.writeString(
                data.resolveSibling(data.getFileName() + ".sql"),
                "CREATE DATABASE " + DATABASE + ";\nRENAME USER root@localhost TO root@'" + ADDRESS + "';\n");
        return List.of("--initialize-insecure", "--init-file=" + script);
    }

    @Override
    public List<String> serverOptions() {
        return List.of("--mysqlx=OFF", "--socket=socket");
    }

    @Override
    public String url(int port) {
        return "jdbc:mysql://" + ADDRESS + ":" + port + "/" + DATABASE + "?useSSL=false";
    }

    @Override
    public String listPrepared() {
        return "XA RECOVER";
    }
}
