package io.nemcon.cli.redo;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.cli.task.CommandAnswer;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.redo.Difference;
import io.nemcon.xa.redo.Redo;
import io.nemcon.xa.redo.file.RedoFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon redo apply}: puts back committed transactions that the database lost. */
@Command(
        name = "apply",
        description = {
            "Replays the committed transactions that a database lost, in their original order.",
            "Each transaction is replayed completely or skipped: if a row has changed since, the difference is"
                    + " shown, and the next transaction follows. Transactions that the database still has are"
                    + " skipped, so the command can safely be repeated.",
            "First stop everything that writes to the database. Connect as the owner of the tables; on PostgreSQL as"
                    + " a superuser, or as a role that may set session_replication_role."
        },
        exitCodeList = {
            "0:the database has every selected transaction of the redo log; with --dry-run: would have",
            "1:transactions were skipped or may still be missing, see the output; or a redo file is damaged or"
                    + " the database holds branches after its restore, and nothing was done",
            "2:wrong usage",
            "3:the database does not answer; nothing was done",
            "4:the connection was lost, and some transactions may have been replayed: repeat the command"
        })
final class RedoApplyCommand extends RedoTask {

    /** Refused transactions to show; further ones are only counted. */
    private static final int REFUSED_SHOWN_MAX = 1_000;

    @Option(names = "--dry-run", description = "Try everything, then roll it back.")
    private boolean dryRun;

    @Mixin
    private SetBackIncident incident = new SetBackIncident();

    private final List<Redo.Result> refused = new ArrayList<>();
    private long refusedCount;
    private long back;
    private long rows;

    @Override
    int execute(PrintWriter out) throws SQLException, IOException {
        incident.prepare();
        Redo.Choice choice = choice();
        RedoFiles files = files();
        if (incident.holdsBranches(files.resource())) {
            say("nothing was replayed, because the incident of " + files.resource()
                    + " could not be closed afterwards. Do as the refusal above says, and repeat the command");
            return CommandAnswer.FAILED;
        }
        Redo database = connect();
        if (database == null) {
            return CommandAnswer.NO_ANSWER;
        }
        try (database) {
            String which = database.describeDatabase();
            if (!files.database().isEmpty() && !which.equals(files.database())) {
                say("the redo log was written for " + files.database() + ", but the connected database is " + which);
            }
            Redo.Lost lost = database.findLostBranches(files, choice);
            say(Plurals.count(lost.checkedCount(), "branch is", "branches are") + " in the redo log, "
                    + Plurals.count(lost.branches().size(), "of them is", "of them are") + " missing in the database");
            try {
                database.replay(files, lost, choice.sinceMs(), dryRun, this::note);
            } catch (SQLException e) {
                say("the replay failed after " + Plurals.count(back, "transaction") + "; repeat the command. Cause: "
                        + e.getMessage());
                return CommandAnswer.UNKNOWN;
            }
            lost.doubts().forEach(this::say);
            if (!lost.complete() && lost.doubts().isEmpty() && choice.gtrid() == null && lost.checkedCount() > 0) {
                say("more transactions may be missing: the restored database lacked even the first one that"
                        + " was read, so it may also lack some that are older than the redo log or than --since");
            }
            boolean whole = refusedCount == 0 && lost.complete();
            SetBackIncident.Closing closing = dryRun
                    ? SetBackIncident.Closing.NONE
                    : incident.close(
                            files.resource(),
                            whole,
                            Plurals.count(back, "lost transaction was", "lost transactions were")
                                    + " replayed from the redo log");
            print(out, files, lost, closing);
            return refusedCount == 0 && lost.doubts().isEmpty() ? CommandAnswer.DONE : CommandAnswer.FAILED;
        }
    }

    private void note(Redo.Result result) {
        if (result.isReplayed()) {
            back++;
            rows += result.rowCount();
            return;
        }
        refusedCount++;
        if (refused.size() < REFUSED_SHOWN_MAX) {
            refused.add(result);
        }
    }

    private void print(PrintWriter out, RedoFiles files, Redo.Lost lost, SetBackIncident.Closing closing)
            throws IOException {
        if (isJson()) {
            printJson(report(files, lost, closing));
            return;
        }
        for (Redo.Result result : refused) {
            out.printf(
                    "skipped: %s of %s%s, %s%n",
                    result.branch().id().gtrid(),
                    Instant.ofEpochMilli(result.branch().preparedAtMs()),
                    result.branch().application().isEmpty()
                            ? ""
                            : " by " + result.branch().application(),
                    Plurals.count(result.rowCount(), "row"));
            result.differences().forEach(difference -> out.printf("  %s%n", difference));
        }
        out.printf(
                Locale.ROOT,
                "%s%s with %s replayed, %d skipped because of conflicts, %d already present%n",
                dryRun ? "dry run: " : "",
                Plurals.count(back, "transaction"),
                Plurals.count(rows, "row"),
                refusedCount,
                lost.checkedCount() - lost.branches().size() - lost.unverifiedCount());
        if (!closing.words().isEmpty()) {
            out.println(closing.words());
        }
    }

    public record Report(
            String resource,
            boolean dryRun,
            long read,
            long missing,
            long putBack,
            long rowsPutBack,
            long leftOut,
            long unverified,
            List<RefusedJson> refused,
            @Nullable Long incidentClosed,
            String incidentWords) {}

    public record RefusedJson(@JsonSchemas.Inline BranchJson branch, List<DifferenceJson> differences) {}

    public record DifferenceJson(String table, String key, String words, List<ColumnJson> columns) {}

    public record ColumnJson(
            String column,
            @Nullable String found,
            @Nullable String left,
            @Nullable String now) {}

    private Report report(RedoFiles files, Redo.Lost lost, SetBackIncident.Closing closing) {
        return new Report(
                files.resource(),
                dryRun,
                lost.checkedCount(),
                lost.branches().size(),
                back,
                rows,
                refusedCount,
                lost.unverifiedCount(),
                refused.stream().map(RedoApplyCommand::json).toList(),
                closing.incident(),
                closing.words());
    }

    private static RefusedJson json(Redo.Result result) {
        return new RefusedJson(
                new BranchJson(result.branch(), result.rowCount()),
                result.differences().stream().map(RedoApplyCommand::json).toList());
    }

    private static DifferenceJson json(Difference difference) {
        List<ColumnJson> columns = difference.columns().stream()
                .map(one -> new ColumnJson(one.name(), one.oldValue(), one.newValue(), one.currentValue()))
                .toList();
        return new DifferenceJson(difference.table(), difference.key(), difference.reason(), columns);
    }
}
