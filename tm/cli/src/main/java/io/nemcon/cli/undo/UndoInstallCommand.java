package io.nemcon.cli.undo;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.ScriptText;
import io.nemcon.xa.undo.install.UndoSchema.Captured;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon undo install}: installs the undo log, or updates it after a migration. */
@Command(
        name = "install",
        description = {
            "Creates the undo log: tables and triggers that record changed rows, and lock them until their"
                    + " transaction is decided.",
            "Your own tables only get these triggers, and on MariaDB an invisible column.",
            "Without --tables and --all, updates the undo log of the tables that are captured already: run it after a"
                    + " migration."
        },
        exitCodeList = {
            "0:installed, or it was installed already",
            "1:refused, see the output; nothing was changed",
            "2:wrong usage",
            "3:the database does not answer",
            "4:the connection was lost: repeat the command"
        })
final class UndoInstallCommand extends UndoTask {

    @ArgGroup
    private @Nullable Tables tables;

    @Option(
            names = "--grant-to",
            paramLabel = "ROLE,...",
            split = ",",
            hideParamSyntax = true,
            description =
                    "Database users of applications and agents, comma-separated. They get the privileges that they"
                            + " need.")
    private List<String> roles = List.of();

    @Option(
            names = "--capture",
            defaultValue = "undo",
            description =
                    "undo; or redo, to record changes only for a redo log, if the database prepares its transactions"
                            + " itself (default ${DEFAULT-VALUE}).")
    private Capture capture = Capture.undo;

    @Option(
            names = "--dry-run",
            description = "Change nothing; print the SQL script for psql, mariadb or H2's" + " RunScript.")
    private boolean dryRun;

    enum Capture {
        undo,
        redo
    }

    /** The tables to capture. */
    static final class Tables {
        @Option(
                names = "--tables",
                paramLabel = "TABLE,...",
                split = ",",
                hideParamSyntax = true,
                description = "Tables to capture, comma-separated, besides those that are captured already.")
        private List<String> named = List.of();

        @Option(names = "--all", description = "Capture all tables of the schema.")
        private boolean all;
    }

    public record Installed(String resource, boolean dryRun, List<TableJson> tables, List<String> notes) {}

    public record Rehearsed(
            String resource, boolean dryRun, String script, List<DifferenceJson> refusals, List<String> notes) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out) throws SQLException, IOException {
        Undo undo = undo(settings).grantTo(roles.toArray(String[]::new));
        if (capture == Capture.redo) {
            undo = undo.forRedoAlone();
        }
        if (tables == null && undo.tables().isEmpty()) {
            throw new IllegalArgumentException(
                    "the undo log covers no table yet: name tables with --tables, or use --all");
        }
        if (dryRun) {
            return show(script(undo), settings, out);
        }
        List<String> notes = install(undo);
        List<Captured> captured = undo.tables();
        if (isJson()) {
            printJson(new Installed(settings.name().value(), false, tablesJson(captured), notes));
            return CommandAnswer.DONE;
        }
        printTables(out, captured);
        notes.forEach(this::say);
        say(Plurals.count(captured.size(), "table is", "tables are") + " captured by the undo log");
        return CommandAnswer.DONE;
    }

    private List<String> install(Undo undo) throws SQLException {
        if (tables == null) {
            return undo.update();
        }
        return tables.all ? undo.installAll() : undo.install(tables.named.toArray(String[]::new));
    }

    private Script script(Undo undo) throws SQLException {
        return tables == null ? undo.scriptOfUpdate() : undo.script(tables.named.toArray(String[]::new));
    }

    private int show(Script script, AdapterSettings settings, PrintWriter out) throws IOException {
        String text = ScriptText.of(script, settings.url());
        if (isJson()) {
            List<DifferenceJson> refusals = differencesJson(script.refusals(), settings.url());
            printJson(new Rehearsed(settings.name().value(), true, text, refusals, script.notes()));
        } else {
            out.print(text);
        }
        return script.refusals().isEmpty() ? CommandAnswer.DONE : CommandAnswer.FAILED;
    }
}
