package io.nemcon.harness.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An archive of classes never changes which libraries a process runs with. */
class ClassPathOptionsTest {

    @TempDir
    Path folder;

    private static String path(String... entries) {
        return String.join(File.pathSeparator, entries);
    }

    @BeforeEach
    void archive() throws IOException {
        Files.writeString(folder.resolve("classpath.txt"), path("copy/pool-7.jar", "copy/log-1.jar"));
    }

    @Test
    void itsJarsComeFirstInPlaceOfThoseThatTheyAreCopiesOf() throws IOException {
        String own = path("classes", "lib/log-1.jar", "lib/broker-2.jar", "lib/pool-7.jar");

        assertThat(ClassPathOptions.withArchive(own, folder))
                .containsExactly(
                        "-XX:SharedArchiveFile=" + folder.resolve("classes.jsa"),
                        "-cp",
                        path("copy/pool-7.jar", "copy/log-1.jar", "classes", "lib/broker-2.jar"));
    }

    @Test
    void aProcessWithAnotherVersionOfOneGoesWithout() throws IOException {
        String own = path("classes", "lib/log-1.jar", "lib/pool-6.jar");

        assertThat(ClassPathOptions.withArchive(own, folder)).containsExactly("-cp", own);
    }
}
