package io.nemcon.core.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The resources that agents have registered, with their agents and the progress of their scans. The first agent in the
 * list is the active one. Standalone agents come before those inside applications, because they are there for nothing
 * else, and agents of the first release last, because they leave some branches alone; otherwise the order is that of
 * registration.
 */
final class Resources {

    static final Answer.LogPosition NOWHERE = new Answer.LogPosition(0, 0);

    /** One resource. */
    static final class Resource {
        final ResourceName name;
        final List<SessionId> agents = new AgentList();

        /** The ledger version by whose ranks the agents are known to be sorted; else 0. Not part of the state. */
        int sortedInVersion;

        /**
         * For each living session, the number of its newest command about being an agent here. Kept for those that
         * withdrew, too, because an older command may still come.
         */
        final TreeMap<Long, Long> words = new TreeMap<>();

        long scannedThrough;

        /** Time at which its last full scan was reported; 0 if none was. */
        long scannedMs;

        /**
         * The highest transaction number that was witness of a branch decided COMMIT: the database has reached it, and
         * never goes back.
         */
        long mark;

        /** Where its write-ahead log stood at the newest commit that was reported. */
        Answer.LogPosition reached = NOWHERE;

        /** Sessions whose commits in this database its agent has to report: see {@link ServerRestarts}. */
        final TreeSet<Long> reportsOwed = new TreeSet<>();

        /** Identity of its database; empty if it is not known. */
        String database = "";

        /** Name of the session that made the database known. */
        String databaseBy = "";

        RestoreReview review = RestoreReview.NONE;

        /** See {@link Losses}. */
        boolean workGoesOnAfterLoss;

        final PrimaryBinding binding = new PrimaryBinding();

        final CommitCounters counters = new CommitCounters();

        Resource(ResourceName name) {
            this.name = name;
        }

        /** Whether an operator has released its held branches, and no agent has reported a full scan since. */
        boolean isReleaseUnderWay() {
            return review.releasedIndex() > scannedThrough;
        }

        /** Whether the session has sent a newer command. */
        boolean isOutdated(SessionId session, long number) {
            return number < words.getOrDefault(session.index(), 0L);
        }

        @Nullable
        SessionId active() {
            return agents.isEmpty() ? null : agents.get(0);
        }

        /** Whether any agent finishes branches that another database may have decided. */
        boolean hasAgentThatKnowsDeciders() {
            return agents.stream().anyMatch(this::knowsDeciders);
        }

        /** Whether this agent finishes branches that another database may have decided. */
        boolean knowsDeciders(SessionId agent) {
            return words.getOrDefault(agent.index(), 0L) >= SessionCommand.RegisterAgent.KNOWS_DECIDERS;
        }

        /** Whether this agent leaves the committed branches of a restored database to an operator. */
        boolean holdsBranches(SessionId agent) {
            return words.getOrDefault(agent.index(), 0L) >= SessionCommand.RegisterAgent.HOLDS_BRANCHES;
        }
    }

    private final TreeMap<ResourceName, Resource> byName = new TreeMap<>();

    @Nullable
    Resource find(ResourceName name) {
        return byName.get(name);
    }

    Collection<Resource> all() {
        return byName.values();
    }

    /** Returns the resources after this name, in order; all of them for null. */
    Collection<Resource> after(@Nullable ResourceName name) {
        return name == null ? byName.values() : byName.tailMap(name, false).values();
    }

    /** Returns those of these names that are known. */
    List<Resource> named(Collection<ResourceName> names) {
        List<Resource> found = new ArrayList<>();
        for (ResourceName name : names) {
            Resource resource = byName.get(name);
            if (resource != null && !found.contains(resource)) {
                found.add(resource);
            }
        }
        return found;
    }

    int size() {
        return byName.size();
    }

    Resource add(ResourceName name) {
        return byName.computeIfAbsent(name, Resource::new);
    }

    void remove(ResourceName name) {
        byName.remove(name);
    }

    /** Removes the session from every resource. */
    void removeAgent(SessionId session) {
        for (Resource resource : byName.values()) {
            resource.agents.remove(session);
            resource.words.remove(session.index());
            resource.binding.agents.remove(session.index());
        }
    }

    /** Removes the session from the resource; returns whether another one is the active agent now. */
    static boolean removeAgent(Resource resource, SessionId session) {
        boolean wasActive = session.equals(resource.active());
        resource.agents.remove(session);
        resource.binding.agents.remove(session.index());
        return wasActive && resource.active() != null;
    }

    /**
     * Returns the index up to which every resource was scanned; -1 if there is no resource, because then nothing was.
     */
    long allScannedThrough() {
        long lowest = Long.MAX_VALUE;
        for (Resource resource : byName.values()) {
            lowest = Math.min(lowest, resource.scannedThrough);
        }
        return byName.isEmpty() ? -1 : lowest;
    }

    boolean anyMark() {
        return byName.values().stream().anyMatch(resource -> resource.mark > 0);
    }

    boolean anyDatabase() {
        return byName.values().stream().anyMatch(resource -> !resource.database.isEmpty());
    }

    void hashInto(StateHash hash) {
        hash.add(byName.size());
        for (Resource resource : byName.values()) {
            hash.add(resource.name.value()).add(resource.scannedThrough).add(resource.scannedMs);
            hash.add(resource.agents.size());
            for (SessionId agent : resource.agents) {
                hash.add(agent.index());
            }
            hash.add(resource.words.size());
            resource.words.forEach((session, number) -> hash.add(session).add(number));
            if (resource.mark > 0) {
                hash.add(resource.mark);
            }
            if (!resource.database.isEmpty()) {
                hash.add(resource.database).add(resource.databaseBy);
            }
            resource.reportsOwed.forEach(hash::add);
            resource.review.hashInto(hash);
            if (resource.workGoesOnAfterLoss) {
                hash.add(1);
            }
            resource.binding.hashInto(hash);
            resource.counters.hashInto(hash);
            if (!resource.reached.equals(NOWHERE)) {
                hash.add(resource.reached.timeline()).add(resource.reached.position());
            }
        }
    }
}
