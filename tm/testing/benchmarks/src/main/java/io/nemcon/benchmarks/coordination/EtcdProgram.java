package io.nemcon.benchmarks.coordination;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The etcd that the PATH leads to. Immutable. */
public record EtcdProgram(Path path) {

    private static final String VERSION = "etcd Version: ";

    /** Empty if there is none. */
    public static Optional<EtcdProgram> find() {
        return Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "etcd"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(EtcdProgram::new);
    }

    public String version() throws IOException {
        Process asked = new ProcessBuilder(path.toString(), "--version")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines = asked.inputReader()) {
            return lines.lines()
                    .filter(line -> line.startsWith(VERSION))
                    .map(line -> line.substring(VERSION.length()))
                    .findFirst()
                    .orElse("unknown");
        }
    }
}
