package io.nemcon.torture.check;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.check.Anomaly.Kind;
import io.nemcon.torture.history.History;
import io.nemcon.torture.history.ListOp;
import io.nemcon.torture.history.Recorded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares the effects that each transaction would have with those that are found, and with what its app was told.
 * Immutable; for one run.
 *
 * <p>The effects of a transfer are its rows, one in each database; those of a transaction on lists are its elements.
 * Atomicity means all of them or none, and the app has to be told which.
 */
final class Presence {

    private final History history;
    private final Found found;
    private final Set<Long> elements = new HashSet<>();
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final Set<Gtrid> there = new HashSet<>();

    Presence(History history, Found found) {
        this.history = history;
        this.found = found;
        found.lists().values().forEach(elements::addAll);
        history.transactions().forEach(this::judge);
        judgeUnasked();
    }

    List<Anomaly> anomalies() {
        return List.copyOf(anomalies);
    }

    /** Whether it is committed according to the evidence: its app was told so, or some of its effects are there. */
    boolean committed(Recorded one) {
        return one.told() == ObservedOutcome.COMMITTED || there.contains(one.gtrid());
    }

    private void judge(Recorded one) {
        long expected = expected(one);
        long present = present(one);
        if (present > 0) {
            there.add(one.gtrid());
        }
        String numbers = one.gtrid() + ": " + present + " of " + expected + " effects are there, told " + one.told();
        if (one.told() == ObservedOutcome.COMMITTED && present < expected) {
            anomalies.add(new Anomaly(Kind.COMMITTED_MISSING, numbers, List.of(one.gtrid())));
        }
        if (one.told() == ObservedOutcome.ROLLED_BACK && present > 0) {
            anomalies.add(new Anomaly(Kind.ROLLED_BACK_PRESENT, numbers, List.of(one.gtrid())));
        }
        if (present > 0 && present < expected) {
            anomalies.add(new Anomaly(Kind.TORN, numbers, List.of(one.gtrid())));
        }
    }

    private long expected(Recorded one) {
        return one.invocation().transfer()
                ? found.transfers().size()
                : one.invocation().ops().stream()
                        .filter(op -> op.appended() != null)
                        .count();
    }

    private long present(Recorded one) {
        if (one.invocation().transfer()) {
            return found.transfers().stream()
                    .filter(rows -> rows.contains(one.gtrid()))
                    .count();
        }
        return one.invocation().ops().stream().filter(this::isThere).count();
    }

    private boolean isThere(ListOp op) {
        return op.appended() != null
                && found.lists().getOrDefault(op.list(), List.of()).contains(op.appended());
    }

    private void judgeUnasked() {
        Set<Gtrid> askedTransfers = new HashSet<>();
        Set<Long> askedElements = new HashSet<>();
        for (Recorded one : history.transactions()) {
            if (one.invocation().transfer()) {
                askedTransfers.add(one.gtrid());
            }
            one.invocation().ops().stream()
                    .map(ListOp::appended)
                    .filter(element -> element != null)
                    .forEach(askedElements::add);
        }
        found.transfers().stream()
                .flatMap(Set::stream)
                .filter(gtrid -> !askedTransfers.contains(gtrid))
                .forEach(gtrid -> anomalies.add(new Anomaly(Kind.UNASKED, "transfer " + gtrid, List.of(gtrid))));
        elements.stream()
                .filter(element -> !askedElements.contains(element))
                .forEach(element -> anomalies.add(new Anomaly(Kind.UNASKED, "element " + element)));
    }
}
