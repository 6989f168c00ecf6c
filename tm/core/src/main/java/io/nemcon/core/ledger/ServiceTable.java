package io.nemcon.core.ledger;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegisteredInstance;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Services and their instances. An instance belongs to the session that registered it. Once that has ended, it belongs
 * to the next session that sends a command about it. The exceptions are {@link ForeignInstances}.
 *
 * <p>The group makes no health checks of its own: an application knows best how it is, and a check that flaps would end
 * sessions and locks too.
 */
final class ServiceTable {

    /** One instance. */
    static final class Member {

        /** Changed only by {@link #say}, which updates the hash too. */
        private Instance instance;

        private long instanceHash;

        /** The session that it belongs to, and the number of that session's newest command about it. */
        SessionId session;

        long number;

        final long registeredMs;
        long changedIndex;

        /** Beginning of its current ttl, if it has one. */
        long renewedMs;

        /** Since when it is suspect; 0 if it is not. */
        long suspectMs;

        /** See {@link Command.UpdateForeign#documents}; empty for all other instances. */
        final String document;

        private final long documentHash;

        Member(Instance instance, SessionId session, long number, long registeredMs, String document) {
            this.document = document;
            this.documentHash =
                    document.isEmpty() ? 0 : new StateHash().add(document).value();
            this.instance = instance;
            this.instanceHash = hashOf(instance);
            this.session = session;
            this.number = number;
            this.registeredMs = registeredMs;
        }

        Instance instance() {
            return instance;
        }

        private void say(Instance now) {
            instance = now;
            instanceHash = hashOf(now);
        }

        long bytes() {
            return Footprint.ofInstance(instance, document);
        }

        boolean isForeign() {
            return Source.of(session) != null;
        }

        RegisteredInstance info() {
            return new RegisteredInstance(instance, session, suspectMs != 0, registeredMs, changedIndex);
        }

        private static long hashOf(Instance instance) {
            StateHash hash = new StateHash().add(instance.address()).add(instance.weight());
            hash.add(instance.zone()).add(instance.tags().size());
            instance.tags().forEach(hash::add);
            hash.add(instance.metadata().size());
            instance.metadata().forEach((key, value) -> hash.add(key).add(value));
            return hash.add(instance.health())
                    .add(instance.life())
                    .add(instance.ttlMs())
                    .value();
        }

        private void hashInto(StateHash hash) {
            hash.add(instance.key().id()).add(instanceHash).add(session.index()).add(number);
            hash.add(registeredMs).add(changedIndex).add(renewedMs).add(suspectMs);
            if (!document.isEmpty()) {
                hash.add(documentHash);
            }
        }
    }

    /** One service. It exists as long as it has an instance. */
    static final class Service {

        /** Instances that may expire in one window, however few there are. */
        static final int EXPIRED_LEAST = 3;

        /** Share of the instances at the beginning of a window that may expire in it. */
        static final int EXPIRED_PERCENT = 30;

        static final long WINDOW_MS = 60_000;

        final ServiceName name;
        final TreeMap<String, Member> members = new TreeMap<>();

        /**
         * Beginning of the newest window in which instances expired, their number at that time, and how many have
         * expired in it.
         */
        long windowMs;

        int windowSize;
        int expired;

        int suspects;
        private int foreign;

        /**
         * The newest entry that changed the service, or the snapshot that it was read from. It differs between nodes
         * and is not part of the state: it only says since when nothing has changed.
         */
        long changedIndex;

        Service(ServiceName name) {
            this.name = name;
        }

        /** Returns the number of its instances that are not foreign. */
        int sizeOfSessions() {
            return members.size() - foreign;
        }

        /** Counts one more instance that expires; returns false if too many did in this window. */
        boolean mayExpire(long nowMs) {
            if (windowSize == 0 || nowMs - windowMs >= WINDOW_MS) {
                windowMs = nowMs;
                windowSize = sizeOfSessions();
                expired = 0;
            }
            if (expired >= Math.max(EXPIRED_LEAST, windowSize * (long) EXPIRED_PERCENT / 100)) {
                return false;
            }
            expired++;
            return true;
        }

        /** Returns the time from which some suspects may expire. */
        long suspectsDueMs() {
            return windowMs + WINDOW_MS;
        }

        /** Returns the suspects, the longest suspected first. */
        List<Member> suspects() {
            return members.values().stream()
                    .filter(member -> member.suspectMs != 0)
                    .sorted(Comparator.comparingLong(member -> member.suspectMs))
                    .toList();
        }

        private void hashInto(StateHash hash) {
            hash.add(name.value()).add(windowMs).add(windowSize).add(expired).add(members.size());
            members.values().forEach(member -> member.hashInto(hash));
        }
    }

