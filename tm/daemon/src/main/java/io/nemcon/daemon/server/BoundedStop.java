package io.nemcon.daemon.server;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Closes something on another thread, so that the process can exit even if closing never ends. */
final class BoundedStop {

    /** Less than the 30 seconds after which Kubernetes and the systemd unit send SIGKILL. */
    static final Duration TIMEOUT = Duration.ofSeconds(25);

    private BoundedStop() {}

    /** Returns whether the action ended normally within the timeout. */
    static boolean run(Runnable closing, Duration timeout) {
        AtomicBoolean closed = new AtomicBoolean();
        Thread thread = new Thread(
                () -> {
                    closing.run();
                    closed.set(true);
                },
                "nemcon-close");
        thread.setDaemon(true);
        thread.start();
        try {
            thread.join(timeout.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return closed.get();
    }
}
