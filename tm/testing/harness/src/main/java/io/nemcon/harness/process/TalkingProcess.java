package io.nemcon.harness.process;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A process that reads commands and prints answers, a line each, seen from the process that started it. Thread-safe.
 */
public class TalkingProcess implements AutoCloseable {

    private final ChildProcess process;
    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();

    /** Starts to read the process's standard output. Nobody else may read it from now on. */
    public TalkingProcess(ChildProcess process) {
        this.process = process;
        process.listen(said::add, () -> {});
    }

    /** Writes a line to its standard input. */
    public final void tell(String line) {
        process.tell(line);
    }

    /** Returns the next line of its output; null if there is none within this time. */
    public final @Nullable String hear(Duration atMost) throws InterruptedException {
        return said.poll(atMost.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Reads the next line of its output, and returns what follows these words.
     *
     * @throws IOException if the line begins with something else, or there is none within this time
     */
    public final String hear(String message, Duration atMost) throws IOException, InterruptedException {
        String line = hear(atMost);
        if (line == null || !line.startsWith(message)) {
            throw new IOException("expected \"" + message + "\" of " + process.name() + " and heard "
                    + (line == null ? "nothing" : "\"" + line + "\"") + "; " + process.obituary());
        }
        return line.substring(message.length());
    }

    public final ChildProcess process() {
        return process;
    }

    @Override
    public final void close() {
        process.close();
    }
}
