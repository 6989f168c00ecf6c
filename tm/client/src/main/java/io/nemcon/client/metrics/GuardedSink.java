package io.nemcon.client.metrics;

import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a sink's exceptions away from the transactions that it measures, and logs the first one. Thread-safe. */
public final class GuardedSink implements MetricSink {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedSink.class);

    private final MetricSink sink;
    private final AtomicBoolean told = new AtomicBoolean();

    private GuardedSink(MetricSink sink) {
        this.sink = sink;
    }

    /** Wraps a sink so that it throws nothing. {@link MetricSink#NONE} stays as it is. */
    public static MetricSink of(MetricSink sink) {
        return sink == NONE ? NONE : new GuardedSink(sink);
    }

    private <T> T orElse(T nobody, Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException | LinkageError broken) {
            if (told.compareAndSet(false, true)) {
                LOG.warn(
                        "the metric sink {} threw an exception; transactions are not affected, and its further failures"
                                + " are not logged",
                        sink,
                        broken);
            }
            return nobody;
        }
    }

    private void run(Runnable call) {
        orElse(true, () -> {
            call.run();
            return true;
        });
    }

    private Answered guarded(Answered answered) {
        return answered == Answered.NOBODY ? answered : how -> run(() -> answered.with(how));
    }

    @Override
    public void opened(ClientState client) {
        run(() -> sink.opened(client));
    }

    @Override
    public TransactionMetrics begun(Gtrid transaction, boolean joined) {
        TransactionMetrics begun = orElse(TransactionMetrics.NONE, () -> sink.begun(transaction, joined));
        return begun == TransactionMetrics.NONE ? begun : new Guarded(begun);
    }

    @Override
    public Answered lockAsked() {
        return guarded(orElse(Answered.NOBODY, sink::lockAsked));
    }

    private final class Guarded implements TransactionMetrics {

        private final TransactionMetrics transaction;

        Guarded(TransactionMetrics transaction) {
            this.transaction = transaction;
        }

        @Override
        public void entered() {
            run(transaction::entered);
        }

        @Override
        public void left() {
            run(transaction::left);
        }

        @Override
        public Answered step(ResourceName resource, String step) {
            return guarded(orElse(Answered.NOBODY, () -> transaction.step(resource, step)));
        }

        @Override
        public void status(int status) {
            run(() -> transaction.status(status));
        }

        @Override
        public void ended(Told told) {
            run(() -> transaction.ended(told));
        }

        @Override
        public void doubtEnded(boolean decided) {
            run(() -> transaction.doubtEnded(decided));
        }
    }
}
