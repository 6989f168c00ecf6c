package io.nemcon.protocols.zookeeper;

import java.util.concurrent.CompletableFuture;

/** Runs work beside a test. */
final class Threads {

    interface Work {
        void run() throws Exception;
    }

    private Threads() {}

    static CompletableFuture<Void> run(Work work) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                work.run();
                done.complete(null);
            } catch (Exception | AssertionError failed) {
                done.completeExceptionally(failed);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return done;
    }
}
