package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.TransactionView;
import io.nemcon.admin.group.TxId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.Deciders;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.JoinedSession;
import io.nemcon.core.protocol.Answer.Resolution;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon tx show}. */
@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = "Shows a transaction: outcome, owner, joined sessions, unfinished branches, incidents.",
        exitCodeListHeading = "%nExit codes:%n",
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
        TransactionView found = TransactionView.ask(client, TxId.find(client, tx));
        if (isJson()) {
            out.println(JsonText.of(found.json()));
        } else {
            Details details = new Details(out);
            print(found.detail(), found.deciders(), details, System.currentTimeMillis());
            if (!found.databases().isEmpty()) {
                details.line("databases", String.join(", ", found.databases()));
            }
        }
        return ExitCodes.DONE;
    }

    private static String describe(Deciders deciders, TransactionInfo info) {
        String resources = names(deciders.resources());
        if (!deciders.silent().isEmpty()) {
            String which = deciders.resources().size() == 1 ? resources : "one of " + resources;
            return which + " as the last resource; no answer yet from " + names(deciders.silent());
        }
        return info.ownerAlive()
                ? "the group, or the local commit of a last resource: " + resources
                : "the application exited without reporting the outcome; look for its changes in: " + resources;
    }

    private static String names(List<ResourceName> resources) {
        return resources.stream().map(ResourceName::value).collect(Collectors.joining(", "));
    }

    private static void print(TransactionDetail detail, Deciders deciders, Details out, long nowMs) {
        TransactionInfo info = detail.info();
        Resolution resolution = detail.resolution();
        out.line("tx", info.gtrid().toString());
        out.line("outcome", outcome(info, deciders));
        if (isPresumed(detail)) {
            out.line(
                    "",
                    "presumed abort: if it changed only one database, it may have been committed there in one"
                            + " phase");
        }
        if (!deciders.resources().isEmpty()) {
            out.line("decided by", describe(deciders, info));
        }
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
        out.line("branches", branches(detail));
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
            String state = incident.closing() == null ? "open" : "closed";
            out.line(
                    "incident",
                    incident.incident() + ", " + state + ": " + incident.kind() + " of " + incident.resource());
        }
    }

    /** The outcome is unknown while a database may have committed the transaction without the group hearing of it. */
    private static String outcome(TransactionInfo info, Deciders deciders) {
        if (info.outcome() == Outcome.PENDING && !deciders.resources().isEmpty()) {
            if (!deciders.silent().isEmpty()) {
                return "UNKNOWN until its last resource answers";
            }
            return info.ownerAlive() ? "PENDING, or rolled back" : "UNKNOWN: no commit was reported to the group";
        }
        return info.outcome() + (info.reason() == Reason.NONE ? "" : " (" + info.reason() + ")");
    }

    /** Whether the group has only never heard of a commit, as it does not of those in one phase. */
    private static boolean isPresumed(TransactionDetail detail) {
        TransactionInfo info = detail.info();
        boolean undecided = info.reason() == Reason.NONE
                || info.reason() == Reason.BELOW_WATERMARK
                || info.reason() == Reason.SESSION_ENDED;
        return info.outcome() == Outcome.ABORTED && undecided && info.branches() == 0 && detail.resolution() == null;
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

    private static String branches(TransactionDetail detail) {
        TransactionInfo info = detail.info();
        if (info.branches() > 0) {
            return info.outcome() == Outcome.FORGOTTEN
                    ? info.branches() + " reported as prepared:"
                    : info.unfinished() + " of " + info.branches() + " not reported finished:";
        }
        return switch (info.outcome()) {
            case PENDING ->
                info.ownerAlive()
                        ? "known only to its application until the transaction is decided"
                        : "the group" + " knows of no unfinished branch";
            case COMMITTED, ABORTED -> "the group knows of no unfinished branch";
            case FORGOTTEN -> "none reported";
        };
    }
}
