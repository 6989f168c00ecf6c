package io.nemcon.harness;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs commands in this process, and keeps what the last one wrote, with LF as the line end. Used by one thread, of a test. */
public class CommandRun {

    private final Supplier<CommandLine> commandLine;
    private final List<String> options;
    private StringWriter out = new StringWriter();
    private StringWriter err = new StringWriter();

    /**
     * @param commandLine creates it anew for each command
     * @param options added to each command
     */
    public CommandRun(Supplier<CommandLine> commandLine, String... options) {
        this.commandLine = commandLine;
        this.options = List.of(options);
    }

    /** Runs a command, and returns its exit code. */
    public final int run(String... arguments) {
        out = new StringWriter();
        err = new StringWriter();
        return commandLine
                .get()
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(Stream.of(arguments), options.stream()).toArray(String[]::new));
    }

    /** Runs a command that has to end with this exit code, and returns all that it wrote. */
    public final String expect(int exitCode, String... arguments) {
        int code = run(arguments);
        if (code != exitCode) {
            throw new AssertionError(
                    String.join(" ", arguments) + " ended with " + code + " and not " + exitCode + ": " + said());
        }
        return said();
    }

    /** Returns what it wrote to standard output. */
    public final String out() {
        return out.toString().replace(System.lineSeparator(), "\n");
    }

    /** Returns what it wrote to standard error. */
    public final String err() {
        return err.toString().replace(System.lineSeparator(), "\n");
    }

    /** Returns what it wrote to standard output, and then what it wrote to standard error. */
    public final String said() {
        return out() + err();
    }
}
