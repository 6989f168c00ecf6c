package io.nemcon.admin.group;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.OperatorCommand;

/**
 * An operator's decision on a transaction that nobody else can decide.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param transaction as it is after that
 */
public record ResolveAction(Decision decision, boolean dryRun, String refusal, TransactionView transaction) {

    public static ResolveAction run(
            GroupClient client, Operator operator, Gtrid gtrid, Decision decision, boolean dryRun)
            throws AskFailedException, InterruptedException {
        String refusal = client.refusalOf(
                operator.asks(new OperatorCommand.Resolve(gtrid, decision)),
                dryRun,
                "tx " + gtrid,
                "nemcon tx show " + gtrid);
        TransactionView now = GroupClient.askAfter(
                dryRun || !refusal.isEmpty() ? "" : "tx " + gtrid + " is decided",
                () -> TransactionView.ask(client, gtrid.toString()));
        return new ResolveAction(decision, dryRun, refusal, now);
    }

    public ActionJson.Resolved json() {
        return new ActionJson.Resolved(
                decision,
                ActionJson.Acceptance.of(dryRun, refusal),
                TransactionJson.TransactionDetail.of(transaction.detail(), transaction.state(), null));
    }
}
