package io.nemcon.harness.process;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs many equal tasks, several at a time, so that the preparation of a measure is short. */
public final class Parallel {

    private static final int AT_ONCE = 32;

    private Parallel() {}

    public interface Work {
        void run(int number) throws Exception;
    }

    /** Returns when all are done, from 0 on. @throws Exception if one of them failed */
    public static void run(int count, Work work) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                int number = i;
                all.add(threads.submit(() -> {
                    work.run(number);
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
