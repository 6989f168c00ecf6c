package io.nemcon.admin.group;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;

/**
 * An operator's decision on a transaction that nobody else can decide.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param transaction as it is after that
 */
public record ResolveAction(Decision decision, boolean dryRun, String refusal, TransactionDetail transaction) {

    public static ResolveAction run(
            GroupClient client, Operator operator, Gtrid gtrid, Decision decision, boolean dryRun)
            throws AskFailedException, InterruptedException {
        String refusal = client.refusalOf(
                operator.asks(new OperatorCommand.Resolve(gtrid, decision)),
                dryRun,
                "tx " + gtrid,
                "nemcon tx show " + gtrid);
        TransactionDetail now = GroupClient.askAfter(
                dryRun || !refusal.isEmpty() ? "" : "tx " + gtrid + " is decided",
                () -> client.query(new Query.Transaction(gtrid), TransactionDetail.class));
        return new ResolveAction(decision, dryRun, refusal, now);
    }

    public ActionJson.Resolved json() {
        return new ActionJson.Resolved(
                decision,
                ActionJson.Acceptance.of(dryRun, refusal),
                TransactionJson.TransactionDetail.of(transaction, null));
    }
}
