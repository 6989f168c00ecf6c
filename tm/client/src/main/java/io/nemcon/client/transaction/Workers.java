package io.nemcon.client.transaction;

import io.nemcon.node.host.Host;
import io.nemcon.node.host.NeededTimer;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The threads of one client's transactions, all daemons: they run phases, watch timeouts and resolve unknown outcomes.
 * Thread-safe.
 */
public final class Workers implements AutoCloseable {

    public static final int BACKGROUND_THREADS = 8;
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final PhaseExecutor phaseExecutor;
    private final Host.Workforce backgroundPool;
    private final Host.Timer timer;
    private final NeededTimer ticker;

    /**
     * Creates the pools and the timer.
     *
     * @param needsTicks whether anything, such as an open transaction, needs periodic checks
     * @param tick makes those checks; called periodically while they are needed, and must not block
     */
    public Workers(Host host, JtaConfig config, BooleanSupplier needsTicks, Runnable tick) {
        this.phaseExecutor = new PhaseExecutor(host, config.name(), config.threadsMax());
        this.backgroundPool = host.workforce(
                "nemcon-resolve-" + config.name(), BACKGROUND_THREADS, config.backgroundTransactionsMax());
        this.timer = host.timer("nemcon-timeout-" + config.name());
        this.ticker = new NeededTimer(timer, TICK_NANOS, needsTicks, tick);
    }

    /** Starts the periodic checks, after a transaction was begun or joined. */
    public void startPeriodicChecks() {
        ticker.wake();
    }

    public PhaseExecutor phaseExecutor() {
        return phaseExecutor;
    }

    /** Runs the task when a thread is free; false if the queue is full or the client is closed. */
    public boolean runInBackground(Runnable task) {
        return backgroundPool.execute(task);
    }

    /** Runs the task after this time, unless the client is closed by then. It must not block. */
    public void schedule(Runnable task, long delayNanos) {
        timer.schedule(task, delayNanos);
    }

    @Override
    public void close() {
        timer.close();
        phaseExecutor.close();
        backgroundPool.close();
    }
}
