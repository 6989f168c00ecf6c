package io.nemcon.harness.database;

import io.nemcon.fixtures.process.Leash;
import io.nemcon.fixtures.process.Signals;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The processes of one database server, which can be shut down, killed, and started again with its first command. Used
 * by one thread at a time.
 */
public final class RestartableServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RestartableServer.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final String name;
    private final List<String> command;
    private final Signals ending;
    private final Path log;
    private ProcessHandle server;
    private Leash leash;

    /**
     * @param command command that starts the server; empty if it is unknown
     * @param ending signal that shuts it down in order, without waiting for clients
     * @param server its first process, which is running
     */
    RestartableServer(String name, List<String> command, Signals ending, Path log, ProcessHandle server)
            throws IOException {
        this.name = name;
        this.command = List.copyOf(command);
        this.ending = ending;
        this.log = log;
        this.server = server;
        this.leash = Leash.on(server.pid(), ending);
    }

    /** Starts the first process of a server. It accepts connections a little later. */
    static RestartableServer start(String name, List<String> command, Signals ending, Path log) throws IOException {
        return new RestartableServer(name, command, ending, log, launch(command, log));
    }

    private static ProcessHandle launch(List<String> command, Path log) throws IOException {
        ProcessBuilder.Redirect toLog = ProcessBuilder.Redirect.appendTo(log.toFile());
        return new ProcessBuilder(command)
                .redirectOutput(toLog)
                .redirectError(toLog)
                .start()
                .toHandle();
    }

    List<String> command() {
        return command;
    }

    /**
     * Starts it as often as it takes until it answers. A start fails while the port, or the shared memory of killed
     * processes, is not free yet.
     */
    void startUntil(Waiting.Condition answers) throws IOException {
        Waiting.until(name + " accepts connections; its log is " + log, () -> {
            if (!isAlive()) {
                startAgain();
            }
            return answers.holds();
        });
    }

    public boolean isAlive() {
        return server.isAlive();
    }

    /** Shuts it down in order. */
    public void stop() throws IOException {
        ending.send(List.of(server.pid()));
        awaitEnd(List.of(server));
        leash.close();
    }

    /**
     * Sends SIGKILL to all its processes. What it has written and not forced to disk survives in the operating system.
     */
    public void crash() {
        List<ProcessHandle> all = all();
        all.forEach(ProcessHandle::destroyForcibly);
        awaitEnd(all);
        leash.close();
    }

    /** Starts it again with its data and on its port. It accepts connections a little later. */
    public void startAgain() throws IOException {
        if (command.isEmpty()) {
            throw new IOException(name + " cannot be started again: this system does not tell its command");
        }
        leash.close();
        server = launch(command, log);
        leash = Leash.on(server.pid(), ending);
    }

    /**
     * Returns the ids of its current processes. The one that creates the others comes first: once that is stopped,
     * there are no new ones.
     */
    public List<Long> pids() {
        return all().stream().map(ProcessHandle::pid).toList();
    }

    private List<ProcessHandle> all() {
        // The id of a process that has ended may belong to another one by now.
        return Stream.concat(Stream.of(server), server.isAlive() ? server.descendants() : Stream.empty())
                .toList();
    }

    private void awaitEnd(List<ProcessHandle> processes) {
        try {
            for (ProcessHandle one : processes) {
                one.onExit().get(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        } catch (TimeoutException e) {
            LOG.warn("{} did not stop within {} s, killing it", name, STOP_TIMEOUT.toSeconds());
            processes.forEach(ProcessHandle::destroyForcibly);
        } catch (ExecutionException e) {
            LOG.warn("{}, pid {}, did not stop cleanly", name, server.pid(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for an end that somebody else has requested, and kills the server if that takes too long. */
    @Override
    public void close() {
        awaitEnd(List.of(server));
        leash.close();
    }
}
