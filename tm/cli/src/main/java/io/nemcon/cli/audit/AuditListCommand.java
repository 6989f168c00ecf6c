package io.nemcon.cli.audit;

import io.nemcon.admin.AuditPage;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.LedgerRefusals;
import io.nemcon.cli.node.Moment;
import io.nemcon.cli.operator.Details;
import io.nemcon.cli.operator.LedgerTask;
import io.nemcon.cli.operator.Paging;
import io.nemcon.cli.operator.Table;
import io.nemcon.core.protocol.Answer.AuditRow;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon audit list}. */
@Command(
        name = "list",
        description = {
            "Lists what operators did, the newest first: decisions, closed incidents, released locks, removed"
                    + " databases,"
                    + " changes of members and leaders, backups.",
            "The group keeps the newest 10000 entries for a year."
        },
        exitCodeList = {
            "0:done",
            "1:the nodes do not support the audit log yet",
            "2:wrong usage",
            "3:no leader" + " answered"
        },
        footer = {"", "Example:", "  nemcon audit list --what member --since 7d"})
final class AuditListCommand extends LedgerTask {

    private static final int WHO_WIDTH = 20;
    private static final int WHAT_WIDTH = 24;
    private static final int SUBJECT_WIDTH = 24;

    @Mixin
    private Paging paging = new Paging();

    @Option(
            names = "--who",
            paramLabel = "NAME",
            description = "Only actions of operators whose name contains this text.")
    private String who = "";

    @Option(
            names = "--what",
            paramLabel = "WORDS",
            description = "Only commands that begin with this text, such as member, \"tx resolve\", backup.")
    private String what = "";

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = Moment.class,
            description = "Only actions since this time, such as 2026-05-31T09:30, or 7d for the last seven days.")
    private @Nullable Instant since;

    @Option(names = "--long", description = "Show all details of each action, on several lines.")
    private boolean isLong;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        long sinceMs = since == null ? 0 : since.toEpochMilli();
        AuditPage audit = AuditPage.ask(client, who, what, sinceMs, paging.afterNumber(), paging.limit());
        List<AuditRow> rows = audit.page().rows();
        if (isJson()) {
            printJson(audit.json());
        } else if (isLong) {
            rows.forEach(row -> print(row, out));
        } else {
            table(rows).print(out);
        }
        if (!audit.kept()) {
            say("the audit log records nothing until all nodes support ledger version 5: 'nemcon member list' shows"
                    + " which node has"
                    + " to be upgraded");
        }
        sayMore(audit.page());
        return ExitCodes.DONE;
    }

    private static Table table(List<AuditRow> rows) {
        Table table = new Table("AT", "WHO", "WHAT", "TARGET", "DONE", "REASON")
                .limit("WHO", WHO_WIDTH)
                .limit("WHAT", WHAT_WIDTH)
                .limit("TARGET", SUBJECT_WIDTH);
        for (AuditRow row : rows) {
            table.row(time(row.lastMs()), row.who(), row.what(), row.subject(), row.done() ? "yes" : "no", row.why());
        }
        return table;
    }

    private static void print(AuditRow row, PrintWriter out) {
        String first = row.times() == 1 ? "" : ", " + row.times() + " times since " + time(row.atMs());
        new Details(out)
                .line("at", time(row.lastMs()) + first)
                .line("who", row.who())
                .line("what", (row.what() + " " + row.subject()).strip())
                .line("reason", row.why())
                .line("outcome", LedgerRefusals.forDisplay(row.outcome()));
        out.println();
    }

    private static String time(long atMs) {
        return Instant.ofEpochMilli(atMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
