package io.nemcon.benchmarks.metrics;

import io.nemcon.core.protocol.Result;
import io.nemcon.server.metrics.NodeMetrics;
import io.nemcon.server.metrics.NodeReadings;
import java.util.List;

/** Passes a node's measurements on while it is on. While it is off, the node measures as good as nothing. */
final class SwitchedMetrics implements NodeMetrics {

    private final NodeMetrics metrics;
    private volatile boolean on = true;

    SwitchedMetrics(NodeMetrics metrics) {
        this.metrics = metrics;
    }

    void turn(boolean toOn) {
        on = toOn;
    }

    @Override
    public boolean isOn() {
        return on;
    }

    @Override
    public void opened(NodeReadings node) {
        metrics.opened(node);
    }

    @Override
    public void answered(String kind, String result, long nanos) {
        metrics.answered(kind, result, nanos);
    }

    @Override
    public void committed(List<Result> results, long nanos) {
        metrics.committed(results, nanos);
    }

    @Override
    public void forced(long nanos) {
        if (on) {
            metrics.forced(nanos);
        }
    }

    @Override
    public void snapshotTaken(int bytes, long nanos) {
        metrics.snapshotTaken(bytes, nanos);
    }

    @Override
    public void leaderChanged() {
        metrics.leaderChanged();
    }
}
