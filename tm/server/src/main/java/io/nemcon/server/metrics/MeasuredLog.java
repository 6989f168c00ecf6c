package io.nemcon.server.metrics;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.host.Host;
import io.nemcon.node.internal.ForwardingLog;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import java.util.List;

/** Measures what the ledger does with its log. */
record MeasuredLog(Host host, ReplicatedLog log, NodeMetrics metrics) implements ForwardingLog {

    @Override
    public void start(LogListener listener) throws LogException {
        log.start(new MeasuredListener(listener));
    }

    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        if (!metrics.isOn()) {
            log.propose(entry, expectedTerm, callback);
            return;
        }
        long beganNs = host.nanoTime();
        log.propose(entry, expectedTerm, new ProposeCallback() {
            @Override
            public void committed(long index, List<Result> results) {
                metrics.committed(results, host.nanoTime() - beganNs);
                callback.committed(index, results);
            }

            @Override
            public void failed(ProposeFailure failure, String why) {
                callback.failed(failure, why);
            }

            @Override
            public boolean mayBeWatched() {
                return callback.mayBeWatched();
            }
        });
    }

    private final class MeasuredListener implements LogListener {

        private final LogListener listener;

        /** The term of the last leader that was known. */
        private long ledTerm;

        MeasuredListener(LogListener listener) {
            this.listener = listener;
        }

        @Override
        public List<Result> onCommitted(long index, long term, byte[] entry) {
            return listener.onCommitted(index, term, entry);
        }

        @Override
        public void onStateChange(LogState state) {
            if (!state.leader().isEmpty() && state.term() > ledTerm) {
                ledTerm = state.term();
                metrics.leaderChanged();
            }
            listener.onStateChange(state);
        }

        @Override
        public ByteChunks takeSnapshot() {
            long beganNs = host.nanoTime();
            ByteChunks snapshot = listener.takeSnapshot();
            metrics.snapshotTaken((int) Math.min(Integer.MAX_VALUE, snapshot.length()), host.nanoTime() - beganNs);
            return snapshot;
        }

        @Override
        public void restoreSnapshot(long index, long term, ByteChunks snapshot) {
            listener.restoreSnapshot(index, term, snapshot);
        }

        @Override
        public void onFailure(Throwable cause) {
            listener.onFailure(cause);
        }
    }
}
