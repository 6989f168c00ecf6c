package io.nemcon.cli.operator;

import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Lookups;
import io.nemcon.admin.group.ResourceView;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Answer.SessionInfo;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.AgentRules;
import io.nemcon.node.recent.AgentReport;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon resource show}. */
@Command(
        name = "show",
        description = "Shows a resource: its agents, last scan, unfinished branches and incidents.",
        exitCodeList = {
            "0:done",
            "1:there is no such resource",
            "2:wrong usage",
            "3:no leader answered",
            "5:with --check: it has a problem or an open incident"
        })
final class ResourceShowCommand extends LedgerTask {

    @Parameters(paramLabel = "RESOURCE", description = "Name of the resource.")
    private String resource = "";

    @Option(
            names = "--check",
            description = "For monitoring: exit with 5 if it has a problem or an open incident, and print them.")
    private boolean check;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        ResourceView view = Lookups.resourceView(client, new ResourceName(resource));
        ResourceRow row = view.row();
        long nowMs = System.currentTimeMillis();
        if (isJson()) {
            printJson(view.json());
        } else {
            Details details = new Details(out);
            print(row, details, nowMs);
            if (view.report() != null) {
                print(view.report(), details, nowMs);
            }
        }
        return check ? verdict(new HealthCheck(client).ofDatabase(view)) : ExitCodes.DONE;
    }

    private static void print(ResourceRow row, Details out, long nowMs) {
        out.line("resource", row.resource().value());
        String label = "active";
        for (SessionInfo agent : row.agents()) {
            out.line(
                    label,
                    agent.name() + ", " + Text.lower(agent.kind()) + " session " + agent.session() + ", since "
                            + Text.moment(agent.openedMs(), nowMs));
            label = "standby";
        }
        if (row.agents().isEmpty()) {
            out.line(label, "no agent: in-doubt branches in this resource are not recovered until an agent is started");
        } else if (row.agentCount() > row.agents().size()) {
            out.line("", "and " + (row.agentCount() - row.agents().size()) + " more");
        }
        out.line("full scan", ResourceListCommand.scan(row, nowMs));
        out.line(
                "unfinished",
                Plurals.count(row.unfinished(), "branch of a decided transaction", "branches of decided transactions")
                        + oldest(row, nowMs));
        out.line("incidents", row.incidentsOpen() + " open");
    }

    /** Prints what its active agent says. */
    private static void print(AgentReport report, Details out, long nowMs) {
        if (report.prepared() != AgentReport.NONE) {
            out.line(
                    "prepared",
                    ResourceListCommand.prepared(report)
                            + (ResourceListCommand.prepared(report).equals("1") ? " transaction" : " transactions")
                            + " in the whole server"
                            + (report.oldestPreparedMs() == AgentReport.NONE
                                    ? ""
                                    : "; the oldest of this group has been prepared for "
                                            + Text.age(nowMs - report.oldestPreparedMs(), nowMs)));
        }
        AgentReport.Undo undo = report.undo();
        if (undo != null) {
            out.line(
                    "undo log",
                    Plurals.count(undo.undecided(), "branch waits", "branches wait") + " for the decision, "
                            + Plurals.count(undo.unclean(), "finished one has", "finished ones have")
                            + " not been cleaned up yet");
        }
        if (report.redoBehindMs() != AgentReport.NONE) {
            out.line(
                    "redo log",
                    "contains all commits up to " + Text.age(nowMs - report.redoBehindMs(), nowMs) + " ago");
        }
        out.line(
                "recovered",
                Plurals.count(report.committed(), "branch", "branches") + " committed and " + report.rolledBack()
                        + " rolled back by this agent since it was started");
        report.faults().forEach(fault -> out.line("fault", AgentRules.forDisplay(fault)));
    }

    private static String oldest(ResourceRow row, long nowMs) {
        return row.oldestDecidedMs() == 0
                ? ""
                : ", the oldest decided " + Text.age(row.oldestDecidedMs(), nowMs) + " ago";
    }
}
