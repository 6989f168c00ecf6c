package io.nemcon.harness.process;

import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The outermost part of a child process's main method. */
public final class ChildMain {

    private static final Logger LOG = LoggerFactory.getLogger(ChildMain.class);

    /** The work of a process. */
    public interface Body<R> {
        void run(R config) throws Exception;
    }

    private ChildMain() {}

    /**
     * Runs a process that was started with a configuration, and exits: with 0, or with 1 if it fails.
     *
     * @param arguments the file of the configuration
     */
    public static <R extends Record> void run(String[] arguments, Class<R> type, Body<R> body) {
        try {
            body.run(RecordFile.read(Path.of(arguments[0]), type));
            System.exit(0);
        } catch (Exception failed) { // the outer edge of a process
            LOG.error("this process can't go on", failed);
            System.exit(1);
        }
    }
}
