package io.nemcon.core.deadlock;

import io.nemcon.core.deadlock.Cycle.Edge;
import io.nemcon.core.deadlock.ReportedWaits.Entry;
import io.nemcon.core.deadlock.WaitNotice.Victim;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The wait-for graph of one leader, in one term. Not thread-safe.
 *
 * <p>Every transaction of a cycle waits, so it is enough that waiting transactions report what they wait for and what
 * they hold. If one spans several processes, the others are asked for what it holds there.
 *
 * <p>The reports are from different moments, so a cycle among them may never have existed. It is only suspected at
 * first, and that begins a new round. It is a deadlock if the same waits form it again in reports that were all made
 * after their processes had heard of that round: each of these waits then spans the moment of the suspicion.
 */
public final class WaitGraph {

    /** How long a suspicion waits for its confirmation, and how long a victim is taken to be rolling back. */
    static final long KEPT_MS = 5_000;

    /** Suspicions at a time. Further cycles are found when there is room. */
    static final int SUSPICIONS_MAX = 10_000;

    /**
     * What follows from a report.
     *
     * @param answer for the process that sent it
     * @param notices to be sent to processes unasked
     * @param victims those that were chosen just now
     */
    public record Effects(WaitNotice answer, Map<SessionId, WaitNotice> notices, List<Victim> victims) {}

    private record Suspicion(long round, long atMs) {}

    private record Chosen(Victim victim, long atMs) {}

    private final WaitFacts facts;
    private final ReportedWaits reported = new ReportedWaits();
    private final Map<List<Cycle.WaitId>, Suspicion> suspicions = new LinkedHashMap<>();
    private final Map<Gtrid, Chosen> chosen = new LinkedHashMap<>();
    private long round;

    /** @param term keeps the rounds of this graph above those of all earlier leaders */
    public WaitGraph(WaitFacts facts, long term) {
        this.facts = facts;
        this.round = term << Integer.SIZE;
    }

    /** @param nowMs by a monotonic clock */
    public Effects onReport(WaitReport report, long nowMs) {
        expire(nowMs);
        List<Entry> entries = reported.put(report, part -> mayReport(report.session(), part), nowMs);
        Map<SessionId, Set<Gtrid>> asked = new LinkedHashMap<>();
        Set<SessionId> inCycle = new HashSet<>();
        List<Victim> victims = new ArrayList<>();
        WaitEdges edges = new WaitEdges(reported, facts, chosen.keySet());
        CycleSearch search = new CycleSearch(edges, chosen.keySet());
        for (Entry entry : entries) {
            askOtherProcesses(entry, asked);
            Cycle cycle = search.from(entry.gtrid());
            Edge loser = cycle == null ? null : loserOf(cycle);
            if (cycle == null || loser == null) {
                continue;
            }
            cycle.entries().forEach(member -> inCycle.add(member.session()));
            if (isConfirmed(cycle, asked, nowMs)) {
                Victim victim = new Victim(loser.waiter().gtrid(), cycle.describe(loser, facts));
                chosen.put(victim.gtrid(), new Chosen(victim, nowMs));
                victims.add(victim);
                edges.onVictimChosen();
                facts.sessionsOf(victim.gtrid()).forEach(session -> ask(asked, session, victim.gtrid()));
            }
        }
        Map<SessionId, WaitNotice> notices = new LinkedHashMap<>();
        asked.forEach((session, gtrids) -> notices.put(session, noticeOf(gtrids, inCycle.contains(session))));
        return new Effects(answerTo(entries), notices, victims);
    }

    private void expire(long nowMs) {
        reported.expire(nowMs);
        suspicions.values().removeIf(suspicion -> nowMs - suspicion.atMs >= KEPT_MS);
        chosen.values().removeIf(one -> nowMs - one.atMs >= KEPT_MS);
    }

    /** A process speaks only for transactions that it takes part in, and for its own requests for locks. */
    private boolean mayReport(SessionId session, WaitReport.Part part) {
        return facts.sessionsOf(part.gtrid()).contains(session)
                && part.holds().stream()
                        .allMatch(held -> held instanceof LockHolder.Connection
                                || (held instanceof LockHolder.Claim claim
                                        && claim.session().equals(session)));
    }

