package io.nemcon.seata.systems;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.harness.Teardown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Starts Spring Boot applications, each in a JVM with a class path of its own.
 *
 * @param folder for their logs and temporary files
 */
record BootLauncher(Path folder, List<String> jvmOptions, Teardown teardown) {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    /** Returns when the application accepts connections at this port. */
    void start(String name, ClassPath classPath, String main, Map<String, String> properties, int port)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.add("-Djava.io.tmpdir=" + folder);
        command.add("-Duser.home=" + folder); // Libraries of Seata's server create log files there.
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        command.addAll(List.of("-cp", classPath.toString(), main));
        Path log = folder.resolve(name + ".log");
        ChildProcess process = ChildProcess.startProgram(name, log, command);
        teardown.addEnding(process::kill);
        process.listen(line -> append(log, line), () -> {});
        await(name + " listens").atMost(START_TIMEOUT).until(() -> !process.isAlive() || accepts(port));
        if (!process.isAlive()) {
            throw new IOException(process.obituary());
        }
    }

    private static boolean accepts(int port) {
        try (Socket connection = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return connection.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void append(Path log, String line) {
        try {
            Files.writeString(log, line + "\n", APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
