package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.TransactionState;
import io.nemcon.admin.group.TransactionView;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.JoinedSession;
import io.nemcon.core.protocol.Answer.Resolution;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon tx show}. */
@Command(
        name = "show",
        description = "Shows a transaction: state, owner, joined sessions, unfinished branches, incidents.",
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered"})
final class TxShowCommand extends LedgerTask {

    @Parameters(
            paramLabel = "TX",
            description =
                    "Id of the transaction or of one of its branches, or its name in the console, such as s28672-45.")
    private String tx = "";

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        TransactionView found = TransactionView.ask(client, tx);
        if (isJson()) {
            printJson(found.json(null));
        } else {
            Details details = new Details(out);
            print(found.detail(), found.state(), details, System.currentTimeMillis());
            if (!found.databases().isEmpty()) {
                details.line("databases", String.join(", ", found.databases()));
            }
        }
        return ExitCodes.DONE;
    }

    private static String names(List<ResourceName> resources) {
        return resources.stream().map(ResourceName::value).collect(Collectors.joining(", "));
    }

    private static void print(TransactionDetail detail, TransactionState state, Details out, long nowMs) {
        TransactionInfo info = detail.info();
        Resolution resolution = detail.resolution();
        out.line("tx", info.gtrid().toString());
        out.line("state", state.state().name());
        out.line("", state.summary());
        out.line("owner", owner(info));
        for (JoinedSession one : detail.joined()) {
            out.line("joined by", session(one.name(), one.session(), one.alive()));
        }
        if (info.sinceMs() != 0) {
            String event = switch (info.outcome()) {
                case FORGOTTEN -> "reported";
                case PENDING -> "queried";
                case COMMITTED, ABORTED -> "decided";
            };
            out.line(event, Text.moment(info.sinceMs(), nowMs));
        }
        if (resolution != null) {
            out.line(
                    "resolved",
                    resolution.decision() + " by " + resolution.who() + ", "
                            + Text.moment(resolution.resolvedMs(), nowMs) + ": " + resolution.why());
        }
        if (info.branches() > 0) {
            out.line(
                    "branches",
                    info.outcome() == Outcome.FORGOTTEN
                            ? info.branches() + " reported as prepared:"
                            : info.unfinished() + " of " + info.branches() + " not reported finished:");
        }
        if (detail.left().isEmpty() && !info.resources().isEmpty()) {
            out.line("", names(info.resources()));
        }
        for (DecidedBranch branch : detail.left()) {
            out.line("", branch.resource() + "  " + branch.id(info.gtrid()));
            if (branch.witness().isPresent()) {
                out.line("", "  commit marker " + branch.witness().evidence());
            }
        }
        for (IncidentInfo incident : detail.incidents()) {
            String status = incident.closing() == null ? "open" : "closed";
            out.line(
                    "incident",
                    incident.incident() + ", " + status + ": " + incident.kind() + " of " + incident.resource());
        }
    }

    private static String owner(TransactionInfo info) {
        return session(info.owner(), info.gtrid().session(), info.ownerAlive());
    }

    private static String session(String name, SessionId id, boolean alive) {
        String session = "session " + id;
        if (name.isEmpty()) {
            return session + ", which the group does not know or no longer knows";
        }
        return name + ", " + session + (alive ? ", alive" : ", ended");
    }
}
