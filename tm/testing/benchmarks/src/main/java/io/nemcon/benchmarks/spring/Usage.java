package io.nemcon.benchmarks.spring;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What this process has used so far. Background threads are included, and the JVM's compilers and collectors are not.
 *
 * @param cpuNs by the id of each thread
 * @param allocatedBytes by the id of each thread
 * @param writes system calls that write to a socket or a file; null unless Linux counts them
 */
record Usage(
        Map<Long, Long> cpuNs,
        Map<Long, Long> allocatedBytes,
        @Nullable Long writes) {

    private static final Path IO_COUNTERS = Path.of("/proc/self/io");
    private static final String WRITES = "syscw: ";

    static Usage now() throws IOException {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        Map<Long, Long> cpuNs = new HashMap<>();
        Map<Long, Long> allocatedBytes = new HashMap<>();
        for (long id : threads.getAllThreadIds()) {
            cpuNs.put(id, threads.getThreadCpuTime(id));
            allocatedBytes.put(id, threads.getThreadAllocatedBytes(id));
        }
        return new Usage(cpuNs, allocatedBytes, readWrites());
    }

    private static @Nullable Long readWrites() throws IOException {
        if (!Files.isReadable(IO_COUNTERS)) {
            return null;
        }
        return Files.readAllLines(IO_COUNTERS).stream()
                .filter(line -> line.startsWith(WRITES))
                .map(line -> Long.valueOf(line.substring(WRITES.length())))
                .findFirst()
                .orElse(null);
    }

    long cpuNsSince(Usage before) {
        return growth(before.cpuNs, cpuNs);
    }

    long allocatedBytesSince(Usage before) {
        return growth(before.allocatedBytes, allocatedBytes);
    }

    @Nullable
    Long writesSince(Usage before) {
        return writes == null || before.writes == null ? null : writes - before.writes;
    }

    /** A thread that ended while it was read has the value -1. */
    private static long growth(Map<Long, Long> before, Map<Long, Long> after) {
        return after.entrySet().stream()
                .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                .sum();
    }
}
