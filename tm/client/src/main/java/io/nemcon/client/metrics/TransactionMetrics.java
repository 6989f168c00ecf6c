package io.nemcon.client.metrics;

import io.nemcon.core.commit.Told;
import io.nemcon.core.id.ResourceName;

/** Receives the progress of one transaction. As {@link MetricSink}: thread-safe, never blocks, never throws. */
public interface TransactionMetrics {

    /** Ignores everything. */
    TransactionMetrics NONE = new TransactionMetrics() {};

    /** The calling thread now works in the transaction: it has begun, joined or resumed it. */
    default void entered() {}

    /** The calling thread no longer works in it: it has ended it, learnt of its end, or suspended it. */
    default void left() {}

    /**
     * A branch begins a step of the transaction's end, on the calling thread.
     *
     * @param step endReadOnly, prepare, commitOnePhase, decide, commit or rollback
     * @return receives the branch's answer
     */
    default Answered step(ResourceName resource, String step) {
        return Answered.NOBODY;
    }

    /**
     * The transaction's status has changed, see {@link jakarta.transaction.Status}. Also called after {@link #ended},
     * when an unknown outcome becomes known.
     */
    default void status(int status) {}

    /**
     * The transaction has ended. Called once, with what the application is told. Branches may still have steps left: in
     * undo mode, or after an unknown outcome.
     */
    default void ended(Told told) {}

    /**
     * Nothing works any more on a transaction that began in this process and {@linkplain #ended ended} with an unknown
     * outcome. Called at most once.
     *
     * @param decided whether the ledger has its outcome; otherwise only the data can tell what became of it
     */
    default void doubtEnded(boolean decided) {}
}
