package io.nemcon.benchmarks.metrics;

import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.benchmarks.system.TransactionLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Commits a fixed number of transactions each second, evenly, from several threads. Thread-safe. */
final class SteadyLoad implements AutoCloseable {

    private final List<Thread> threads = new ArrayList<>();
    private final LongAdder committed = new LongAdder();
    private volatile @Nullable Exception failure;
    private volatile boolean over;

    SteadyLoad(SystemUnderTest system, int threadCount, int eachSecond) throws Exception {
        long apartNs = TimeUnit.SECONDS.toNanos(1) * threadCount / eachSecond;
        long beganNs = System.nanoTime();
        for (int i = 0; i < threadCount; i++) {
            long firstNs = beganNs + i * apartNs / threadCount;
            TransactionLoop loop = system.noOps();
            threads.add(new Thread(() -> work(loop, firstNs, apartNs), "load-" + i));
        }
        threads.forEach(Thread::start);
    }

    private void work(TransactionLoop loop, long firstNs, long apartNs) {
        try (loop) {
            for (long dueNs = firstNs; !over; dueNs += apartNs) {
                for (long early = dueNs - System.nanoTime(); early > 0; early = dueNs - System.nanoTime()) {
                    LockSupport.parkNanos(early);
                }
                loop.once();
                committed.increment();
            }
        } catch (Exception e) { // the edge of a thread: whoever asks for the number is told
            failure = e;
        }
    }

    /** Returns how many transactions are committed by now. */
    long committed() throws Exception {
        if (failure != null) {
            throw failure;
        }
        return committed.sum();
    }

    @Override
    public void close() throws InterruptedException {
        over = true;
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
