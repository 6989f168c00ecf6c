package io.nemcon.torture.matrix;

import io.nemcon.fixtures.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A node, application or agent of the crash matrix, which can be killed and restarted. Used by one thread, except for
 * {@link #close}.
 */
final class MatrixProcess implements AutoCloseable {

    static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    /** Starts the process, initially and for each restart. */
    interface Launcher {
        /**
         * @param armedPoints the crash points to arm at startup, each as {@code POINT=ACTION}
         */
        ChildProcess start(String incarnationName, List<String> armedPoints) throws IOException;
    }

    private final String name;
    private final Launcher launcher;
    private final BiConsumer<String, String> otherLineHandler;
    private volatile ProcessIncarnation incarnation;
    private int incarnationCount = 1;

    /**
     * @param otherLineHandler receives the incarnation's name and each output line that is not about readiness or crash
     *     points
     */
    MatrixProcess(String name, Launcher launcher, BiConsumer<String, String> otherLineHandler) throws IOException {
        this.name = name;
        this.launcher = launcher;
        this.otherLineHandler = otherLineHandler;
        this.incarnation = startIncarnation(name + ".1", List.of());
    }

    private ProcessIncarnation startIncarnation(String incarnationName, List<String> armedPoints) throws IOException {
        return new ProcessIncarnation(
                launcher.start(incarnationName, armedPoints), line -> otherLineHandler.accept(incarnationName, line));
    }

    String name() {
        return name;
    }

    ProcessIncarnation incarnation() {
        return incarnation;
    }

    boolean isAlive() {
        return incarnation.process().isAlive();
    }

    /** Sends SIGKILL; does nothing if the process is dead. */
    void kill() {
        incarnation.close();
    }

    /** Kills the process and starts it again, without waiting until it is ready. */
    void restart(String... armedPoints) throws IOException {
        incarnation.close();
        incarnationCount++;
        incarnation = startIncarnation(name + "." + incarnationCount, List.of(armedPoints));
    }

    void startIfDead() throws IOException {
        if (!isAlive()) {
            restart();
        }
    }

    void awaitReady() throws IOException, InterruptedException {
        if (!incarnation.awaitReady(START_TIMEOUT)) {
            throw new IOException(
                    name + " is not ready: " + incarnation.process().obituary());
        }
    }

    @Override
    public void close() {
        incarnation.close();
    }
}
