package io.nemcon.cli.task;

import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Exit codes and output formats of the commands: text for people, one JSON object for programs. */
public final class CommandAnswer {

    public static final int DONE = 0;
    public static final int FAILED = 1;
    public static final int NO_ANSWER = 3;
    public static final int UNKNOWN = 4;
    public static final int UNWELL = 5;

    /** Output formats. The names are the option's values. */
    public enum Output {
        table,
        json
    }

    private CommandAnswer() {}

    /** Prints a message to standard error, apart from the output that programs read. */
    public static void say(@Nullable CommandSpec command, String message) {
        // The command may be a mixin, which has no name of its own.
        CommandSpec spec = Objects.requireNonNull(command).commandLine().getCommandSpec();
        PrintWriter err = spec.commandLine().getErr();
        err.println(spec.qualifiedName() + ": " + message);
        err.flush();
    }

    /** Whether the error means that the database can't be reached, or that the connection is lost. */
    public static boolean isSilent(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        return state.startsWith("08") || state.startsWith("28") || state.startsWith("57P") || state.equals("90067");
    }
}
