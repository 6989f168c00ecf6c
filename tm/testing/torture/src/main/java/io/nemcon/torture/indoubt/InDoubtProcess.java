package io.nemcon.torture.indoubt;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.ParentPipe;
import java.io.IOException;
import java.nio.file.Path;

/** An {@link InDoubtApp} as a process that can be killed. Used by one thread. */
public record InDoubtProcess(ChildProcess process) implements AutoCloseable {

    /**
     * Starts the app, and returns when all branches are prepared.
     *
     * @throws IOException if it ended before that; the message has the end of its log
     */
    public static InDoubtProcess start(InDoubtConfig config, Path folder) throws IOException {
        return new InDoubtProcess(ChildProcess.start(config.name(), folder, JvmLaunch.SMALL, InDoubtApp.class, config)
                .awaitLine(InDoubtApp.PREPARED));
    }

    /** Makes the app decide every second transaction. */
    public void decide() throws IOException {
        process.tell(ParentPipe.GO);
        process.awaitLine(InDoubtApp.DECIDED);
    }

    /** Sends SIGKILL. Returns when the process is gone. */
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        process.kill();
    }
}
