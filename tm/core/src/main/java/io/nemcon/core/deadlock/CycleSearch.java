package io.nemcon.core.deadlock;

import static java.util.Objects.requireNonNull;

import io.nemcon.core.deadlock.Cycle.Edge;
import io.nemcon.core.id.Gtrid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A depth-first search that visits each transaction once, however many transactions it is started from. */
final class CycleSearch {

    /** @param via the edge that led to this transaction; null for the first one */
    private record Step(Gtrid gtrid, @Nullable Edge via, Iterator<Edge> rest) {}

    private final WaitEdges graph;
    private final Set<Gtrid> done;

    /** @param victims transactions that are being rolled back, and so wait for nobody */
    CycleSearch(WaitEdges graph, Collection<Gtrid> victims) {
        this.graph = graph;
        this.done = new HashSet<>(victims);
    }

    /** Returns a cycle that this transaction leads to; null if there is none among the transactions not yet visited. */
    @Nullable
    Cycle from(Gtrid start) {
        List<Step> path = new ArrayList<>();
        Map<Gtrid, Integer> depths = new HashMap<>();
        if (!done.contains(start)) {
            enter(start, null, path, depths);
        }
        while (!path.isEmpty()) {
            Step last = path.get(path.size() - 1);
            if (!last.rest.hasNext()) {
                path.remove(path.size() - 1);
                depths.remove(last.gtrid);
                done.add(last.gtrid);
                continue;
            }
            Edge edge = last.rest.next();
            Integer depth = depths.get(edge.holder().gtrid());
            if (depth != null) {
                return close(path.subList(depth, path.size()), edge);
            }
            if (!done.contains(edge.holder().gtrid())) {
                enter(edge.holder().gtrid(), edge, path, depths);
            }
        }
        return null;
    }

    private void enter(Gtrid gtrid, @Nullable Edge via, List<Step> path, Map<Gtrid, Integer> depths) {
        depths.put(gtrid, path.size());
        path.add(new Step(gtrid, via, graph.from(gtrid).iterator()));
    }

    private Cycle close(List<Step> steps, Edge closing) {
        List<Edge> edges = new ArrayList<>();
        steps.forEach(step -> done.add(step.gtrid));
        steps.stream().skip(1).forEach(step -> edges.add(requireNonNull(step.via)));
        edges.add(closing);
        return new Cycle(edges, graph.supportOf(edges));
    }
}
