package io.nemcon.cli.undo;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.undo.Undo;
import io.nemcon.xa.undo.UndoRecovery;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon undo settle}: undoes a branch except for the rows that were changed since. */
@Command(
        name = "settle",
        description = {
            "Finishes the rollback of a branch whose rows somebody changed, bypassing the triggers of undo mode.",
            "Leaves those rows as they are, and rolls back everything else. The output shows each of these rows with"
                    + " its"
                    + " old values: correct them by hand. The branch's incident closes by itself."
        },
        exitCodeList = {
            "0:done",
            "1:refused: this branch is not being rolled back",
            "2:wrong usage",
            "3:the database does not answer"
        })
final class UndoSettleCommand extends UndoTask {

    @Option(
            names = "--branch",
            required = true,
            paramLabel = "BRANCH",
            description = "Id of the branch in 'nemcon incident show' or 'nemcon undo list'.")
    private String branch = "";

    public record Settled(String resource, String branch, List<String> leftAlone) {}

    @Override
    int run(AdapterSettings settings, PrintWriter out) throws SQLException, ResourceUnreachableException, IOException {
        BranchId id = BranchId.parse(branch);
        if (id == null) {
            throw new IllegalArgumentException("'" + branch + "' is not a Nemcon branch id");
        }
        List<String> left;
        try (UndoRecovery branches = Undo.branches(settings)) {
            left = branches.settle(id);
        }
        if (isJson()) {
            printJson(new Settled(settings.name().value(), branch, left));
        } else {
            left.forEach(out::println);
            say("the branch is rolled back, except for " + Plurals.count(left.size(), "row", "rows")
                    + " that somebody else has changed");
        }
        return CommandAnswer.DONE;
    }
}
