package io.nemcon.benchmarks.coordination.load;

import io.nemcon.benchmarks.coordination.LockSession;
import io.nemcon.fixtures.process.ChildMain;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** Main class of a process that takes a lock and holds it until it is killed. */
public final class HolderMain {

    private static final String HOLDING = "holding";

    private record HolderConfig(CoordinationPlan plan, String lock) {}

    private HolderMain() {}

    /** Starts the process, and returns once it holds the lock. */
    static ChildProcess start(CoordinationPlan plan, String lock) throws IOException {
        return ChildProcess.start(
                        "holder", plan.folder(), JvmLaunch.SMALL, HolderMain.class, new HolderConfig(plan, lock))
                .awaitLine(HOLDING);
    }

    /** @param arguments the file of its configuration */
    public static void main(String[] arguments) {
        ChildMain.run(arguments, HolderConfig.class, config -> {
            try (LockSession session = config.plan().openLocks()) {
                session.lock(config.lock()).acquire();
                ParentPipe.say(HOLDING);
                new CountDownLatch(1).await(); // until it is killed
            }
        });
    }
}
