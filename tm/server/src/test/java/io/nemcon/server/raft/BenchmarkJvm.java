package io.nemcon.server.raft;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs a part of a benchmark in a JVM of its own. */
final class BenchmarkJvm {

    static final String OWN_CLASS_PATH = System.getProperty("java.class.path");

    private BenchmarkJvm() {}

    /** Waits until the main method has ended successfully, and returns the lines that it has printed. */
    static List<String> run(List<String> options, String classPath, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        JvmLaunch launch = new JvmLaunch(
                List.of("env", "MALLOC_ARENA_MAX=2", "MALLOC_TRIM_THRESHOLD_=131072"),
                options,
                Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList());
        return ChildProcess.start(main.getSimpleName(), Path.of("target"), launch, main, arguments)
                .awaitSuccess();
    }
}
