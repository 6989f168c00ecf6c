package io.nemcon.client.commit;

import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.client.transaction.Environment;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Outcome;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells the metrics when a transaction that was left to recovery agents or to an operator is no longer in doubt. It only
 * reads the ledger: it changes neither a branch nor the transaction's JTA status.
 *
 * <p>One query is under way at a time. Each step runs on the channel's or the timer's thread and does not block.
 */
record DoubtWatch(Environment environment, Gtrid gtrid, TransactionMetrics metrics) {

    /** Also the time that agents have to report the branches of a forgotten transaction. */
    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Asks until the ledger has the outcome, or has no branch that waits for one, or the client is closed. */
    void askLater() {
        environment.workers().schedule(this::ask, ASK_EVERY_NANOS);
    }

    private void ask() {
        environment.sessions().joinRequests().describe(gtrid).whenComplete((answer, failure) -> onAnswer(answer));
    }

    private void onAnswer(@Nullable Answer answer) {
        if (!(answer instanceof Answer.TransactionDetail detail)) {
            askLater();
            return;
        }
        Outcome outcome = detail.info().outcome();
        boolean decided = outcome == Outcome.COMMITTED || outcome == Outcome.ABORTED;
        if (decided || detail.info().unfinished() == 0) {
            metrics.doubtEnded(decided);
        } else {
            askLater();
        }
    }
}
