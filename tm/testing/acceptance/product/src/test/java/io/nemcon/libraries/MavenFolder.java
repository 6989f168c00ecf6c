package io.nemcon.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * A folder with a Maven repository of its own, as on a machine that has never seen this project. What others wrote
 * comes from the repository that the running build has filled, and from the net only if it is not there.
 */
final class MavenFolder {

    /** Options for a JVM that ends before the work of the second JIT compiler would pay. */
    static final String QUICK_START = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    private static final long GENEROUS_MINUTES = 15;

    private final Path folder;
    private final Path settings;

    MavenFolder(Path folder) throws IOException {
        this.folder = folder;
        this.settings = folder.resolve("settings.xml");
        Files.writeString(
                settings, """
                <settings>
                  <localRepository>%s</localRepository>
                  <profiles><profile>
                    <id>near</id>
                    <repositories><repository>
                      <id>near</id><url>%2$s</url><releases><checksumPolicy>ignore</checksumPolicy></releases><snapshots><enabled>false</enabled></snapshots>
                    </repository></repositories>
                    <pluginRepositories><pluginRepository>
                      <id>near</id><url>%2$s</url><releases><checksumPolicy>ignore</checksumPolicy></releases><snapshots><enabled>false</enabled></snapshots>
                    </pluginRepository></pluginRepositories>
                  </profile></profiles>
                  <activeProfiles><activeProfile>near</activeProfile></activeProfiles>
                </settings>
                """.formatted(repository(), repositoryOfThisBuild().toUri()));
    }

    Path repository() {
        return folder.resolve("repository");
    }

    /** Where the running build has its libraries: {@code org/slf4j/slf4j-api/VERSION/JAR} is one of them. */
    private static Path repositoryOfThisBuild() {
        Path jar = Path.of(
                Logger.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        return jar.getParent().resolve("../../../..").normalize();
    }

    void maven(Path project, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("mvn", "-B", "-ntp", "-Dstyle.color=never", "-s", settings.toString()));
        command.addAll(List.of(arguments));
        run(project, command);
    }

    static String mavenOptions() {
        return QUICK_START + " " + System.getenv().getOrDefault("MAVEN_OPTS", "");
    }

    /** What it prints; fails with that if its exit code is not 0. */
    static String run(Path where, List<String> command) throws IOException, InterruptedException {
        File said = File.createTempFile("said", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("MAVEN_OPTS", mavenOptions());
        Process process = builder.directory(where.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said)
                .start();
        try {
            boolean ended = process.waitFor(GENEROUS_MINUTES, TimeUnit.MINUTES);
            String output = Files.readString(said.toPath(), StandardCharsets.UTF_8);
            assertThat(ended && process.exitValue() == 0)
                    .as("%s in %s%n%s", String.join(" ", command), where, output)
                    .isTrue();
            return output;
        } finally {
            process.destroyForcibly();
            Files.delete(said.toPath());
        }
    }
}
