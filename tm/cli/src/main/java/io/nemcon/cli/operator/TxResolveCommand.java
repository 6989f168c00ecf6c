package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.ResolveAction;
import io.nemcon.admin.group.TxId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Query;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code nemcon tx resolve}: decides a transaction that nobody else can decide. */
@Command(
        name = "resolve",
        description = {
            "Commits or rolls back a transaction that needs an operator. The decision is final; agents carry it out.",
            "FORGOTTEN: commit or rollback, once an agent has reported one of its branches.",
            "PENDING in 'nemcon tx list': commit or rollback, if its last resource is permanently gone.",
            "PENDING while its application is still running: only rollback.",
            "COMMITTED, and held after a restore of several databases: commit or rollback.",
            "Otherwise COMMITTED or ABORTED: refused."
        },
        exitCodeList = {
            "0:decided; with --dry-run: would be decided",
            "1:refused; with --dry-run: would be refused",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been decided; check with 'nemcon tx show'"
        },
        footer = {"", "Example:", "  nemcon tx resolve 54..01 rollback --reason \"not in stock\" --dry-run"})
final class TxResolveCommand extends LedgerTask {

    enum Verb {
        commit,
        rollback
    }

    @Parameters(
            index = "0",
            paramLabel = "TX",
            description =
                    "Id of the transaction or of one of its branches, or its name in the console, such as s28672-45.")
    private String tx = "";

    @Parameters(index = "1", paramLabel = "DECISION", description = "The decision: ${COMPLETION-CANDIDATES}.")
    private Verb verb = Verb.rollback;

    @Mixin
    private Person person = new Person();

    @Option(names = "--dry-run", description = "Change nothing; only show what would happen.")
    private boolean dryRun;

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Gtrid gtrid = TxId.find(client, tx);
        Decision decision = verb == Verb.commit ? Decision.COMMIT : Decision.ABORT;
        ResolveAction resolve = ResolveAction.run(client, person.operator(), gtrid, decision, dryRun);
        String refusal = resolve.refusal();
        TransactionDetail now = resolve.transaction().detail();
        if (isJson()) {
            printJson(resolve.json());
        } else if (refusal.isEmpty()) {
            print(now, decision, agents(client, now.left()), new Details(out));
        }
        requireAccepted(refusal, dryRun);
        return ExitCodes.DONE;
    }

    /**
     * Returns the name of each resource's active agent, which will carry the decision out; empty if there is none now.
     */
    private static Map<ResourceName, String> agents(GroupClient client, List<DecidedBranch> branches)
            throws AskFailedException, InterruptedException {
        Map<ResourceName, String> agents = new LinkedHashMap<>();
        for (DecidedBranch branch : branches) {
            if (!agents.containsKey(branch.resource())) {
                List<Answer.ResourceRow> rows = client.query(
                                new Query.Resource(branch.resource()), Answer.Resources.class)
                        .resources();
                boolean served = !rows.isEmpty() && !rows.get(0).agents().isEmpty();
                agents.put(
                        branch.resource(), served ? rows.get(0).agents().get(0).name() : "");
            }
        }
        return agents;
    }

    private void print(TransactionDetail detail, Decision decision, Map<ResourceName, String> agents, Details out) {
        out.line("tx", detail.info().gtrid().toString());
        out.line("decision", dryRun ? "would be " + decision + "; nothing was changed" : decision + ", final");
        String done = decision == Decision.COMMIT ? "committed" : "rolled back";
        if (agents.isEmpty()) {
            out.line("branches", "none are known to the group; agents will finish any that they find prepared");
        }
        agents.forEach((resource, agent) -> out.line(
                "branch",
                resource
                        + (agent.isEmpty()
                                ? ": it has no agent now; will be " + done + " once one is started"
                                : ": will be " + done + " by agent " + agent)));
    }
}