    /** End of an instance's ttl. */
    private record Deadline(long atMs, Member member) implements Comparable<Deadline> {

        private static final Comparator<Deadline> ORDER =
                Comparator.comparingLong(Deadline::atMs).thenComparing(deadline -> deadline.member.instance.key());

        @Override
        public int compareTo(Deadline other) {
            return ORDER.compare(this, other);
        }
    }

    private final TreeMap<String, Service> services = new TreeMap<>();

    /** Instances of each living session. */
    private final TreeMap<Long, TreeSet<InstanceKey>> bySession = new TreeMap<>();

    /**
     * For each living session, the highest number of a command about an instance that is gone, or is another session's
     * now. No command with a lower number brings an instance back: it may be a late copy.
     */
    private final TreeMap<Long, Long> floors = new TreeMap<>();

    private final TreeSet<Deadline> deadlines = new TreeSet<>();

    /** Services with suspects. */
    private final TreeMap<String, Service> suspected = new TreeMap<>();

    private final Map<Source, Map<InstanceKey, Member>> foreign = new EnumMap<>(Source.class);
    private long mirroredBytes;
    private int size;

    /** The {@link Footprint} of all instances, and of those of each session, also if it has ended. */
    private long bytes;

    private final Map<Long, Long> bytesBySession = new TreeMap<>();

    boolean isEmpty() {
        return size == 0 && floors.isEmpty();
    }

    /** Returns the number of instances of all services. */
    int size() {
        return size;
    }

    /** Returns the number of instances that are not foreign. */
    int sizeOfSessions() {
        return size - foreign.values().stream().mapToInt(Map::size).sum();
    }

    /** Returns the foreign instances of a source, in the order of their keys. */
    Collection<Member> foreign(Source source) {
        return foreignOf(source).values();
    }

    private Map<InstanceKey, Member> foreignOf(Source source) {
        return foreign.computeIfAbsent(source, first -> new TreeMap<>());
    }

    long bytes() {
        return bytes;
    }

    long bytesOf(SessionId session) {
        return bytesBySession.getOrDefault(session.index(), 0L);
    }

    private void count(SessionId session, long change) {
        bytes += change;
        if (bytesBySession.merge(session.index(), change, Long::sum) == 0) {
            bytesBySession.remove(session.index());
        }
    }

    /** Returns what counts towards {@link Limits#FOREIGN_BYTES_MAX}. */
    long mirroredBytes() {
        return mirroredBytes;
    }

    @Nullable
    Service service(ServiceName name) {
        return services.get(name.value());
    }

    Collection<Service> services() {
        return services.values();
    }

    /** Returns the services whose names have this prefix and come after this name, in order. */
    Stream<Service> services(String prefix, String after) {
        return services.tailMap(prefix.compareTo(after) > 0 ? prefix : after).values().stream()
                .dropWhile(service -> service.name.value().equals(after))
                .takeWhile(service -> service.name.value().startsWith(prefix));
    }

    @Nullable
    Member find(InstanceKey key) {
        Service service = service(key.service());
        return service == null ? null : service.members.get(key.id());
    }

    /** Like {@link #find}, but returns null for a foreign instance. */
    @Nullable
    Member findOfSession(InstanceKey key) {
        Member member = find(key);
        return member == null || member.isForeign() ? null : member;
    }

    int countOf(SessionId session) {
        TreeSet<InstanceKey> own = bySession.get(session.index());
        return own == null ? 0 : own.size();
    }

    /** Adds an instance. */
    void add(Member member, boolean sessionAlive) {
        InstanceKey key = member.instance.key();
        Service service = services.computeIfAbsent(key.service().value(), name -> new Service(key.service()));
        service.members.put(key.id(), member);
        size++;
        count(member.session, member.bytes());
        Source source = Source.of(member.session);
        if (source != null) {
            foreignOf(source).put(key, member);
            mirroredBytes += source.hasDocuments() ? 0 : ForeignInstances.bytesOf(member.instance);
            service.foreign++;
        }
        if (sessionAlive) {
            own(member);
        }
        if (member.suspectMs != 0) {
            service.suspects++;
            suspected.put(service.name.value(), service);
        } else {
            addDeadline(member);
        }
    }

    void remove(Member member) {
        clearSuspicion(member);
        removeDeadline(member);
        disown(member);
        InstanceKey key = member.instance.key();
        Service service = serviceOf(member);
        service.members.remove(key.id());
        size--;
        count(member.session, -member.bytes());
        Source source = Source.of(member.session);
        if (source != null) {
            foreignOf(source).remove(key);
            mirroredBytes -= source.hasDocuments() ? 0 : ForeignInstances.bytesOf(member.instance);
            service.foreign--;
        }
        if (service.members.isEmpty()) {
            services.remove(key.service().value());
        } else if (service.sizeOfSessions() == 0) {
            service.windowSize = 0; // without its foreign instances, the service would have ended with its window
        }
    }

