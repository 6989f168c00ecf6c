package io.nemcon.cli.undo;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.UndoRecovery;
import io.nemcon.xa.undo.install.UndoSchema.Captured;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code nemcon undo list}: lists captured tables and undecided branches. */
@Command(
        name = "list",
        description = "Lists the captured tables, and the branches that are not decided yet.",
        exitCodeList = {"0:done", "1:the undo log could not be read", "2:wrong usage", "3:the database does not answer"
        })
final class UndoListCommand extends UndoTask {

    public record Branch(String branch, long ageMs) {}

    public record Listing(String resource, List<TableJson> tables, List<Branch> undecided) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out) throws SQLException, ResourceUnreachableException, IOException {
        List<Captured> captured = undo(settings).tables();
        List<Listed> branches = captured.isEmpty() ? List.of() : undecided(settings);
        if (isJson()) {
            List<Branch> undecided = branches.stream()
                    .map(one -> new Branch(one.text(), one.preparedAgoMs()))
                    .toList();
            printJson(new Listing(settings.name().value(), tablesJson(captured), undecided));
            return CommandAnswer.DONE;
        }
        printTables(out, captured);
        branches.forEach(
                one -> out.printf("undecided for %s: %s%n", Durations.rounded(one.preparedAgoMs()), one.text()));
        say(Plurals.count(captured.size(), "table is", "tables are") + " captured by the undo log, "
                + Plurals.count(branches.size(), "branch is", "branches are") + " undecided");
        return CommandAnswer.DONE;
    }

    private static List<Listed> undecided(AdapterSettings settings) throws SQLException, ResourceUnreachableException {
        try (UndoRecovery branches = Undo.branches(settings)) {
            return branches.prepared();
        }
    }
}
