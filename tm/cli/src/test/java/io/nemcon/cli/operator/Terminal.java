package io.nemcon.cli.operator;

import io.nemcon.cli.audit.AuditCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/** Types an operator's commands, and keeps what the last one printed. */
final class Terminal {

    @CommandLine.Command(
            name = "nemcon",
            subcommands = {
                TxCommand.class,
                IncidentCommand.class,
                ResourceCommand.class,
                AuditCommand.class,
                LockSubcommands.class,
                ElectionCommand.class,
                ServiceCommand.class
            })
    private static final class Root {}

    String out = "";
    String err = "";

    /** Returns the exit code. */
    int type(String nodes, String... arguments) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(2, List.of("--nodes", nodes));
        int code = new CommandLine(new Root())
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(errors))
                .execute(all.toArray(String[]::new));
        out = output.toString().replace(System.lineSeparator(), "\n");
        err = errors.toString().replace(System.lineSeparator(), "\n");

        return code;
    }
}
