package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Open incidents, and the newest closed ones, by their ids. */
final class Incidents {

    /** Subject of an incident: there is one open incident for each. */
    private record Subject(IncidentKind kind, ResourceName resource, String branch) {

        static Subject of(IncidentInfo incident) {
            return new Subject(incident.kind(), incident.resource(), incident.branch());
        }
    }

    private final TreeMap<Long, IncidentInfo> open = new TreeMap<>();

    /** Ids of open incidents. Never iterated. Makes repeated reports cheap. */
    private final Map<Subject, Long> bySubject = new HashMap<>();

    /** Ids of the open incidents about branches that could not be undone, by branch. */
    private final Map<String, Long> notUndone = new HashMap<>();

    /** Ids of the open incidents about branches that are held after a restore, by branch. */
    private final Map<String, Long> held = new HashMap<>();

    private final TreeMap<Long, IncidentInfo> closed = new TreeMap<>();

    /** Closed ones in the order of their closing: the first makes room. */
    private final Deque<Long> closedInOrder = new ArrayDeque<>();

    /** The databases of the incidents' transactions, where they are known. */
    private final TreeMap<Long, List<ResourceName>> databases = new TreeMap<>();

    /** The {@link Footprint} of the open incidents, and of the closed ones. */
    private long openBytes;

    private long closedBytes;

    long openBytes() {
        return openBytes;
    }

    long closedBytes() {
        return closedBytes;
    }

    /** Whether an incident with the command's subject is open. */
    boolean isOpen(SessionCommand.OpenIncident command) {
        return bySubject.containsKey(new Subject(command.kind(), command.resource(), command.branch()));
    }

    /** Counts one more report of an open incident, and returns it; null if there is none for that subject. */
    @Nullable
    IncidentInfo seenAgain(SessionCommand.OpenIncident command, long nowMs) {
        Long id = bySubject.get(new Subject(command.kind(), command.resource(), command.branch()));
        return id == null ? null : seenAgain(id, nowMs);
    }

    @Nullable
    IncidentInfo seenAgain(long id, long nowMs) {
        IncidentInfo before = open.get(id);
        if (before == null) {
            return null;
        }
        IncidentInfo now = new IncidentInfo(
                before.incident(),
                before.kind(),
                before.resource(),
                before.branch(),
                before.evidence(),
                before.openedMs(),
                nowMs,
                before.reports() == Integer.MAX_VALUE ? Integer.MAX_VALUE : before.reports() + 1,
                null);
        open.put(now.incident(), now);
        return now;
    }

    void add(IncidentInfo incident) {
        if (incident.closing() != null) {
            keep(incident);
            return;
        }
        open.put(incident.incident(), incident);
        openBytes += Footprint.ofIncident(incident);
        if (incident.kind() != IncidentKind.RESOURCE_SET_BACK || incident.suspends()) { // See Losses for the others.
            bySubject.put(Subject.of(incident), incident.incident());
        }
        if (incident.isNotUndone()) {
            notUndone.put(incident.branch(), incident.incident());
        }
        if (incident.isHeld()) {
            held.put(incident.branch(), incident.incident());
        }
    }

    /** Returns the open incident about this branch being held after a restore; 0 if there is none. */
    long held(BranchId branch) {
        return held.isEmpty() ? 0 : held.getOrDefault(branch.toString(), 0L);
    }

    /** Replaces the evidence of an incident, if it is open. */
    void replaceEvidence(long id, String evidence) {
        IncidentInfo before = open.get(id);
        if (before != null) {
            openBytes -= Footprint.ofIncident(before);
            add(new IncidentInfo(
                    id,
                    before.kind(),
                    before.resource(),
                    before.branch(),
                    evidence,
                    before.openedMs(),
                    before.lastSeenMs(),
                    before.reports(),
                    null));
        }
    }

    /** Returns the open incident about this branch not being undone; 0 if there is none. */
    long notUndone(BranchId branch) {
        return notUndone.isEmpty() ? 0 : notUndone.getOrDefault(branch.toString(), 0L);
    }

