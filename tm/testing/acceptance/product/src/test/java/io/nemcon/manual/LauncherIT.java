package io.nemcon.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.JvmLaunch;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script {@code ./nemcon}, in a checkout that is built already. Its Java only says how it was called. */
class LauncherIT {

    private static final String JAVA = "#!/bin/sh\nprintf '%s\\n' \"$@\"\n";

    @TempDir
    private Path checkout;

    @BeforeEach
    void build() throws Exception {
        Files.copy(Path.of("../../../../nemcon"), checkout.resolve("nemcon"));
        Path java = Files.createDirectories(checkout.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, JAVA);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(checkout.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        Path classpath = Files.createDirectories(checkout.resolve("target/launcher"));
        Files.writeString(classpath.resolve("classpath"), checkout.resolve("nemcon") + "\n");
    }

    private String called(String... arguments) throws Exception {
        String[] command = new String[arguments.length + 2];
        command[0] = "bash";
        command[1] = checkout.resolve("nemcon").toString();
        System.arraycopy(arguments, 0, command, 2, arguments.length);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", checkout.resolve("jdk").toString());
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    @Test
    void benchmarksStartANodeAsTheScriptsDo() throws Exception {
        assertThat(called("server").lines().filter(line -> line.startsWith("-X")))
                .containsExactlyInAnyOrderElementsOf(JvmLaunch.NODE.options());
        assertThat(Path.of("../../../../tm/distribution/src/archive/bin/nemcon"))
                .content()
                .contains(JvmLaunch.NODE.options());
    }

    /** These tools are not built here, and the checkout has nothing to build them from. */
    @ParameterizedTest
    @CsvSource({"bench, benchmarks", "torture, torture", "simulate, simulation"})
    void theHelpOfATestToolNeedsNoBuild(String command, String module) throws Exception {
        Path folder = Files.createDirectories(checkout.resolve("tm/testing").resolve(module));
        Files.writeString(folder.resolve("help.txt"), "Usage");

        assertThat(called(command, "--help")).isEqualTo("Usage");
        assertThat(called(command, "-h")).isEqualTo("Usage");
        assertThat(called("help", command)).isEqualTo("Usage");
    }

    /** On macOS {@code /usr/bin/java} is such a command, and Maven never ends if {@code JAVA_HOME} is {@code /usr}. */
    @Test
    void mavenGetsTheRealJdkIfTheJavaCommandOnlyForwardsToIt() throws Exception {
        Path jdk = checkout.resolve("jdk");
        script(jdk.resolve("bin/javac"), "");
        Path bin = Files.createDirectories(checkout.resolve("usr/bin"));
        script(bin.resolve("javac"), "");
        script(bin.resolve("java"), "echo '    java.home = " + jdk + "' >&2; echo 'openjdk version \"25.0.1\"' >&2");
        script(bin.resolve("mvn"), "echo \"Maven runs with $JAVA_HOME.\"; exit 1");
        Files.delete(checkout.resolve("target/launcher/classpath"));

        ProcessBuilder builder =
                new ProcessBuilder("bash", checkout.resolve("nemcon").toString()).redirectErrorStream(true);
        builder.environment().remove("JAVA_HOME");
        builder.environment().put("PATH", bin + ":" + System.getenv("PATH"));

        assertThat(builder.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("Maven runs with " + jdk + ".");
    }

    private static void script(Path file, String commands) throws Exception {
        Files.writeString(file, "#!/bin/sh\n" + commands + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Nodes of the first release ran by this script alone, and their logs take a library that is not always there. */
    @Test
    void aNodeFindsWhatReadsTheLogsOfEarlierReleases() throws Exception {
        assertThat(called("server", "--set", "a=b c")).contains("io.nemcon.cli.MainCommand\nserver\n--set\na=b c\n");

        Path built = Files.createDirectories(checkout.resolve("tm/distribution/target"));
        Path library = Files.createFile(built.resolve("nemcon-log-takeover-1.jar"));
        assertThat(called("server")).contains("\n" + checkout.resolve("nemcon") + ":" + library + "\n");
        assertThat(called("status")).doesNotContain("takeover");
    }
}
