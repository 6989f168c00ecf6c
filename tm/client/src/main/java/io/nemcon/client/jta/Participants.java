package io.nemcon.client.jta;

import io.nemcon.client.context.Participant;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** What this process knows of the processes in one transaction, from calls and their receipts. Thread-safe. */
final class Participants {

    /** The instances of a service have the same resources, so any one of these hashes identifies them. */
    private static final int HASHES_MAX = 8;

    private final SessionId self;
    private final String name;
    private final BranchList branches;

    /** Guarded by this. */
    private final Map<SessionId, Set<Integer>> others = new LinkedHashMap<>();

    /** @param self the session under which this process takes part */
    Participants(SessionId self, String name, BranchList branches) {
        this.self = self;
        this.name = name;
        this.branches = branches;
    }

    /** Returns the hash by which the instances of a service recognize each other's work in a resource. */
    static int hashOf(String service, ResourceName resource) {
        CRC32 hash = new CRC32();
        hash.update((service + "\n" + resource.value()).getBytes(StandardCharsets.UTF_8));
        return (int) hash.getValue();
    }

    /** Returns a participant with this name that has written in one of these resources, if there is one. */
    static Optional<Participant> writerAmong(
            List<Participant> participants, String service, Set<ResourceName> resources) {
        Set<Integer> hashes =
                resources.stream().map(resource -> hashOf(service, resource)).collect(Collectors.toSet());
        return participants.stream()
                .filter(other -> !Collections.disjoint(other.written(), hashes))
                .findFirst();
    }

    SessionId self() {
        return self;
    }

    synchronized void add(List<Participant> participants) {
        for (Participant participant : participants) {
            SessionId session = participant.session();
            if (!session.equals(self) && (others.containsKey(session) || others.size() < CommandCodec.JOINS_MAX)) {
                others.computeIfAbsent(session, first -> new HashSet<>()).addAll(participant.written());
            }
        }
    }

    synchronized List<SessionId> others() {
        return List.copyOf(others.keySet());
    }

    /**
     * Returns this process, and then the others.
     *
     * @param goesOnWith resources that count as written, because this process may use them when a call has returned
     */
    List<Participant> all(Set<ResourceName> goesOnWith) {
        Stream<ResourceName> written = branches.all().stream()
                .filter(branch -> !branch.branch().looksReadOnly())
                .map(Enlistment::resource);
        List<Participant> all = new ArrayList<>();
        all.add(new Participant(
                self,
                Stream.concat(written, goesOnWith.stream())
                        .map(resource -> hashOf(name, resource))
                        .distinct()
                        .limit(HASHES_MAX)
                        .collect(Collectors.toSet())));
        synchronized (this) {
            others.forEach((session, hashes) -> all.add(new Participant(session, hashes)));
        }
        return all;
    }
}
