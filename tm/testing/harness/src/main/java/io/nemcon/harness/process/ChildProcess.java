package io.nemcon.harness.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A process that this one has started; a Java one gets this one's class path. Standard error goes to a file.
 * Thread-safe.
 *
 * <p>It ends with this process, even if this one is killed: see {@link Leash}.
 */
public final class ChildProcess implements AutoCloseable {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
    private static final int TAIL_LINES = 15;

    private final String name;
    private final Path log;
    private final Process process;
    private final Leash leash;
    private volatile boolean endIsExpected;

    private ChildProcess(String name, Path log, Process process) throws IOException {
        this.name = name;
        this.log = log;
        this.process = process;
        this.leash = Leash.kill(process.pid());
    }

    /**
     * Starts a Java process with a configuration: its argument is the file that holds it, {@code
     * FOLDER/NAME.properties} for {@link RecordFile#read}. Its standard error goes to the file beside it.
     */
    public static ChildProcess start(String name, Path folder, JvmLaunch launch, Class<?> main, Record config)
            throws IOException {
        Path file = folder.resolve(name + ".properties");
        RecordFile.write(file, config);
        return start(name, folder.resolve(name + ".log"), launch, main.getName(), List.of(file.toString()));
    }

    /** Starts a Java process with these arguments. Its standard error goes to {@code FOLDER/NAME.log}. */
    public static ChildProcess start(String name, Path folder, JvmLaunch launch, Class<?> main, String... arguments)
            throws IOException {
        return start(name, folder.resolve(name + ".log"), launch, main.getName(), List.of(arguments));
    }

    /**
     * Starts a Java process.
     *
     * @param log file for its standard error
     * @param main name of the class to run
     */
    public static ChildProcess start(String name, Path log, JvmLaunch launch, String main, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>(launch.wrapper());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // By default the JVM writes its warnings to standard output, where the parent would take them for answers.
        command.addAll(List.of("-Xlog:disable", "-Xlog:all=warning:stderr"));
        command.addAll(launch.options());
        command.addAll(ClassPathOptions.ofThisProcess());
        command.add(main);
        command.addAll(arguments);
        return startProgram(name, log, command);
    }

    /**
     * Starts any program.
     *
     * @param command the program and its arguments
     */
    public static ChildProcess startProgram(String name, Path log, List<String> command) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // Settings of the user's own nodes and clients are not meant for these processes.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("NEMCON_"));
        Process process = builder.start();
        try {
            return new ChildProcess(name, log, process);
        } catch (IOException noLeash) {
            process.destroyForcibly();
            throw noLeash;
        }
    }

    public String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    private BufferedReader output() {
        return process.inputReader(StandardCharsets.UTF_8);
    }

    /** Reads its standard output and discards it. */
    public void ignoreOutput() {
        listen(line -> {}, () -> {});
    }

    /**
     * Reads its standard output on a thread of its own. Nobody else may read it from now on.
     *
     * @param ended called when the output has ended, and the process with it
     */
    public void listen(Consumer<String> listener, Runnable ended) {
        Thread reader = new Thread(
                () -> {
                    readOutput(listener);
                    ended.run();
                },
                name + "-output");
        reader.setDaemon(true);
        reader.start();
    }

    /** Reads its standard output to the end. */
    public void readOutput(Consumer<String> listener) {
        try (BufferedReader lines = output()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                listener.accept(line);
            }
        } catch (IOException e) {
            // It has ended, and its pipe with it.
        }
    }

    /**
     * Reads its standard output up to this line, and returns this process.
     *
     * @throws IOException if the process ends before; the message has the end of its log
     */
    public ChildProcess awaitLine(String expected) throws IOException {
        await(expected::equals, expected);
        return this;
    }

    /** Like {@link #awaitLine}, for a line with this beginning. Returns the rest of it. */
    public String awaitRestOfLine(String beginning) throws IOException {
        return await(line -> line.startsWith(beginning), beginning).substring(beginning.length());
    }

    private String await(Predicate<String> wanted, String description) throws IOException {
        BufferedReader lines = output();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (wanted.test(line)) {
                return line;
            }
        }
        close();
        throw new IOException("it did not get so far as '" + description + "': " + obituary());
    }

    /** Writes a line to its standard input; does nothing if it has ended. */
    public void tell(String line) {
        try {
            OutputStream in = process.getOutputStream();
            in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            in.flush();
        } catch (IOException e) {
            // It has ended; whoever waits for it will see that.
        }
    }

    /** Says that its end is expected from now on, and no failure. */
    public void expectEnd() {
        endIsExpected = true;
    }

    /** Sends SIGKILL. Returns when the process is gone and runs no further instruction. */
    public void kill() {
        endIsExpected = true;
        process.destroyForcibly();
        process.onExit().join();
        leash.close();
    }

    /** Whether it ended without anybody having requested that. */
    public boolean endedByItself() {
        return !endIsExpected && !process.isAlive();
    }

    /** Waits for its end. Returns false if it still runs after this time. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Describes for people how it ended, with the last lines of its standard error. */
    public String obituary() {
        String how = process.isAlive() ? "is still running" : "ended with exit code " + process.exitValue();
        return name + " (pid " + pid() + ") " + how + "; the end of " + log + ":\n" + tail();
    }

    public String tail() {
        try {
            List<String> lines =
                    Files.readString(log, StandardCharsets.UTF_8).lines().toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
        } catch (IOException | UncheckedIOException e) {
            return "(cannot be read: " + e.getMessage() + ")";
        }
    }

    /** Asks it to end, and kills it if it does not within a few seconds. Idempotent. */
    @Override
    public void close() {
        endIsExpected = true;
        process.destroy();
        try {
            if (!awaitEnd(STOP_TIMEOUT)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        process.onExit().join();
        leash.close();
    }
}
