package io.nemcon.core.deadlock;

import io.nemcon.core.deadlock.ReportedWaits.Entry;
import io.nemcon.core.id.Gtrid;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Transactions of which each waits for the next, and the last for the first.
 *
 * @param support see {@link WaitEdges#supportOf}
 */
record Cycle(List<Edge> edges, List<Edge> support) {

    /** Transactions that a message names. */
    private static final int NAMED_MAX = 8;

    /** @param place where the waiter waits, such as "in database orders" */
    record Edge(Entry waiter, WaitReport.Wait cause, String place, Entry holder) {
        boolean isForPool() {
            return cause instanceof WaitReport.PoolWait;
        }
    }

    /** One wait, which stays the same from report to report. */
    record WaitId(Gtrid gtrid, long number) {}

    /** Returns what is equal for two findings of the same waits, at whichever of them the search began. */
    List<WaitId> id() {
        return Stream.concat(edges.stream(), support.stream())
                .map(edge -> new WaitId(edge.waiter.gtrid(), edge.cause.number()))
                .distinct()
                .sorted(Comparator.comparing(WaitId::gtrid).thenComparingLong(WaitId::number))
                .toList();
    }

    /** Returns the reports that it is made of. */
    Stream<Entry> entries() {
        return Stream.concat(edges.stream(), support.stream()).flatMap(edge -> Stream.of(edge.waiter, edge.holder));
    }

    /** Describes the cycle to the transaction that waits at this edge. */
    String describe(Edge victim, WaitFacts facts) {
        if (edges.size() == 1) {
            return "it waits " + victim.place + " for another branch of itself, in '"
                    + facts.nameOf(victim.holder.session())
                    + "'. The data sources and processes of one transaction do not share their locks, so a retry does"
                    + " not help: let only one of them write that row or take that lock";
        }
        StringBuilder text = new StringBuilder("it was chosen as the victim of a deadlock: it");
        int first = edges.indexOf(victim);
        for (int i = 0; i < Math.min(edges.size(), NAMED_MAX); i++) {
            Edge edge = edges.get((first + i) % edges.size());
            text.append(i == 0 ? "" : ", which")
                    .append(" waits ")
                    .append(edge.place)
                    .append(" for ");
            text.append(
                    i == edges.size() - 1
                            ? "it"
                            : "tx " + edge.holder.gtrid() + " of '" + facts.nameOf(edge.holder.session()) + "'");
        }
        return text + (edges.size() > NAMED_MAX ? ", and so on" : "") + "; retry the transaction";
    }
}
