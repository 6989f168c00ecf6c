package io.nemcon.cli.redo;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.redo.Redo;
import io.nemcon.xa.redo.Redo.Presence;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.RedoFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon redo list}: lists the transactions of the redo log. */
@Command(
        name = "list",
        description = {
            "Lists the committed transactions in the redo log, newest last.",
            "With --url it also shows for each whether the database still has it."
        },
        exitCodeList = {
            "0:done",
            "1:a redo file is damaged, or the database could not be read",
            "2:wrong usage",
            "3:the database does not answer"
        })
final class RedoListCommand extends RedoTask {

    @Option(
            names = "--limit",
            paramLabel = "ROWS",
            defaultValue = "100",
            description = "Number of transactions to show, the newest ones, up to 100000 (default ${DEFAULT-VALUE}).")
    private int limit;

    /** One branch, with the number of its rows in place of the rows. */
    private record Line(ChangedBranch branch, long rows) {}

    public record Listing(String resource, long files, long older, List<LineJson> transactions) {}

    public record LineJson(
            @JsonSchemas.Inline BranchJson branch, @Nullable String database) {}

    @Override
    int execute(PrintWriter out) throws SQLException, IOException {
        if (limit < 1 || limit > 100_000) {
            throw new IllegalArgumentException("--limit must be between 1 and 100000, but is " + limit);
        }
        Redo.Choice choice = choice();
        RedoFiles files = files();
        Newest newest = new Newest(limit, choice);
        files.read(choice.sinceMs(), newest::add);
        Map<BranchId, Presence> presence = Map.of();
        if (isDatabaseNamed()) {
            Redo database = connect();
            if (database == null) {
                return CommandAnswer.NO_ANSWER;
            }
            try (database) {
                presence = database.lookUpPresence(
                        newest.lines.stream().map(Line::branch).toList());
            }
        }
        print(out, files, newest, presence);
        return CommandAnswer.DONE;
    }

    /** Collects the newest branches of all that are read. */
    private static final class Newest {

        final Deque<Line> lines = new ArrayDeque<>();
        private final int limit;
        private final Redo.Choice choice;
        private long rows;
        private long left;

        Newest(int limit, Redo.Choice choice) {
            this.limit = limit;
            this.choice = choice;
        }

        void add(ChangedBranch part) {
            if (!choice.matches(part)) {
                return;
            }
            rows = part.partIndex() == 0
                    ? part.rows().size()
                    : rows + part.rows().size();
            if (part.isLastPart()) {
                lines.add(new Line(part.withoutRows(), rows));
                if (lines.size() > limit) {
                    lines.remove();
                    left++;
                }
            }
        }
    }

    private void print(PrintWriter out, RedoFiles files, Newest newest, Map<BranchId, Presence> presence)
            throws IOException {
        if (isJson()) {
            List<LineJson> lines =
                    newest.lines.stream().map(line -> json(line, presence)).toList();
            printJson(new Listing(files.resource(), files.fileCount(), newest.left, lines));
            return;
        }
        out.printf(
                "%-24s  %-56s  %7s  %-16s  %s%n",
                "COMMITTED", "TRANSACTION", "ROWS", "APPLICATION", presence.isEmpty() ? "" : "DATABASE");
        for (Line line : newest.lines) {
            String there = message(presence.get(line.branch().id()));
            out.printf(
                    Locale.ROOT,
                    "%-24s  %-56s  %7d  %-16s  %s%n",
                    Instant.ofEpochMilli(line.branch().preparedAtMs()),
                    line.branch().id().gtrid(),
                    line.rows(),
                    line.branch().application(),
                    there == null ? "" : there);
        }
        if (newest.left > 0) {
            say(Plurals.count(newest.left, "older transaction is", "older transactions are")
                    + " not shown: see --limit and --since");
        }
    }

    private static LineJson json(Line line, Map<BranchId, Presence> presence) {
        ChangedBranch branch = line.branch();
        return new LineJson(new BranchJson(branch, line.rows()), message(presence.get(branch.id())));
    }

    private static @Nullable String message(@Nullable Presence presence) {
        return presence == null
                ? null
                : presence.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
