package io.nemcon.protocols.registry;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.node.recent.Changes;
import io.nemcon.protocols.http.RefusedException;
import io.nemcon.protocols.http.Response;
import io.nemcon.server.TmServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows this node's registry, and passes the changed services to the ports. It is not ready before the node has caught
 * up with its group, because clients would replace their cached instances with an incomplete list. Used on the ports'
 * event loop.
 */
public final class RegistryView {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryView.class);
    private static final long TICK_MS = 100;

    /** The interval while a client waits to read its own write. */
    private static final long HURRIED_MS = 5;

    private static final long OWN_WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A Dubbo port does not speak HTTP. */
    private static final String HIDDEN_PREFIX = "dubbo:";

    /** Receives the changes. */
    public interface Listener {
        /**
         * @param instances all that the service has now; empty if it is gone
         * @param index a ledger index that is not below that of the change
         */
        void changed(ServiceName service, List<Listed> instances, long index);

        /** Called after the changes up to this index. */
        void reached(long index);
    }

    private record Waiter(long index, long sinceNanos, CompletableFuture<Void> reached) {}

    private final TmServer server;
    private final ScheduledExecutorService loop;
    private final List<Listener> listeners = new ArrayList<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private Set<ServiceName> names = Set.of();
    private long index;
    private long changesSeen = -1;
    private long leaderSeenNanos = System.nanoTime();
    private boolean ready;
    private boolean copying;
    private boolean hurrying;

    public RegistryView(TmServer server, ScheduledExecutorService loop) {
        this.server = server;
        this.loop = loop;
    }

    /** Called once, on any thread. */
    public void start(List<Listener> ports) {
        listeners.addAll(ports);
        loop.scheduleWithFixedDelay(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** @throws RefusedException if the node has not caught up with its group since it started */
    public void requireReady() {
        if (!ready) {
            throw new RefusedException(Response.UNAVAILABLE, "this node has not caught up with its group yet");
        }
    }

    /** Returns the leader's address; empty if this node knows of none. */
    public String leader() {
        return server.state().leader();
    }

    public Duration timeWithoutLeader() {
        return leader().isEmpty() ? Duration.ofNanos(System.nanoTime() - leaderSeenNanos) : Duration.ZERO;
    }

    /** Completes when the listeners know the registry up to this index, or after a second if this node lags. */
    CompletableFuture<Void> reach(long wanted) {
        if (index >= wanted) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(wanted, System.nanoTime(), new CompletableFuture<>());
        waiters.add(waiter);
        if (!hurrying) {
            hurry();
        }
        return waiter.reached();
    }

    private void hurry() {
        hurrying = !waiters.isEmpty();
        if (hurrying) {
            tick();
            loop.schedule(this::hurry, HURRIED_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        long nowNanos = System.nanoTime();
        if (!leader().isEmpty()) {
            leaderSeenNanos = nowNanos;
        }
        release(waiter -> nowNanos - waiter.sinceNanos() > OWN_WRITE_TIMEOUT_NANOS);
        long changes = server.changes().count(Changes.Topic.SERVICES);
        boolean awaited = !waiters.isEmpty()
                && server.ledgerNode().appliedIndex() >= waiters.get(0).index();
        if (copying || changes == changesSeen && !awaited) {
            return;
        }
        copying = true;
        long after = index;
        (ready ? CompletableFuture.<Void>completedFuture(null) : server.caughtUp())
                .thenCompose(caughtUp -> server.ledgerNode().look(ledger -> RegistryCopy.of(ledger, after)))
                .whenCompleteAsync(
                        (copy, failure) -> {
                            copying = false;
                            if (failure == null) {
                                changesSeen = changes;
                                take(copy);
                            }
                        },
                        loop);
    }

    private void take(RegistryCopy copy) {
        Set<ServiceName> now = new HashSet<>(copy.names());
        names.stream().filter(name -> !now.contains(name)).forEach(gone -> tell(gone, List.of(), copy.index()));
        copy.changed().forEach(service -> tell(service.name(), Listed.of(service.rows()), service.changedIndex()));
        names = now;
        index = copy.index();
        ready = true;
        listeners.forEach(listener -> listener.reached(index));
        release(waiter -> waiter.index() <= index);
    }

    private void tell(ServiceName service, List<Listed> instances, long changedIndex) {
        if (service.value().startsWith(HIDDEN_PREFIX)) {
            return;
        }
        for (Listener listener : listeners) {
            try {
                listener.changed(service, instances, changedIndex);
            } catch (RuntimeException bug) { // the other services and the other port have to go on
                LOG.error("a port cannot list the service {}. Please report this", service, bug);
            }
        }
    }

    private void release(Predicate<Waiter> due) {
        List<Waiter> released = waiters.stream().filter(due).toList();
        waiters.removeIf(due);
        released.forEach(waiter -> waiter.reached().complete(null));
    }
}
