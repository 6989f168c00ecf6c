package io.nemcon.agent.outbox;

import io.nemcon.agent.outbox.WaitingMessages.Backlog;
import io.nemcon.client.lock.Election.Leader;
import io.nemcon.client.lock.Locks;
import io.nemcon.client.outbox.internal.OwnerTag;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.host.Host;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the group which other deliveries it has elected for one delivery's table. Delivery thread only. */
final class OtherDeliveries {

    private static final Logger LOG = LoggerFactory.getLogger(OtherDeliveries.class);

    /** A delivery goes on while the group is unreachable, so it waits only briefly for an answer. */
    private static final long LOOKUP_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long LOOKUP_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The time without an attempt after which the messages of an owner without a delivery are reported. */
    private static final long STRANDED_AFTER_MS = 60_000;

    private final Host host;
    private final Locks locks;
    private final String resource;
    private final String owner;

    private long nextLookupNanos;
    private boolean earlierReleaseDelivers;

    OtherDeliveries(Host host, Locks locks, String resource, String owner) {
        this.host = host;
        this.locks = locks;
        this.resource = resource;
        this.owner = owner;
        this.nextLookupNanos = host.nanoTime();
    }

    /** Returns the name of an election. A candidate gives its owner as its address, which earlier releases do not. */
    static String election(String resource, String owner) {
        return "outbox/" + resource + (owner.equals(resource) ? "" : "/" + owner);
    }

    /**
     * Returns whether an earlier release delivers the messages of all applications that use this resource name. Delivering
     * beside it would send many of them twice.
     */
    boolean doesEarlierReleaseDeliver() throws InterruptedException {
        String shared = OwnerTag.withoutApplication(owner);
        long nowNanos = host.nanoTime();
        if (shared.equals(owner) || (!earlierReleaseDelivers && nowNanos - nextLookupNanos < 0)) {
            return false;
        }
        nextLookupNanos = nowNanos + LOOKUP_INTERVAL_NANOS;
        try {
            Leader leader = leaderOf(election(resource, shared));
            boolean delivers = leader != null && leader.address().isEmpty();
            if (leader != null && delivers && !earlierReleaseDelivers) {
                LOG.warn(
                        "outbox {}: the messages of {} are delivered by {} until that is upgraded, because its release"
                                + " does not tell applications apart",
                        resource,
                        owner,
                        leader.process());
            }
            earlierReleaseDelivers = delivers;
        } catch (ExecutionException | TimeoutException unanswered) {
            LOG.debug("outbox {}: the group did not say who else delivers", resource, unanswered);
        }
        return earlierReleaseDelivers;
    }

    /**
     * Describes messages that nobody delivers, and the remedy; empty if there are none.
     *
     * @param backlogs the messages that this delivery does not take
     */
    String describeStranded(List<Backlog> backlogs, long nowMs) throws InterruptedException {
        try {
            for (Backlog backlog : backlogs) {
                if (nowMs - Math.max(backlog.oldestWrittenAtMs(), backlog.latestRetryAtMs()) > STRANDED_AFTER_MS
                        && !hasDelivery(backlog.owner())) {
                    return describe(backlog, nowMs);
                }
            }
        } catch (ExecutionException | TimeoutException unanswered) {
            LOG.debug("outbox {}: the group did not say who else delivers", resource, unanswered);
        }
        return "";
    }

    private static String describe(Backlog backlog, long nowMs) {
        String name = backlog.owner().name();
        return Plurals.count(backlog.waiting(), "message")
                + (name.isEmpty() ? " without an owner" : " of the owner " + name) + " waited for up to "
                + Durations.rounded(nowMs - backlog.oldestWrittenAtMs())
                + ", and no delivery is known for that owner: start one, or run nemcon outbox move "
                + (name.isEmpty() ? "--unowned" : "--from " + name)
                + " --to OWNER, with the owner whose target is meant to get them";
    }

    private boolean hasDelivery(OwnerTag tag) throws ExecutionException, TimeoutException, InterruptedException {
        String name = tag.name();
        if (name.isEmpty()) {
            return false;
        }
        String ofSender = OwnerTag.withoutApplication(name);
        return leaderOf(election(ofSender, name)) != null
                || leaderOf(election(resource, name)) != null
                || (!tag.exclusive() && leaderOf(election(ofSender, ofSender)) != null);
    }

    private @Nullable Leader leaderOf(String election)
            throws ExecutionException, TimeoutException, InterruptedException {
        return host.await(locks.election(election).leader(), LOOKUP_TIMEOUT_NANOS);
    }
}
