package io.nemcon.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nemcon has newer libraries than Spring Boot 3, and an application gets those that Spring Boot says. */
class SpringBootLibrariesIT {

    /** The first JDK that can be told to deny it is 23; that each use of it is found there was new in 24. */
    private static final int FIRST_THAT_DENIES_UNSAFE = 24;

    @TempDir
    Path folder;

    @Test
    void aNodeAndAClientWorkWithTheLibrariesOfSpringBoot() throws Exception {
        assertThat(NodeAndClient.work(folder)).isEqualTo("10.0.0.7:8080");
    }

    /** As JDKs to come do of their own accord. */
    @Test
    void theyWorkWhereTheJdkDeniesUnsafe() throws Exception {
        Optional<Path> java = jdks().filter(SpringBootLibrariesIT::canDenyUnsafe)
                .map(jdk -> jdk.resolve("bin/java"))
                .findFirst();
        if (java.isEmpty()) {
            String reason = "no JDK " + FIRST_THAT_DENIES_UNSAFE + " or newer is here: run with -Dtest.jdk of one";
            System.out.println(getClass().getSimpleName() + " leaves out JDKs that deny Unsafe: " + reason);
            Assumptions.abort(reason);
        }
        List<String> command = List.of(
                java.get().toString(),
                "--sun-misc-unsafe-memory-access=deny",
                "-cp",
                System.getProperty("java.class.path"),
                NodeAndClient.class.getName(),
                folder.resolve("node").toString());

        ChildProcess process = ChildProcess.startProgram("node", folder.resolve("node.log"), command);

        assertThat(process.awaitSuccess()).contains("10.0.0.7:8080");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }

    /** This one first, and then those where Linux has them. */
    private static Stream<Path> jdks() throws IOException {
        List<Path> all = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        Stream.ofNullable(System.getenv("NEWER_JDK")).map(Path::of).forEach(all::add);
        Path installed = Path.of("/usr/lib/jvm");
        if (Files.isDirectory(installed)) {
            try (Stream<Path> found = Files.list(installed)) {
                found.sorted().forEach(all::add);
            }
        }
        return all.stream();
    }

    private static boolean canDenyUnsafe(Path jdk) {
        return Files.isExecutable(jdk.resolve("bin/java"))
                && read(jdk.resolve("release"))
                        .lines()
                        .filter(line -> line.startsWith("JAVA_VERSION=\""))
                        .anyMatch(line ->
                                Integer.parseInt(line.replaceAll("[^0-9.]", "").replaceAll("\\..*", ""))
                                        >= FIRST_THAT_DENIES_UNSAFE);
    }
}
