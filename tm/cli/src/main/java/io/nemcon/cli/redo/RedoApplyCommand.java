package io.nemcon.cli.redo;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.cli.login.CommandAnswer;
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
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon redo apply}: puts back committed transactions that the database lost. */
@Command(
        name = "apply",
        mixinStandardHelpOptions = true,
        description = {
            "Replays the committed transactions that a database lost, in their original order.",
            "Each transaction is replayed completely or skipped: if a row has changed since, the difference is"
                    + " shown, and the next transaction follows. Transactions that the database still has are"
                    + " skipped, so the command can safely be repeated.",
            "First stop everything that writes to the database. Connect as the owner of the tables; on PostgreSQL as"
                    + " a superuser, or as a role that may set session_replication_role."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the database has every selected transaction of the redo log; with --dry-run: would have",
            "1:transactions were skipped or may still be missing, see the output; or a redo file is damaged or"
                    + " the database holds branches after its restore, and nothing was done",
            "2:wrong usage",
            "3:the database does not answer; nothing was done",
            "4:the connection was lost, and some transactions may have been replayed: repeat the command"
        })
final class RedoApplyCommand implements Callable<Integer> {

    /** Refused transactions to show; further ones are only counted. */
    private static final int REFUSED_SHOWN_MAX = 1_000;

    @Mixin
    private RedoOptions options = new RedoOptions();

    @Option(names = "--dry-run", description = "Try everything, then roll it back.")
    private boolean dryRun;

    @Mixin
    private SetBackIncident incident = new SetBackIncident();

    private final List<Redo.Result> refused = new ArrayList<>();
    private long refusedCount;
    private long back;
    private long rows;

    @Override
    public Integer call() {
        return options.run(this::apply);
    }

    private int apply(PrintWriter out) throws SQLException, IOException {
        incident.prepare();
        Redo.Choice choice = options.choice();
        RedoFiles files = options.files();
        if (incident.holdsBranches(files.resource())) {
            options.say("nothing was replayed, because the incident of " + files.resource()
                    + " could not be closed afterwards. Do as the refusal above says, and repeat the command");
            return CommandAnswer.FAILED;
        }
        Redo database = options.connect();
        if (database == null) {
            return CommandAnswer.NO_ANSWER;
        }
        try (database) {
            String which = database.describeDatabase();
            if (!files.database().isEmpty() && !which.equals(files.database())) {
                options.say("the redo log was written for " + files.database() + ", but the connected database is "
                        + which);
            }
            Redo.Lost lost = database.findLostBranches(files, choice);
            options.say(Plurals.count(lost.checkedCount(), "branch is", "branches are") + " in the redo log, "
                    + Plurals.count(lost.branches().size(), "of them is", "of them are") + " missing in the database");
            try {
                database.replay(files, lost, choice.sinceMs(), dryRun, this::note);
            } catch (SQLException e) {
                options.say("the replay failed after " + Plurals.count(back, "transaction")
                        + "; repeat the command. Cause: " + e.getMessage());
                return CommandAnswer.UNKNOWN;
            }
            lost.doubts().forEach(options::say);
            if (!lost.complete() && lost.doubts().isEmpty() && choice.gtrid() == null && lost.checkedCount() > 0) {
                options.say("more transactions may be missing: the restored database lacked even the first one that"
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
        if (options.isJson()) {
            out.println(CommandAnswer.json(json -> write(json, files, lost, closing)));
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

    private void write(JsonGenerator json, RedoFiles files, Redo.Lost lost, SetBackIncident.Closing closing)
            throws IOException {
        json.writeStringField("resource", files.resource());
        json.writeBooleanField("dryRun", dryRun);
        json.writeNumberField("read", lost.checkedCount());
        json.writeNumberField("missing", lost.branches().size());
        json.writeNumberField("putBack", back);
        json.writeNumberField("rowsPutBack", rows);
        json.writeNumberField("leftOut", refusedCount);
        json.writeNumberField("unverified", lost.unverifiedCount());
        json.writeArrayFieldStart("refused");
        for (Redo.Result result : refused) {
            json.writeStartObject();
            RedoListCommand.head(json, result.branch(), result.rowCount());
            json.writeArrayFieldStart("differences");
            for (Difference one : result.differences()) {
                difference(json, one);
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        json.writeEndArray();
        Long closed = closing.incident();
        if (closed == null) {
            json.writeNullField("incidentClosed");
        } else {
            json.writeNumberField("incidentClosed", closed);
        }
        json.writeStringField("incidentWords", closing.words());
    }

    private static void difference(JsonGenerator json, Difference one) throws IOException {
        json.writeStartObject();
        json.writeStringField("table", one.table());
        json.writeStringField("key", one.key());
        json.writeStringField("words", one.reason());
        json.writeArrayFieldStart("columns");
        for (Difference.Column column : one.columns()) {
            json.writeStartObject();
            json.writeStringField("column", column.name());
            value(json, "found", column.oldValue());
            value(json, "left", column.newValue());
            value(json, "now", column.currentValue());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void value(JsonGenerator json, String name, @Nullable String value) throws IOException {
        json.writeStringField(name, value);
    }
}
