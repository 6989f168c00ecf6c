package io.nemcon.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nemcon has newer libraries than Spring Boot 3, and an application gets those that Spring Boot says. */
class SpringBootLibrariesIT {

    @TempDir
    Path folder;

    @Test
    void aNodeAndAClientWorkWithTheLibrariesOfSpringBoot() throws Exception {
        assertThat(NodeAndClient.work(folder)).isEqualTo("10.0.0.7:8080");
    }

    /** As JDKs to come do of their own accord. */
    @Test
    void theyWorkWhereTheJdkDeniesUnsafe() throws Exception {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--sun-misc-unsafe-memory-access=deny",
                "-cp",
                System.getProperty("java.class.path"),
                NodeAndClient.class.getName(),
                folder.resolve("node").toString());

        ChildProcess process = ChildProcess.startProgram("node", folder.resolve("node.log"), command);

        assertThat(process.awaitSuccess()).contains("10.0.0.7:8080");
    }
}
