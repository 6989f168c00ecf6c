package io.nemcon.cli.operator;

import io.nemcon.admin.Loss;
import io.nemcon.admin.RestoreDeclaration;
import io.nemcon.admin.Resumption;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.TxId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon incident resume}: the one step after a loss of commits. */
@Command(
        name = "resume",
        description = {
            "Lets work go on in a database that has lost commits.",
            "It says from when commits are missing and where their other parts may be, asks what was restored, has the"
                    + " held branches finished, and closes all incidents of the loss. Without a terminal, give the"
                    + " answers as options. It does not bring back the missing data."
        },
        exitCodeList = {
            "0:work can go on; with --dry-run: it could",
            "1:refused, or held transactions have no decision yet",
            "2:wrong usage, or a question was not answered",
            "3:no leader answered",
            "4:the leader's answer was lost; repeat the command"
        },
        footer = {
            "",
            "Examples:",
            "  nemcon incident resume 7 --only-this-database --reason \"failover\"",
            "  nemcon incident resume 7 9 --several-databases --seen 8 --commit s12-345 --reason \"back to 09:30\""
        })
final class IncidentResumeCommand extends LedgerTask {

    /** Agents look for a held transaction in its other databases once they know that several were restored. */
    private static final Duration EVIDENCE_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    @Parameters(
            paramLabel = "INCIDENT",
            arity = "1..*",
            description = "Number of the RESOURCE_SET_BACK incident of each database.")
    private List<Long> incidents = new ArrayList<>();

    @ArgGroup
    private @Nullable ScopeOptions scope;

    @Option(names = "--commit", split = ",", paramLabel = "TX", description = "Held transactions to commit.")
    private List<String> commit = new ArrayList<>();

    @Option(names = "--rollback", split = ",", paramLabel = "TX", description = "Held transactions to roll back.")
    private List<String> rollback = new ArrayList<>();

    @Option(
            names = "--seen",
            split = ",",
            paramLabel = "INCIDENT",
            description =
                    "The incidents of the lost and held branches that you have seen. Refused if there are others.")
    private List<String> seen = new ArrayList<>();

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        List<Loss> losses = Resumption.lossesOf(client, incidents);
        Map<Gtrid, Decision> decisions = TxId.decisions(client, commit, rollback);
        Details details = new Details(out);
        for (Loss loss : isJson() ? List.<Loss>of() : losses) {
            details.line(
                    "incident",
                    loss.incident().incident() + ": " + loss.incident().evidence());
            IncidentText.print(loss, details);
        }
        out.flush();
        Console terminal = isJson() ? null : System.console();
        RestoreScope restored = scope == null ? askScope(terminal, losses) : scope.chosen();
        if (terminal != null && seen.isEmpty() && !dryRun) {
            seen = Resumption.branchesOf(losses);
            if (!seen.isEmpty() && !ask(terminal, "Work goes on in spite of the branches above.", "resume", "stop")) {
                throw stopped();
            }
        }
        if (terminal != null && restored == RestoreScope.SEVERAL_DATABASES && !dryRun) {
            askDecisions(client, terminal, losses, decisions);
        }
        Resumption done = Resumption.run(client, person.operator(), losses, seen, restored, decisions, dryRun);
        requireAccepted(done.refusal(), dryRun);
        if (isJson()) {
            printJson(done.json());
        } else {
            String closed = done.closed().stream().map(String::valueOf).collect(Collectors.joining(", "));
            details.line(dryRun ? "would close" : "closed", closed);
            if (losses.stream().anyMatch(loss -> loss.incident().suspends())) {
                details.line("then", "agents finish the held branches, and applications get connections again");
            }
        }
        return ExitCodes.DONE;
    }

    private static RestoreScope askScope(@Nullable Console terminal, List<Loss> losses) throws AskFailedException {
        if (losses.size() > 1 || !losses.getFirst().incident().suspends()) {
            return RestoreScope
                    .SEVERAL_DATABASES; // It also fits where work has gone on, because nothing is held there.
        }
        if (terminal == null) {
            throw new AskFailedException(
                    ExitCodes.USAGE, "say what has lost commits: add --only-this-database or --several-databases");
        }
        String question = "Work goes on without the missing commits. Has only "
                + losses.getFirst().incident().resource() + " lost commits, or were several databases restored?";
        return ask(terminal, question, "only", "several")
                ? RestoreScope.ONLY_THIS_DATABASE
                : RestoreScope.SEVERAL_DATABASES;
    }

    private void askDecisions(GroupClient client, Console terminal, List<Loss> losses, Map<Gtrid, Decision> decisions)
            throws AskFailedException, InterruptedException {
        List<Gtrid> open = losses.stream()
                .flatMap(loss -> loss.held().stream())
                .map(Loss::transactionOf)
                .filter(transaction -> !decisions.containsKey(transaction))
                .distinct()
                .toList();
        if (open.isEmpty()) {
            return;
        }
        for (Loss loss : losses) { // The resumption repeats this, and reports a refusal.
            RestoreDeclaration.run(
                    client, person.operator(), loss.incident().incident(), RestoreScope.SEVERAL_DATABASES, false);
        }
        List<IncidentInfo> examined = awaitEvidence(client);
        for (Gtrid transaction : open) {
            examined.stream()
                    .filter(held -> Loss.transactionOf(held).equals(transaction))
                    .forEach(held -> IncidentText.printHeld(held, new Details(terminal.writer())));
            String question = "Commit it if each of its other databases has its changes or holds its branch.";
            decisions.put(
                    transaction, ask(terminal, question, "commit", "rollback") ? Decision.COMMIT : Decision.ABORT);
        }
    }

    /** Returns the held branches. No agent runs beside a ledger that is opened from its folder. */
    private List<IncidentInfo> awaitEvidence(GroupClient client) throws AskFailedException, InterruptedException {
        long untilNanos = System.nanoTime();
        if (target().isEmpty()) {
            say("waiting for the agents to look for the held transactions in the other databases");
            untilNanos += EVIDENCE_TIMEOUT.toNanos();
        }
        while (true) {
            List<IncidentInfo> held = Resumption.lossesOf(client, incidents).stream()
                    .flatMap(loss -> loss.held().stream())
                    .toList();
            if (held.stream().allMatch(branch -> branch.evidence().contains(IncidentInfo.EXAMINED))) {
                return held;
            }
            if (System.nanoTime() - untilNanos >= 0) {
                say("no agent has reported evidence for some of them; look for those in their databases yourself");
                return held;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private static AskFailedException stopped() {
        return new AskFailedException(ExitCodes.USAGE, "stopped; the incident stays open");
    }

    /** Returns whether the answer is the first word. */
    private static boolean ask(Console terminal, String question, String first, String second)
            throws AskFailedException {
        String line = terminal.readLine("%s%nType '%s' or '%s', or nothing to stop: ", question, first, second);
        String answer = line == null ? "" : line.strip();
        if (answer.isEmpty()) {
            throw stopped();
        }
        return answer.equals(first) || (!answer.equals(second) && ask(terminal, question, first, second));
    }
}
