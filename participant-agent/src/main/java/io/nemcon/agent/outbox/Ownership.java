package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessages.Backlog;
import io.nemcon.client.lock.Locks;
import io.nemcon.client.outbox.internal.OwnerTag;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.host.Host;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which rows of a shared outbox table one delivery takes, and notices rows that nobody takes. Delivery thread
 * only.
 *
 * <p>It takes the rows of its own owners, and never those that are exclusive to another one. Unless adoption is switched
 * off, it also takes rows without an owner, and those of a sender for which the group has elected no delivery. Such a
 * sender is in one of these states:
 *
 * <pre>
 * UNKNOWN -> ADOPTED   the group has named no delivery for it during the grace period
 * UNKNOWN -> CLAIMED   the group has named one
 * ADOPTED -> CLAIMED   the same. It is final, so that the messages wait for their own delivery while that is down
 * </pre>
 */
final class Ownership {

    private static final Logger LOG = LoggerFactory.getLogger(Ownership.class);

    /** The maximum number of other owners that are tracked. Further ones are not adopted. */
    static final int TRACKED_OWNERS_MAX = 1_000;

    /** The time that a sender's own delivery has to be elected, in case both start together. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long LOOKUP_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time without an attempt after which the messages of an owner without a delivery are reported. */
    private static final long STRANDED_AFTER_MS = 60_000;

    private enum State {
        UNKNOWN,
        ADOPTED,
        CLAIMED
    }

    /** What the group has said about the delivery of another owner. */
    private static final class Other {

        private final long firstSeenNanos;
        private State state = State.UNKNOWN;
        private @Nullable CompletableFuture<Boolean> lookup;
        private long lookupStartNanos;

        /** The latest answer; null before the first one. */
        private @Nullable Boolean hasDelivery;

        Other(long nowNanos) {
            firstSeenNanos = nowNanos;
        }
    }

    private final Host host;
    private final Locks locks;
    private final String resource;
    private final String owner;
    private final Set<String> owners;
    private final boolean adopts;
    private final Map<String, Other> others = new HashMap<>();

    Ownership(Host host, Locks locks, String resource, OutboxSettings settings) {
        this.host = host;
        this.locks = locks;
        this.resource = resource;
        this.owner = settings.ownerOr(resource);
        Set<String> all = new HashSet<>(settings.otherOwnerNames());
        all.add(owner);
        this.owners = Set.copyOf(all);
        this.adopts = settings.adopts();
    }

    /** Returns the name of an election. With the default owner it is the one in which earlier releases stand. */
    static String election(String resource, String owner) {
        return "outbox/" + resource + (owner.equals(resource) ? "" : "/" + owner);
    }

    /** Returns the rows to read. They include those that may yet be adopted, so that nothing overtakes them. */
    OwnedRows rows() {
        return new OwnedRows(
                owners,
                adopts,
                others.entrySet().stream()
                        .filter(other -> other.getValue().state == State.CLAIMED)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns whether one of the {@link #rows} may be delivered now. Never blocks. */
    boolean mayDeliver(OwnerTag tag) {
        if (tag.name().isEmpty() || owners.contains(tag.name())) {
            return true;
        }
        Other sender = refreshed(tag.name());
        if (sender == null) {
            return false;
        }
        if (sender.state == State.UNKNOWN && isPastGraceWithoutDelivery(sender)) {
            sender.state = State.ADOPTED;
            LOG.warn(
                    "outbox {} also delivers the messages of {}, which has no delivery of its own: add that name to the"
                            + " outbox's other owners if this is intended, or else set adopt to false",
                    resource,
                    tag.name());
        }
        return sender.state == State.ADOPTED;
    }

    /** Asks whether an adopted sender has got a delivery of its own, also while it sends nothing. Never blocks. */
    void refreshAdopted() {
        others.forEach((name, other) -> {
            if (other.state == State.ADOPTED) {
                refreshed(name);
            }
        });
    }

    private static boolean isPastGraceWithoutDelivery(Other sender) {
        return sender.lookup == null
                && Boolean.FALSE.equals(sender.hasDelivery)
                && sender.lookupStartNanos - sender.firstSeenNanos >= GRACE_NANOS;
    }

    /** Takes the group's answer if it has arrived, or else asks again when that is due. Returns null at the limit. */
    private @Nullable Other refreshed(String name) {
        long nowNanos = host.nanoTime();
        Other other = others.get(name);
        if (other == null) {
            if (others.size() >= TRACKED_OWNERS_MAX) {
                return null;
            }
            other = new Other(nowNanos);
            others.put(name, other);
            lookUp(name, other, nowNanos);
        } else if (other.lookup == null && nowNanos - other.lookupStartNanos >= LOOKUP_INTERVAL_NANOS) {
            lookUp(name, other, nowNanos);
        }
        CompletableFuture<Boolean> lookup = other.lookup;
        if (lookup != null && lookup.isDone()) {
            other.lookup = null;
            other.hasDelivery = lookup.isCompletedExceptionally() ? null : lookup.join();
            if (Boolean.TRUE.equals(other.hasDelivery)) {
                other.state = State.CLAIMED;
            }
        }
        return other;
    }

    private void lookUp(String name, Other other, long nowNanos) {
        other.lookupStartNanos = nowNanos;
        other.lookup =
                hasLeader(election(name, name)).thenCombine(hasLeader(election(resource, name)), Boolean::logicalOr);
    }

    private CompletableFuture<Boolean> hasLeader(String election) {
        return locks.election(election).leader().thenApply(leader -> leader != null);
    }

    /**
     * Describes messages that nobody delivers, and the remedy; empty if there are none.
     *
     * @param backlogs the messages that this delivery does not read
     */
    String describeFault(List<Backlog> backlogs, long nowMs) {
        for (Backlog backlog : backlogs) {
            String name = backlog.owner().name();
            if (nowMs - Math.max(backlog.oldestWrittenAtMs(), backlog.latestRetryAtMs()) > STRANDED_AFTER_MS
                    && !mayHaveDelivery(name)) {
                return Plurals.count(backlog.waiting(), "message")
                        + (name.isEmpty() ? " without an owner" : " of the owner " + name) + " waited for up to "
                        + Durations.rounded(nowMs - backlog.oldestWrittenAtMs())
                        + ", and no delivery is known for that owner: start one, or run nemcon outbox move "
                        + (name.isEmpty() ? "--unowned" : "--from " + name)
                        + " --to OWNER, with the owner whose target is meant to get them";
            }
        }
        return others.size() < TRACKED_OWNERS_MAX
                ? ""
                : "the table has messages of " + TRACKED_OWNERS_MAX + " other owners (TRACKED_OWNERS_MAX), and further"
                        + " ones are not adopted: give each of them a delivery, and restart this process";
    }

    private boolean mayHaveDelivery(String name) {
        Other other = name.isEmpty() ? null : refreshed(name);
        if (other == null) {
            return false;
        }
        return other.hasDelivery == null ? host.nanoTime() - other.firstSeenNanos < GRACE_NANOS : other.hasDelivery;
    }
}
