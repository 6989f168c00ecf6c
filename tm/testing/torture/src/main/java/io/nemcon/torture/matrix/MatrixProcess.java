package io.nemcon.torture.matrix;

import io.nemcon.fixtures.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A process of the matrix over all its incarnations: it can be ended and started again. Used by one thread, except for
 * {@link #close}.
 */
final class MatrixProcess implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);

    /** Starts an incarnation of the process. */
    interface Launch {
        /** @param armed crash points that are armed from the start, as {@code POINT=ACTION} */
        ChildProcess start(String incarnation, List<String> armed) throws IOException;
    }

    private final String name;
    private final Launch launch;
    private final BiConsumer<String, String> others;
    private volatile Child child;
    private int incarnations = 1;

    /** @param others gets the incarnation's name, and each line that is not about crash points */
    MatrixProcess(String name, Launch launch, BiConsumer<String, String> others) throws IOException {
        this.name = name;
        this.launch = launch;
        this.others = others;
        this.child = live(name + ".1", List.of());
    }

    private Child live(String incarnation, List<String> armed) throws IOException {
        return new Child(launch.start(incarnation, armed), line -> others.accept(incarnation, line));
    }

    String name() {
        return name;
    }

    Child child() {
        return child;
    }

    boolean isAlive() {
        return child.process().isAlive();
    }

    /** Sends SIGKILL; does nothing if the process is dead. */
    void kill() {
        child.close();
    }

    /** Ends the current incarnation and starts the next one, without waiting until it is ready. */
    void start(String... armed) throws IOException {
        child.close();
        incarnations++;
        child = live(name + "." + incarnations, List.of(armed));
    }

    void startIfDead() throws IOException {
        if (!isAlive()) {
            start();
        }
    }

    void awaitReady() throws IOException, InterruptedException {
        if (!child.awaitReady(START_TIMEOUT)) {
            throw new IOException(name + " is not ready: " + child.process().obituary());
        }
    }

    @Override
    public void close() {
        child.close();
    }
}
