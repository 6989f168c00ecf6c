package io.nemcon.torture.matrix;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.Leash;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.ControlProtocol;
import io.nemcon.torture.point.CrashPoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a child process from start to exit, controlled through its standard input and output. Thread-safe. */
final class ProcessIncarnation implements AutoCloseable {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    private final ChildProcess process;
    private final Consumer<String> otherLineHandler;
    private boolean ready;
    private int acknowledgementCount;
    private @Nullable CrashPoint reachedPoint;

    /**
     * @param otherLineHandler receives the output lines that are not about readiness or crash points
     */
    ProcessIncarnation(ChildProcess process, Consumer<String> otherLineHandler) {
        this.process = process;
        this.otherLineHandler = otherLineHandler;
        process.listen(this::onOutputLine, this::wakeWaiters);
    }

    private synchronized void wakeWaiters() {
        notifyAll();
    }

    private void onOutputLine(String line) {
        String[] tokens = line.split(" ");
        switch (tokens[0]) {
            case ControlProtocol.READY,
                    ControlProtocol.ARMED,
                    ControlProtocol.DISARMED,
                    ControlProtocol.POINT_REACHED -> {
                synchronized (this) {
                    switch (tokens[0]) {
                        case ControlProtocol.READY -> ready = true;
                        case ControlProtocol.POINT_REACHED -> reachedPoint = CrashPoint.valueOf(tokens[1]);
                        default -> acknowledgementCount++;
                    }
                    notifyAll();
                }
            }
            default -> otherLineHandler.accept(line);
        }
    }

    ChildProcess process() {
        return process;
    }

    synchronized boolean isReady() {
        return ready && process.isAlive();
    }

    /** Arms the crash point. Once this returns, the fault is injected into the next thread that reaches the point. */
    void arm(CrashPoint point, Action action) throws InterruptedException {
        armWith(ControlProtocol.ARM + " " + point + " " + action);
    }

    /** Makes the operation at this point fail every time, until {@link #disarm} is called. */
    void failUntilDisarmed(CrashPoint point) throws InterruptedException {
        armWith(ControlProtocol.FAIL_UNTIL_DISARMED + " " + point);
    }

    private void armWith(String command) throws InterruptedException {
        int before;
        synchronized (this) {
            before = acknowledgementCount;
            reachedPoint = null;
        }
        sendCommand(command);
        await(() -> acknowledgementCount > before, RESPONSE_TIMEOUT);
    }

    void disarm() throws InterruptedException {
        int before;
        synchronized (this) {
            before = acknowledgementCount;
        }
        sendCommand(ControlProtocol.DISARM);
        await(() -> acknowledgementCount > before || !process.isAlive(), RESPONSE_TIMEOUT);
    }

    boolean awaitPointReached(CrashPoint point, Duration timeout) throws InterruptedException {
        return await(() -> reachedPoint == point, timeout);
    }

    boolean awaitReady(Duration timeout) throws InterruptedException {
        return await(() -> ready || !process.isAlive(), timeout) && isReady();
    }

    private synchronized boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            long remainingMs = (deadline - System.nanoTime()) / 1_000_000;
            if (remainingMs <= 0) {
                return false;
            }
            wait(Math.min(remainingMs, 100)); // Polls, because the process may exit without a notification.
        }
        return true;
    }

    void sendCommand(String line) {
        process.tell(line);
    }

    /**
     * Suspends the process with SIGSTOP for this long, and then releases the thread that is blocked at the crash point.
     */
    void pause(Duration duration) throws IOException, InterruptedException {
        List<Long> pid = List.of(process.pid());
        try (Leash whilePaused = Leash.resume(pid)) {
            Signals.STOP.send(pid);
            Thread.sleep(duration.toMillis());
            Signals.CONT.send(pid);
        }
        sendCommand(ControlProtocol.RESUME);
    }

    @Override
    public void close() {
        process.expectEnd();
        process.kill();
    }
}
