package io.nemcon.cli.undo;

import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.install.UndoCommandLine;
import io.nemcon.xa.undo.install.UndoSchema.Captured;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code nemcon undo verify}: checks that the undo log is as it was installed, and fits the tables. */
@Command(
        name = "verify",
        description = "Checks that the undo log is intact and matches the tables as they are now.",
        exitCodeList = {
            "0:the undo log is intact",
            "1:the undo log could not be read",
            "2:wrong usage",
            "3:the database does not answer",
            "5:the undo log needs a fix; the output says what and how"
        })
final class UndoVerifyCommand extends UndoTask {

    public record Report(String resource, boolean whole, List<TableJson> tables, List<DifferenceJson> differences) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out) throws SQLException, IOException {
        Undo undo = undo(settings);
        List<Difference> differences = undo.verify();
        List<Captured> captured = undo.tables();
        if (isJson()) {
            printJson(new Report(
                    settings.name().value(),
                    differences.isEmpty(),
                    tablesJson(captured),
                    differencesJson(differences, settings.url())));
        } else {
            differences.forEach(one -> out.println(UndoCommandLine.addressed(one.sentence(), settings.url())));
            if (differences.isEmpty()) {
                out.println("intact: " + Plurals.count(captured.size(), "table is", "tables are")
                        + " captured by the undo log");
            }
        }
        return differences.isEmpty() ? CommandAnswer.DONE : CommandAnswer.UNWELL;
    }
}
