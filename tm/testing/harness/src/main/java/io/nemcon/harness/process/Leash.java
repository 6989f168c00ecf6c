package io.nemcon.harness.process;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Ends another process when this one ends without having done so, since no shutdown hook runs after a SIGKILL.
 *
 * <p>A shell waits for a line on a pipe from here, which {@link #close} writes. If the pipe ends without a line, this
 * process is gone, and the shell sends the signal. Where there is no {@code /bin/sh} there is no leash.
 */
public final class Leash implements AutoCloseable {

    private static final File SHELL = new File("/bin/sh");

    private final @Nullable Process shell;

    private Leash(@Nullable Process shell) {
        this.shell = shell;
    }

    /** Creates a leash that sends SIGKILL. */
    public static Leash kill(long pid) throws IOException {
        return on(Long.toString(pid), "KILL");
    }

    /** Creates a leash that sends the signal for an orderly end. */
    public static Leash on(long pid, Signals signal) throws IOException {
        return on(Long.toString(pid), signal.name());
    }

    /**
     * Creates a leash that sends SIGCONT to paused processes, so that they can react to the signals of their own
     * leashes.
     */
    public static Leash resume(Collection<Long> pids) throws IOException {
        return on(pids.stream().map(String::valueOf).collect(Collectors.joining(" ")), "CONT");
    }

    private static Leash on(String pids, String signal) throws IOException {
        if (!SHELL.canExecute()) {
            return new Leash(null);
        }
        // It has to survive signals from the terminal, which go to every process of the demo.
        String script = "trap '' INT HUP TERM; read -r line || kill -" + signal + " " + pids;
        return new Leash(new ProcessBuilder(SHELL.getPath(), "-c", script)
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD)
                .start());
    }

    /** For tests: waits for the end of the shell. Returns false if it still runs after this time. */
    boolean awaitEnd(long timeout, TimeUnit unit) throws InterruptedException {
        return shell == null || shell.waitFor(timeout, unit);
    }

    /** For tests: ends the pipe without a line. */
    void breakAsIfThisProcessHadDied() throws IOException {
        if (shell != null) {
            shell.getOutputStream().close();
        }
    }

    /** Releases the process, which has ended or may go on. Idempotent. */
    @Override
    public void close() {
        if (shell == null) {
            return;
        }
        try (OutputStream line = shell.getOutputStream()) {
            line.write('\n');
        } catch (IOException e) {
            shell.destroyForcibly(); // no line was sent, so it must not see the pipe's end either
        }
    }
}
