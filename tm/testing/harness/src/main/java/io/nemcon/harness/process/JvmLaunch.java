package io.nemcon.harness.process;

import java.util.List;
import java.util.stream.Stream;

/**
 * Launch options of a Java process. Immutable.
 *
 * @param wrapper command in front of the Java command; it has to become the Java process, as {@code exec} does
 * @param options of the JVM
 */
public record JvmLaunch(List<String> wrapper, List<String> options) {

    /** A small JVM that warms up quickly, since it shares the machine with all other processes of a run. */
    public static final JvmLaunch SMALL =
            plain(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError"));

    /** Options of the JIT compilers with which {@code nemcon server} starts a node. That script says why. */
    public static final List<String> COMPILERS_OF_A_NODE = List.of(
            "-XX:FreqInlineSize=50",
            "-XX:Tier3InvocationThreshold=50",
            "-XX:Tier3MinInvocationThreshold=30",
            "-XX:Tier3CompileThreshold=500",
            "-XX:Tier0InvokeNotifyFreqLog=5",
            "-XX:Tier0ProfilingStartPercentage=2000");

    /** As {@code nemcon server} starts a node. */
    public static final JvmLaunch NODE = plain(COMPILERS_OF_A_NODE)
            .with(
                    "-XX:+ExitOnOutOfMemoryError",
                    "-Xms32m",
                    "-XX:PerfDataSamplingInterval=1000",
                    "-XX:+UseSerialGC",
                    "-XX:MinHeapFreeRatio=70",
                    "-XX:MaxHeapFreeRatio=90",
                    "-XX:MetaspaceSize=64m");

    public JvmLaunch {
        wrapper = List.copyOf(wrapper);
        options = List.copyOf(options);
    }

    /** Returns a launch without a wrapper. */
    public static JvmLaunch plain(List<String> options) {
        return new JvmLaunch(List.of(), options);
    }

    /** Returns the same launch with more options. */
    public JvmLaunch with(List<String> more) {
        return new JvmLaunch(
                wrapper, Stream.concat(options.stream(), more.stream()).toList());
    }

    public JvmLaunch with(String... more) {
        return with(List.of(more));
    }
}
