package io.nemcon.endtoend.upgrade;

import io.nemcon.fixtures.process.JvmLaunch;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the binaries for an upgrade. If one is missing, the test fails with the command that builds it. */
final class Releases {

    /** The release that this build has to run beside. */
    static final String LATEST = "dbe6365";

    private static final String BUILD_SCRIPT = ".ci/build-release";

    private Releases() {}

    /** Returns the launch of a JVM that has only the jars of this release. */
    static JvmLaunch builtFrom(String commit) throws IOException {
        Path folder = repository().resolve("target/releases").resolve(commit);
        Path classPath = folder.resolve("classpath.txt");
        if (!Files.exists(classPath)) {
            throw new IOException("release " + commit + " is not built: run '" + BUILD_SCRIPT + " " + commit + "'");
        }
        return JvmLaunch.SMALL.withClassPath(
                Files.readAllLines(classPath).stream().map(folder::resolve).toList());
    }

    /** Returns the launch of the latest release, with the programs of these tests. */
    static JvmLaunch latestWithTests() throws IOException, URISyntaxException {
        return withTests(builtFrom(LATEST));
    }

    /** Adds the programs of these tests to the launch of a release. */
    static JvmLaunch withTests(JvmLaunch release) throws URISyntaxException {
        Path tests = Path.of(Releases.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        return release.withClassPath(
                Stream.concat(release.classPath().stream(), Stream.of(tests)).toList());
    }

    /** Returns the launch of the current code, with the jar that an operator adds to convert a RocksDB log. */
    static JvmLaunch currentWithLogTakeover() throws IOException {
        Stream<Path> own = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of);
        return JvmLaunch.SMALL.withClassPath(
                Stream.concat(own, Stream.of(logTakeoverJar())).toList());
    }

    private static Path logTakeoverJar() throws IOException {
        try (Stream<Path> files = Files.walk(repository().resolve("tm/distribution"), 2)) {
            return files.filter(file -> file.getFileName().toString().matches("nemcon-log-takeover-.*\\.jar"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the log takeover jar is not built: run"
                            + " 'mvn -pl tm/distribution -am package -Dmaven.test.skip=true'"));
        }
    }

    private static Path repository() throws IOException {
        for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = folder.getParent()) {
            if (Files.exists(folder.resolve(BUILD_SCRIPT))) {
                return folder;
            }
        }
        throw new IOException("the working directory must be inside Nemcon's repository");
    }
}
