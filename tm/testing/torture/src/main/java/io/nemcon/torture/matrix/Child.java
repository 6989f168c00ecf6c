package io.nemcon.torture.matrix;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.Leash;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.Parent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One life of a process of the matrix, controlled over its standard input and output. Thread-safe. */
final class Child implements AutoCloseable {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private final ChildProcess process;
    private final Consumer<String> others;
    private boolean ready;
    private int answers;
    private @Nullable CrashPoint passed;

    /** @param others gets the lines that are not about crash points */
    Child(ChildProcess process, Consumer<String> others) {
        this.process = process;
        this.others = others;
        process.listen(this::hear, this::wakeAll);
    }

    private synchronized void wakeAll() {
        notifyAll();
    }

    private void hear(String line) {
        String[] words = line.split(" ");
        switch (words[0]) {
            case Parent.READY, Parent.ARMED, Parent.DISARMED, Parent.PASSED -> {
                synchronized (this) {
                    switch (words[0]) {
                        case Parent.READY -> ready = true;
                        case Parent.PASSED -> passed = CrashPoint.valueOf(words[1]);
                        default -> answers++;
                    }
                    notifyAll();
                }
            }
            default -> others.accept(line);
        }
    }

    ChildProcess process() {
        return process;
    }

    synchronized boolean isReady() {
        return ready && process.isAlive();
    }

    /** Arms the point. When this returns, the action will strike the next thread that passes it. */
    void arm(CrashPoint point, Action action) throws InterruptedException {
        int before;
        synchronized (this) {
            before = answers;
            passed = null;
        }
        tell(Parent.ARM + " " + point + " " + action);
        await(() -> answers > before, ANSWER_TIMEOUT);
    }

    void disarm() throws InterruptedException {
        int before;
        synchronized (this) {
            before = answers;
        }
        tell(Parent.DISARM);
        await(() -> answers > before || !process.isAlive(), ANSWER_TIMEOUT);
    }

    boolean awaitPassed(CrashPoint point, Duration timeout) throws InterruptedException {
        return await(() -> passed == point, timeout);
    }

    boolean awaitReady(Duration timeout) throws InterruptedException {
        return await(() -> ready || !process.isAlive(), timeout) && isReady();
    }

    private synchronized boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            long leftMs = (deadline - System.nanoTime()) / 1_000_000;
            if (leftMs <= 0) {
                return false;
            }
            wait(Math.min(leftMs, 100)); // the process's end notifies nobody
        }
        return true;
    }

    void tell(String line) {
        process.tell(line);
    }

    /** Pauses the process for this long. */
    void pause(Duration length) throws IOException, InterruptedException {
        List<Long> pid = List.of(process.pid());
        try (Leash whilePaused = Leash.resume(pid)) {
            Signals.STOP.send(pid);
            Thread.sleep(length.toMillis());
            Signals.CONT.send(pid);
        }
        tell(Parent.RESUME);
    }

    @Override
    public void close() {
        process.expectEnd();
        process.kill();
    }
}
