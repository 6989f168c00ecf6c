package io.nemcon.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs commands in a folder, with no environment variables but a PATH to Java and the system's programs, and a folder
 * without contexts of the user.
 */
record Installation(Path folder) {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** The one archive that the build has just made. */
    static Path archive() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            List<Path> archives =
                    files.filter(file -> file.toString().endsWith(".tar.gz")).toList();
            assertThat(archives).as("archives in tm/distribution/target").hasSize(1);
            return archives.get(0).toAbsolutePath();
        }
    }

    /** The exit code of a command, and its output and errors together. */
    record Ended(int code, String said) {}

    Process start(Path output, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment()
                .put("PATH", Path.of(System.getProperty("java.home"), "bin") + ":/usr/sbin:/usr/bin:/sbin:/bin");
        builder.environment().put("XDG_CONFIG_HOME", folder.toString());
        return builder.start();
    }

    Ended run(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("nemcon-", ".out");
        try {
            Process process = start(output, List.of(command));
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IOException(String.join(" ", command) + " has not ended: " + Files.readString(output));
            }
            return new Ended(process.exitValue(), Files.readString(output));
        } finally {
            Files.delete(output);
        }
    }

    /** Runs a command that has to succeed. Returns its output. */
    String output(String... command) throws IOException, InterruptedException {
        Ended ended = run(command);
        assertThat(ended.code())
                .as(String.join(" ", command) + "\n" + ended.said())
                .isZero();
        return ended.said();
    }

    /** Starts a node, runs {@code nemcon status} until it leads, and stops it as a service manager does. */
    void servesAndStops(List<String> node, List<String> status) throws IOException, InterruptedException {
        Path log = folder.resolve("node.out");
        Process process = start(log, node);
        try {
            await().atMost(TIMEOUT).pollDelay(Duration.ofSeconds(1)).until(() -> {
                assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
                return run(status.toArray(String[]::new)).code() == 0;
            });
            process.destroy();
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