    private void askOtherProcesses(Entry entry, Map<SessionId, Set<Gtrid>> asked) {
        if (entry.part().waits().isEmpty()) {
            return;
        }
        for (SessionId session : facts.sessionsOf(entry.gtrid())) {
            if (reported.of(entry.gtrid()).stream()
                    .noneMatch(other -> other.session().equals(session))) {
                ask(asked, session, entry.gtrid());
            }
        }
    }

    private static void ask(Map<SessionId, Set<Gtrid>> asked, SessionId session, Gtrid gtrid) {
        asked.computeIfAbsent(session, first -> new LinkedHashSet<>()).add(gtrid);
    }

    /** Returns whether the cycle was seen a second time. If it is new, its processes are asked to look again. */
    private boolean isConfirmed(Cycle cycle, Map<SessionId, Set<Gtrid>> asked, long nowMs) {
        Suspicion suspicion = suspicions.get(cycle.id());
        if (suspicion != null) {
            return cycle.entries().allMatch(entry -> entry.round() >= suspicion.round);
        }
        if (suspicions.size() < SUSPICIONS_MAX) {
            suspicions.put(cycle.id(), new Suspicion(++round, nowMs));
            cycle.entries().forEach(entry -> ask(asked, entry.session(), entry.gtrid()));
        }
        return false;
    }

    /**
     * Chooses the youngest transaction without a prepared branch. If all have one, it is the youngest whose waiting
     * process has not begun to prepare, and can still vote NO. Returns null if there is none: timeouts end that cycle.
     */
    private @Nullable Edge loserOf(Cycle cycle) {
        return cycle.edges().stream()
                .filter(edge -> !edge.waiter().part().ending())
                .max(Comparator.comparing(
                                (Edge edge) -> isUnprepared(edge.waiter().gtrid()))
                        .thenComparingLong(edge -> begunMs(edge.waiter().gtrid()))
                        .thenComparing(edge -> edge.waiter().gtrid()))
                .orElse(null);
    }

    private boolean isUnprepared(Gtrid gtrid) {
        return reported.of(gtrid).stream().noneMatch(entry -> entry.part().ending());
    }

    private long begunMs(Gtrid gtrid) {
        return reported.of(gtrid).stream()
                .mapToLong(entry -> entry.atMs() - entry.part().ageMs())
                .min()
                .orElseThrow();
    }

    private WaitNotice answerTo(List<Entry> entries) {
        return noticeOf(
                entries.stream()
                        .map(Entry::gtrid)
                        .filter(gtrid -> chosen.containsKey(gtrid)
                                || reported.of(gtrid).stream()
                                        .anyMatch(entry -> !entry.part().waits().isEmpty()))
                        .toList(),
                false);
    }

    private WaitNotice noticeOf(Collection<Gtrid> gtrids, boolean inCycle) {
        List<Victim> victims = new ArrayList<>();
        List<Gtrid> wanted = new ArrayList<>();
        for (Gtrid gtrid : gtrids) {
            Chosen one = chosen.get(gtrid);
            if (one == null) {
                wanted.add(gtrid);
            } else {
                victims.add(one.victim);
            }
        }
        return new WaitNotice(round, wanted, victims, inCycle);
    }

    /** Returns the transactions that wait in databases, once for each blocker. */
    public List<BlockedTransaction> blocked(long nowMs) {
        expire(nowMs);
        return reported.all()
                .flatMap(entry -> entry.part().waits().stream()
                        .flatMap(wait -> wait instanceof WaitReport.RowWait row
                                ? row.blockers().stream()
                                        .limit(BlockedTransaction.BLOCKERS_LISTED_MAX)
                                        .map(holder -> blocked(entry, row, holder, nowMs))
                                : Stream.empty()))
                .limit(BlockedTransaction.LISTED_MAX)
                .toList();
    }

    private BlockedTransaction blocked(Entry waiter, WaitReport.RowWait wait, LockHolder blocker, long nowMs) {
        LockHolder holder = reported.of(blocker).stream()
                .<LockHolder>map(entry -> new LockHolder.Transaction(entry.gtrid()))
                .findFirst()
                .orElse(blocker);
        return new BlockedTransaction(
                waiter.gtrid(),
                facts.nameOf(waiter.session()),
                wait.resource(),
                wait.waitedMs() + nowMs - waiter.atMs(),
                holder,
                holder instanceof LockHolder.Transaction known
                        ? facts.nameOf(known.gtrid().session())
                        : "");
    }
}
