package io.nemcon.spring.boot;

import io.nemcon.client.metrics.Answered;
import io.nemcon.client.metrics.ClientState;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.metrics.TransactionMetrics;
import io.nemcon.core.commit.Told;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import java.util.List;
import java.util.function.Consumer;

/** Passes a client's measurements on to several sinks: metrics, spans, log lines. */
record Measured(List<MetricSink> sinks) implements MetricSink {

    static MetricSink by(List<MetricSink> sinks) {
        return sinks.isEmpty() ? NONE : sinks.size() == 1 ? sinks.get(0) : new Measured(sinks);
    }

    @Override
    public void opened(ClientState client) {
        sinks.forEach(sink -> sink.opened(client));
    }

    @Override
    public TransactionMetrics begun(Gtrid transaction, boolean joined) {
        return new Transaction(sinks.stream()
                .map(sink -> sink.begun(transaction, joined))
                .filter(one -> one != TransactionMetrics.NONE)
                .toList());
    }

    @Override
    public Answered lockAsked() {
        return all(sinks.stream().map(MetricSink::lockAsked).toList());
    }

    private static Answered all(List<Answered> answered) {
        return how -> answered.forEach(one -> one.with(how));
    }

    private record Transaction(List<TransactionMetrics> each) implements TransactionMetrics {

        private void tell(Consumer<TransactionMetrics> what) {
            each.forEach(what);
        }

        @Override
        public void entered() {
            tell(TransactionMetrics::entered);
        }

        @Override
        public void left() {
            tell(TransactionMetrics::left);
        }

        @Override
        public Answered step(ResourceName resource, String step) {
            return all(each.stream().map(one -> one.step(resource, step)).toList());
        }

        @Override
        public void status(int status) {
            tell(one -> one.status(status));
        }

        @Override
        public void ended(Told told) {
            tell(one -> one.ended(told));
        }

        @Override
        public void doubtEnded(boolean decided) {
            tell(one -> one.doubtEnded(decided));
        }
    }
}
