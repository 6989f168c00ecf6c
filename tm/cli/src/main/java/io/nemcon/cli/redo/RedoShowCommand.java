package io.nemcon.cli.redo;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.redo.Difference;
import io.nemcon.xa.redo.Redo;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.RedoFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon redo show}: shows the rows that committed transactions changed. */
@Command(
        name = "show",
        description = "Shows the rows that committed transactions changed, before and after.",
        exitCodeList = {"0:done", "1:a redo file is damaged, or there is no such transaction", "2:wrong usage"})
final class RedoShowCommand extends RedoTask {

    @Option(
            names = "--limit",
            paramLabel = "ROWS",
            defaultValue = "1000",
            description = "Number of rows to show, the first ones, up to 100000 (default ${DEFAULT-VALUE}).")
    private int limit;

    private long shown;
    private long left;

    @Override
    int execute(PrintWriter out) throws IOException {
        if (limit < 1 || limit > 100_000) {
            throw new IllegalArgumentException("--limit must be between 1 and 100000, but is " + limit);
        }
        Redo.Choice choice = choice();
        RedoFiles files = files();
        List<ChangedBranch> parts = new ArrayList<>();
        files.read(choice.sinceMs(), part -> {
            if (choice.matches(part)) {
                List<ChangedRow> rows = part.rows();
                int taken = (int) Math.min(rows.size(), limit - shown);
                left += rows.size() - taken;
                if (taken > 0 || rows.isEmpty() && shown < limit) {
                    parts.add(new ChangedBranch(
                            part.id(),
                            part.prepareOrder(),
                            part.application(),
                            part.preparedAtMs(),
                            rows.subList(0, taken),
                            part.partIndex(),
                            part.isLastPart()));
                }
                shown += taken;
            }
        });
        if (isJson()) {
            printJson(new Listing(
                    files.resource(),
                    left,
                    parts.stream().map(RedoShowCommand::json).toList()));
        } else {
            parts.forEach(part -> print(out, part));
        }
        if (parts.isEmpty()) {
            say("the redo log of " + files.resource() + " has no such transaction");
            return CommandAnswer.FAILED;
        }
        if (left > 0) {
            say(Plurals.count(left, "more row is", "more rows are") + " not shown: see --limit and --gtrid");
        }
        return CommandAnswer.DONE;
    }

    private static void print(PrintWriter out, ChangedBranch part) {
        if (part.partIndex() == 0) {
            out.printf(
                    "%s  %s%s%n",
                    Instant.ofEpochMilli(part.preparedAtMs()),
                    part.id().gtrid(),
                    part.application().isEmpty() ? "" : " by " + part.application());
        }
        for (ChangedRow row : part.rows()) {
            out.printf("  %s %s: %s%n", kind(row), row.table(), message(row));
        }
    }

    static String kind(ChangedRow row) {
        return row.isInsert() ? "INSERT" : row.isDelete() ? "DELETE" : "UPDATE";
    }

    /**
     * Describes a change: all values of an inserted or deleted row; of an updated one the first column, by which people
     * recognize it, and the changed ones.
     */
    private static String message(ChangedRow row) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < row.table().columns().size(); i++) {
            String column = row.table().columns().get(i);
            if (row.isInsert() || row.isDelete()) {
                words.add(column + "=" + Difference.formatValue((row.isInsert() ? row.after() : row.before()).get(i)));
            } else if (!Objects.equals(row.before().get(i), row.after().get(i))) {
                words.add(column + " " + Difference.formatValue(row.before().get(i)) + " -> "
                        + Difference.formatValue(row.after().get(i)));
            } else if (i == 0) {
                words.add(column + "=" + Difference.formatValue(row.before().get(i)));
            }
        }
        return String.join(", ", words);
    }

    public record Listing(String resource, long rowsLeft, List<PartJson> transactions) {}

    public record PartJson(@JsonSchemas.Inline BranchJson branch, long part, List<ChangeJson> changes) {}

    public record ChangeJson(
            String kind,
            String table,
            @Nullable Map<String, @Nullable String> before,
            @Nullable Map<String, @Nullable String> after) {}

    private static PartJson json(ChangedBranch part) {
        List<ChangeJson> changes =
                part.rows().stream().map(RedoShowCommand::json).toList();
        return new PartJson(new BranchJson(part, changes.size()), part.partIndex(), changes);
    }

    private static ChangeJson json(ChangedRow row) {
        List<String> columns = row.table().columns();
        return new ChangeJson(
                kind(row), row.table().toString(), values(columns, row.before()), values(columns, row.after()));
    }

    private static @Nullable Map<String, @Nullable String> values(List<String> columns, List<@Nullable String> row) {
        if (row.isEmpty()) {
            return null;
        }
        Map<String, @Nullable String> values = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            values.put(columns.get(i), row.get(i));
        }
        return values;
    }
}
