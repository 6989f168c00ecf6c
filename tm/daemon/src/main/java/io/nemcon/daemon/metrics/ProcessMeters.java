package io.nemcon.daemon.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures this process: memory, garbage collection, processor time. The names are those that dashboards for any Java
 * or any process know.
 */
final class ProcessMeters {

    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String RESIDENT = "VmRSS:";
    private static final double KIB = 1024;

    private ProcessMeters() {}

    @SuppressWarnings({"resource", "MustBeClosedChecker"}) // it measures for as long as the process lives
    static void bindTo(MeterRegistry registry) {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmGcMetrics().bindTo(registry);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean machine) {
            FunctionCounter.builder("process.cpu", machine, ProcessMeters::cpuSeconds)
                    .description("Processor time of this process")
                    .baseUnit("seconds")
                    .register(registry);
        }
        Gauge.builder("process.resident.memory", ProcessMeters::residentBytes)
                .description("Memory of this process, in and outside of the heap")
                .baseUnit("bytes")
                .register(registry);
    }

    private static double cpuSeconds(OperatingSystemMXBean machine) {
        return (double) machine.getProcessCpuTime() / TimeUnit.SECONDS.toNanos(1);
    }

    /** Returns not a number where Linux does not tell. */
    private static double residentBytes() {
        try (Stream<String> lines = Files.lines(STATUS)) {
            return lines.filter(line -> line.startsWith(RESIDENT))
                    .mapToDouble(line -> KIB * Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst()
                    .orElse(Double.NaN);
        } catch (IOException elsewhere) {
            return Double.NaN;
        }
    }
}
