package io.nemcon.agent;

import io.nemcon.node.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** The real machine, but its clock and timers run forty times as fast. Waits for answers take as long as ever. */
final class FastHost implements Host {

    private static final int FACTOR = 40;

    private final Host real = Host.real();

    @Override
    public long nanoTime() {
        return real.nanoTime() * FACTOR;
    }

    @Override
    public long currentTimeMillis() {
        return real.currentTimeMillis();
    }

    @Override
    public long randomLong() {
        return real.randomLong();
    }

    @Override
    public Timer timer(String name) {
        Timer timer = real.timer(name);
        return new Timer() {
            @Override
            public boolean schedule(Runnable task, long delayNanos) {
                return timer.schedule(task, delayNanos / FACTOR);
            }

            @Override
            public void repeat(Runnable task, long intervalNanos) {
                timer.repeat(task, intervalNanos / FACTOR);
            }

            @Override
            public void close() {
                timer.close();
            }
        };
    }

    @Override
    public Workforce workforce(String name, int threadsMax, int waitingMax) {
        return real.workforce(name, threadsMax, waitingMax);
    }

    @Override
    public Worker start(String name, Runnable body) {
        return real.start(name, body);
    }

    @Override
    public <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        return real.await(future, nanos);
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        real.sleep(nanos / FACTOR);
    }
}
