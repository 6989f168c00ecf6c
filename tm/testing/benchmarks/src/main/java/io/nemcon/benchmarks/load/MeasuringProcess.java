package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.result.Json;
import io.nemcon.benchmarks.result.MemoryRow;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A JVM of its own in which one system is measured, so that none profits or suffers from what another one left. It says
 * each measure as soon as it is over.
 */
public final class MeasuringProcess {

    /**
     * The same for every system; the heap is large enough that none of them collects for want of room. It has its size
     * from the start, and all its pages: on a virtual machine the first use of a page can take 50 microseconds, and a
     * heap that grows has new ones for longer than the warm-up lasts.
     */
    public static final JvmLaunch JVM = JvmLaunch.plain(
            List.of("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch", "-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError"));

    /** For runs whose figures mean nothing. To touch a heap and compile twice would take longer than they do. */
    public static final JvmLaunch QUICK_JVM = JvmLaunch.plain(
            List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseParallelGC", "-XX:+ExitOnOutOfMemoryError"));

    static final String MEASURED = "measured ";
    private static final String HELD = "held ";
    static final String DONE = "done";
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    /** Receives each measure. */
    public interface Listener {

        void measured(LoadFigures figures) throws IOException;

        default void held(MemoryRow row) {}
    }

    private MeasuringProcess() {}

    /**
     * Runs a process, and returns when it has ended.
     *
     * @param folder for its own files, which must be there
     * @param main class that calls {@link #main}
     * @throws IOException if it ended before its last measure; the message has its last words
     */
    public static void run(
            Enum<?> system, Path folder, JvmLaunch launch, Class<?> main, Record config, Listener listener)
            throws IOException, InterruptedException {
        try (ChildProcess process = ChildProcess.start("measure-" + system, folder, launch, main, config)) {
            AtomicBoolean done = new AtomicBoolean();
            process.readOutput(line -> {
                try {
                    if (line.startsWith(MEASURED)) {
                        listener.measured(Json.read(line.substring(MEASURED.length()), LoadFigures.class));
                    } else if (line.startsWith(HELD)) {
                        listener.held(Json.read(line.substring(HELD.length()), MemoryRow.class));
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(line, e);
                }
                done.compareAndSet(false, line.equals(DONE));
            });
            if (!done.get() || !process.awaitEnd(END_TIMEOUT)) {
                throw new IOException("not everything was measured: " + process.obituary());
            }
        }
    }

    /** The process's own part: measures, and ends. */
    public static <R extends Record> void main(String[] arguments, Class<R> type, ChildMain.Body<R> measures) {
        ChildMain.run(arguments, type, config -> {
            measures.run(config);
            ParentPipe.say(DONE);
        });
    }

    public static void say(LoadFigures figures) {
        ParentPipe.say(MEASURED + Json.of(figures));
    }

    public static void say(MemoryRow row) {
        ParentPipe.say(HELD + Json.of(row));
    }
}