    /** Replaces an instance's description; its ttl begins anew. */
    void change(Member member, Instance now, long nowMs) {
        removeDeadline(member);
        count(member.session, -member.bytes());
        member.say(now);
        count(member.session, member.bytes());
        renew(member, nowMs);
    }

    /** Begins the ttl of an instance anew, if it has one; it is not suspect any more. */
    void renew(Member member, long nowMs) {
        clearSuspicion(member);
        removeDeadline(member);
        member.renewedMs = member.instance.life() == Life.TTL ? nowMs : 0;
        addDeadline(member);
    }

    /** Gives an instance to another living session. */
    void handOver(Member member, SessionId session) {
        disown(member);
        count(member.session, -member.bytes());
        member.session = session;
        count(session, member.bytes());
        own(member);
    }

    /** Marks an instance as suspect: its time is over, and it is kept. */
    void suspect(Member member, long nowMs) {
        removeDeadline(member);
        member.suspectMs = nowMs;
        Service service = serviceOf(member);
        service.suspects++;
        suspected.put(service.name.value(), service);
    }

    private void clearSuspicion(Member member) {
        if (member.suspectMs != 0) {
            member.suspectMs = 0;
            Service service = serviceOf(member);
            service.suspects--;
            if (service.suspects == 0) {
                suspected.remove(service.name.value());
            }
        }
    }

    /** Takes all instances from an ended session, and returns them in order. */
    List<Member> endSession(SessionId session) {
        floors.remove(session.index());
        TreeSet<InstanceKey> own = bySession.remove(session.index());
        return own == null
                ? List.of()
                : own.stream().map(key -> Objects.requireNonNull(find(key))).toList();
    }

    /** Whether a command about an unknown instance is older than the newest one: see the floors. */
    boolean isBelowFloor(SessionId session, long number) {
        return number <= floors.getOrDefault(session.index(), 0L);
    }

    void raiseFloor(SessionId session, long number) {
        floors.merge(session.index(), number, Math::max);
    }

    SortedMap<Long, Long> floors() {
        return floors;
    }

    /** Begins every ttl anew. */
    void renewAll(long nowMs) {
        for (Deadline deadline : List.copyOf(deadlines)) {
            renew(deadline.member, nowMs);
        }
    }

    /** Returns the next instance whose ttl is over by then; null if there is none. */
    @Nullable
    Member firstDue(long nowMs) {
        return deadlines.isEmpty() || deadlines.first().atMs > nowMs ? null : deadlines.first().member;
    }

    /** Returns the services of which some suspects may expire by then. */
    List<Service> suspectsDue(long nowMs) {
        return suspected.values().stream()
                .filter(service -> service.suspectsDueMs() <= nowMs)
                .toList();
    }

    /** Returns the time at which the next instance may expire; {@link Long#MAX_VALUE} if none may. */
    long dueMs() {
        long due = deadlines.isEmpty() ? Long.MAX_VALUE : deadlines.first().atMs;
        for (Service service : suspected.values()) {
            due = Math.min(due, service.suspectsDueMs());
        }
        return due;
    }

    private Service serviceOf(Member member) {
        return Objects.requireNonNull(service(member.instance.key().service()));
    }

    private void own(Member member) {
        bySession
                .computeIfAbsent(member.session.index(), session -> new TreeSet<>())
                .add(member.instance.key());
    }

    private void disown(Member member) {
        TreeSet<InstanceKey> own = bySession.get(member.session.index());
        if (own != null) {
            own.remove(member.instance.key());
            if (own.isEmpty()) {
                bySession.remove(member.session.index());
            }
        }
    }

    private void addDeadline(Member member) {
        if (member.instance.life() == Life.TTL) {
            deadlines.add(deadline(member));
        }
    }

    private void removeDeadline(Member member) {
        if (member.instance.life() == Life.TTL) {
            deadlines.remove(deadline(member));
        }
    }

    private static Deadline deadline(Member member) {
        return new Deadline(member.renewedMs + member.instance.ttlMs(), member);
    }

    /** Called only if there is anything: without services the state has the same hash as before they existed. */
    void hashInto(StateHash hash) {
        hash.add(services.size());
        services.values().forEach(service -> service.hashInto(hash));
        hash.add(floors.size());
        floors.forEach((session, number) -> hash.add(session).add(number));
    }
}