    /** Closes an incident and returns it as it is kept; null if it is not open. */
    @Nullable
    IncidentInfo close(long id, Closing closing) {
        IncidentInfo incident = open.remove(id);
        if (incident == null) {
            return null;
        }
        openBytes -= Footprint.ofIncident(incident);
        bySubject.remove(Subject.of(incident), id);
        notUndone.remove(incident.branch(), id);
        held.remove(incident.branch(), id);
        IncidentInfo settled = new IncidentInfo(
                id,
                incident.kind(),
                incident.resource(),
                incident.branch(),
                incident.evidence(),
                incident.openedMs(),
                incident.lastSeenMs(),
                incident.reports(),
                closing);
        keep(settled);
        return settled;
    }

    private void keep(IncidentInfo settled) {
        closedBytes += Footprint.ofIncident(settled) - bytesOf(closed.put(settled.incident(), settled));
        closedInOrder.add(settled.incident());
        if (closedInOrder.size() > Limits.INCIDENTS_CLOSED_MAX) {
            Long oldest = closedInOrder.remove();
            closedBytes -= bytesOf(closed.remove(oldest));
            databases.remove(oldest);
        }
    }

    private static long bytesOf(@Nullable IncidentInfo incident) {
        return incident == null ? 0 : Footprint.ofIncident(incident);
    }

    void addDatabases(long incident, List<ResourceName> names) {
        names.forEach(name -> UsedDatabases.add(databases.computeIfAbsent(incident, first -> new ArrayList<>()), name));
    }

    List<ResourceName> databasesOf(long incident) {
        return databases.getOrDefault(incident, List.of());
    }

    Map<Long, List<ResourceName>> databases() {
        return databases;
    }

    /** Returns an open or closed incident; null if there is none, or it is no longer kept. */
    @Nullable
    IncidentInfo find(long id) {
        IncidentInfo incident = open.get(id);
        return incident == null ? closed.get(id) : incident;
    }

    /** Returns the open incidents about this transaction's branches. */
    List<IncidentInfo> openAbout(Gtrid gtrid) {
        return about(gtrid, open.values()).toList();
    }

    /** Returns the open incidents about this transaction's branches, then the closed ones. */
    Stream<IncidentInfo> about(Gtrid gtrid) {
        return Stream.concat(about(gtrid, open.values()), about(gtrid, closed.values()));
    }

    private static Stream<IncidentInfo> about(Gtrid gtrid, Collection<IncidentInfo> all) {
        String prefix = gtrid.toString(); // of its branches, and of incidents about the whole transaction
        return all.stream().filter(incident -> incident.branch().startsWith(prefix));
    }

    /** Returns the open incident about this resource not being scanned; null if there is none. */
    @Nullable
    IncidentInfo notScanned(ResourceName resource) {
        Long id = bySubject.get(new Subject(IncidentKind.RESOURCE_NOT_SCANNED, resource, ""));
        return id == null ? null : open.get(id);
    }

    /** Returns the open incident that suspends this resource because it was set back; null if there is none. */
    @Nullable
    IncidentInfo setBack(ResourceName resource) {
        Long id = bySubject.get(new Subject(IncidentKind.RESOURCE_SET_BACK, resource, ""));
        return id == null ? null : open.get(id);
    }

    Collection<IncidentInfo> all() {
        return open.values();
    }

    Collection<IncidentInfo> after(long id, boolean closedOnes) {
        return (closedOnes ? closed : open).tailMap(id, false).values();
    }

    /** Returns the closed ones in the order of their closing. */
    Stream<IncidentInfo> closed() {
        return closedInOrder.stream().map(closed::get);
    }

    int size() {
        return open.size();
    }

    int closedCount() {
        return closed.size();
    }

    void hashInto(StateHash hash) {
        hash.add(open.size());
        open.values().forEach(incident -> hashInto(hash, incident));
        hash.add(closed.size());
        closed().forEach(incident -> hashInto(hash, incident));
        databases.forEach(
                (incident, names) -> names.forEach(name -> hash.add(incident).add(name.value())));
    }

    private static void hashInto(StateHash hash, IncidentInfo incident) {
        hash.add(incident.incident()).add(incident.kind()).add(incident.openedMs());
        hash.add(incident.resource().value()).add(incident.branch()).add(incident.evidence());
        hash.add(incident.lastSeenMs()).add(incident.reports());
        Closing closing = incident.closing();
        if (closing != null) {
            hash.add(closing.who()).add(closing.why()).add(closing.closedMs());
        }
    }
}
