package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import io.nemcon.node.host.Host;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats rollbacks that have failed on their branch's own connection, by xid on a new one. Some resources keep an
 * unprepared branch, with its locks or messages, after its connection has closed, and no recovery scan lists it.
 * Thread-safe.
 *
 * <p>Each resource has a thread of its own while it has such branches, because a driver may block until its server is
 * back. If this process gives up or ends, the resource's own transaction timeout ends the branch.
 */
public final class RepeatedRollbacks {

    private static final Logger LOG = LoggerFactory.getLogger(RepeatedRollbacks.class);

    private static final int WAITING_PER_RESOURCE_MAX = 1_000;
    private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long GIVE_UP_AFTER_NANOS = TimeUnit.MINUTES.toNanos(10);

    private record Resource(ResourceName name, Function<Xid, String> rollback, Host.Workforce thread) {}

    private final Host host;
    private final Map<ResourceName, Resource> resources = new ConcurrentHashMap<>();

    RepeatedRollbacks(Host host) {
        this.host = host;
    }

    /** @param rollback rolls a branch back on a new connection, and returns why that failed; empty if it is gone */
    public void register(ResourceName name, Function<Xid, String> rollback) {
        Host.Workforce thread = host.workforce("nemcon-rollback-" + name, 1, WAITING_PER_RESOURCE_MAX);
        stop(resources.put(name, new Resource(name, rollback, thread)));
    }

    void unregister(ResourceName name) {
        stop(resources.remove(name));
    }

    void close() {
        resources.keySet().forEach(this::unregister);
    }

    private static void stop(@Nullable Resource resource) {
        if (resource != null) {
            resource.thread().close();
        }
    }

    /**
     * Rolls the branch back in the background. It must be one that can never be decided to commit. Never blocks.
     *
     * @param failure describes how the rollback has failed
     */
    public void add(ResourceName name, Xid xid, String failure) {
        Resource resource = resources.get(name);
        if (resource == null) {
            giveUp(name, xid, failure);
        } else {
            enqueue(resource, xid, failure, host.nanoTime() + GIVE_UP_AFTER_NANOS);
        }
    }

    private void enqueue(Resource resource, Xid xid, String failure, long untilNanos) {
        if (!resource.thread().execute(() -> repeat(resource, xid, failure, untilNanos))) {
            giveUp(resource.name(), xid, failure);
        }
    }

    private void repeat(Resource resource, Xid xid, String lastFailure, long untilNanos) {
        if (!resource.equals(resources.get(resource.name())) || host.nanoTime() - untilNanos >= 0) {
            giveUp(resource.name(), xid, lastFailure);
            return;
        }
        String failure = resource.rollback().apply(xid);
        if (failure.isEmpty()) {
            LOG.info(
                    "resource {}: branch {} is gone after a repeated rollback ({})", resource.name(), xid, lastFailure);
            return;
        }
        try {
            host.sleep(RETRY_DELAY_NANOS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        enqueue(resource, xid, failure, untilNanos); // Behind the others, which one bad branch must not hold up.
    }

    private static void giveUp(ResourceName name, Xid xid, String failure) {
        LOG.warn(
                "resource {}: the rollback of branch {} is not repeated, so the resource may keep its locks or messages"
                        + " until its own timeout: {}",
                name,
                xid,
                failure);
    }
}
