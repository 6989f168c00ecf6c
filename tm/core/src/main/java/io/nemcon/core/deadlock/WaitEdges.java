package io.nemcon.core.deadlock;

import io.nemcon.core.deadlock.Cycle.Edge;
import io.nemcon.core.deadlock.ReportedWaits.Entry;
import io.nemcon.core.id.Gtrid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The edges of the wait-for graph at one moment. A wait for a row or a lock lasts until all its blockers have ended, but
 * a wait for a pool ends with any of its holders. So that one has edges only if all holders wait for ever.
 */
final class WaitEdges {

    private final ReportedWaits reported;
    private final WaitFacts facts;
    private final Collection<Gtrid> victims;

    /** The transactions that wait for ever; null until a wait for a pool is met. */
    private @Nullable Set<Gtrid> stuck;

    /** @param victims transactions that are being rolled back, and so wait for nobody */
    WaitEdges(ReportedWaits reported, WaitFacts facts, Collection<Gtrid> victims) {
        this.reported = reported;
        this.facts = facts;
        this.victims = victims;
    }

    List<Edge> from(Gtrid gtrid) {
        List<Edge> edges = new ArrayList<>();
        for (Entry waiter : reported.of(gtrid)) {
            for (WaitReport.Wait wait : waiter.part().waits()) {
                if (!(wait instanceof WaitReport.PoolWait pool) || stuck().containsAll(pool.holders())) {
                    edges.addAll(of(waiter, wait));
                }
            }
        }
        return edges;
    }

    /** Returns the further waits without which these edges would be no deadlock; empty unless one is for a pool. */
    List<Edge> supportOf(List<Edge> cycle) {
        if (cycle.stream().noneMatch(Edge::isForPool)) {
            return List.of();
        }
        List<Edge> support = new ArrayList<>();
        Gtrid start = cycle.get(0).waiter().gtrid();
        Set<Gtrid> seen = new HashSet<>(List.of(start));
        Deque<Gtrid> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            for (Edge edge : from(open.remove())) {
                if (stuck().contains(edge.holder().gtrid())) {
                    support.add(edge);
                    if (seen.add(edge.holder().gtrid())) {
                        open.add(edge.holder().gtrid());
                    }
                }
            }
        }
        return support;
    }

    /** A victim that is chosen meanwhile frees connections, so that others may no longer wait for ever. */
    void onVictimChosen() {
        stuck = null;
    }

    /** Begins with all transactions, and removes those that can go on until none is left that can. */
    private Set<Gtrid> stuck() {
        Set<Gtrid> known = stuck;
        if (known != null) {
            return known;
        }
        Set<Gtrid> left = new LinkedHashSet<>();
        reported.all()
                .map(Entry::gtrid)
                .filter(gtrid -> !victims.contains(gtrid))
                .forEach(left::add);
        boolean changed = true;
        while (changed) {
            changed = false;
            for (Gtrid gtrid : List.copyOf(left)) {
                if (!waitsFor(gtrid, left)) {
                    changed |= left.remove(gtrid);
                }
            }
        }
        stuck = left;
        return left;
    }

    /** Whether the transaction can't go on as long as these don't. */
    private boolean waitsFor(Gtrid gtrid, Set<Gtrid> others) {
        for (Entry waiter : reported.of(gtrid)) {
            for (WaitReport.Wait wait : waiter.part().waits()) {
                if (wait instanceof WaitReport.PoolWait pool
                        ? others.containsAll(pool.holders())
                        : of(waiter, wait).stream()
                                .anyMatch(edge -> others.contains(edge.holder().gtrid()))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<Edge> of(Entry waiter, WaitReport.Wait wait) {
        List<Edge> edges = new ArrayList<>();
        if (wait instanceof WaitReport.RowWait row) {
            row.blockers().forEach(holder -> add(edges, waiter, wait, "in database " + row.resource(), holder));
        } else if (wait instanceof WaitReport.PoolWait pool) {
            String place = "at the connection pool of " + pool.resource();
            pool.holders().forEach(holder -> add(edges, waiter, wait, place, new LockHolder.Transaction(holder)));
        } else {
            facts.blockersOf(new LockHolder.Claim(waiter.session(), wait.number()))
                    .forEach(one -> add(edges, waiter, wait, "at lock " + one.lock(), one.holder()));
        }
        return edges;
    }

    private void add(List<Edge> edges, Entry waiter, WaitReport.Wait wait, String place, LockHolder holder) {
        reported.of(holder).forEach(held -> edges.add(new Edge(waiter, wait, place, held)));
    }
}
