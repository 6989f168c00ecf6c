package io.nemcon.seata.load;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The processor time that some JVMs have used, and how much of it their compilers took. It shows whether they are warm.
 * Needs Linux, which accounts for each thread in {@code /proc}.
 *
 * @param compilerTicks by thread, because a JVM ends compiler threads that it no longer needs
 */
record CompilerLoad(Map<Path, Long> compilerTicks, long allTicks) {

    /** The positions of the user time and the system time among the fields that follow the name in a stat file. */
    private static final int USER_TIME = 11;

    private static final int SYSTEM_TIME = 12;

    /** Returns the process ids of the JVMs that this process has started. */
    static Set<Long> startedJvms() {
        return ProcessHandle.current()
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .map(ProcessHandle::pid)
                .collect(Collectors.toSet());
    }

    static CompilerLoad of(Set<Long> jvms) throws IOException {
        Map<Path, Long> compiler = new HashMap<>();
        long all = 0;
        for (long pid : jvms) {
            Path process = Path.of("/proc", String.valueOf(pid));
            all += ticks(Files.readString(process.resolve("stat")));
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
                for (Path thread : threads) {
                    long ticks = ticksIfCompiler(thread);
                    if (ticks > 0) {
                        compiler.put(thread, ticks);
                    }
                }
            }
        }
        if (compiler.isEmpty()) {
            throw new IllegalStateException("no compiler thread was found in the processes " + jvms);
        }
        return new CompilerLoad(compiler, all);
    }

    private static long ticksIfCompiler(Path thread) throws IOException {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            return stat.contains(" CompilerThre") ? ticks(stat) : 0;
        } catch (IOException e) {
            if (e instanceof NoSuchFileException || !Files.exists(thread)) {
                return 0; // The thread has ended.
            }
            throw e;
        }
    }

    private static long ticks(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]);
    }

    /** Returns the compilers' share of the time that was used since the earlier reading. */
    double percentSince(CompilerLoad earlier) {
        long compiled = compilerTicks.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.compilerTicks.getOrDefault(thread.getKey(), 0L))
                .sum();
        return 100.0 * compiled / (allTicks - earlier.allTicks);
    }
}
