package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The databases that one session has registered with the group as deciders. Recovery asks only registered databases, so
 * a decision is sent only while its database is registered, and a database is withdrawn only when the group knows of
 * every commit that it decided. Thread-safe.
 */
final class SessionDeciders {

    /** One database, from the request to register it until its withdrawal begins. Guarded by the enclosing object. */
    static final class Registration {

        private final ResourceName resource;

        /** The last transaction that began before the group confirmed the registration. Later ones are covered. */
        private long afterSequence = Long.MAX_VALUE;

        /** Unanswered requests to register, and decisions that are neither rolled back nor known to the group. */
        private int inUse;

        private boolean closed;

        private Registration(ResourceName resource) {
            this.resource = resource;
        }
    }

    private final Map<ResourceName, Registration> registrations = new HashMap<>();
    private final Map<ResourceName, CompletableFuture<Void>> withdrawals = new HashMap<>();

    /** Whether the group has confirmed any registration. */
    synchronized boolean any() {
        return registrations.values().stream().anyMatch(one -> one.afterSequence != Long.MAX_VALUE);
    }

    /**
     * Whether this database may decide the transaction with this sequence.
     *
     * @param confirmed the registration that the group confirmed for this very transaction; null if there is none
     */
    synchronized boolean covers(ResourceName resource, long sequence, @Nullable Registration confirmed) {
        Registration known = registrations.get(resource);
        return known != null && (sequence > known.afterSequence || known == confirmed);
    }

    /** Counts a decision that is about to be sent, until {@link #release}. Returns null if it must not be sent. */
    synchronized @Nullable Registration use(ResourceName resource, long sequence, @Nullable Registration confirmed) {
        return covers(resource, sequence, confirmed) ? register(resource) : null;
    }

    /**
     * Counts a request to register the database, until {@link #release}. Returns null while it is being withdrawn,
     * because the two requests could overtake each other.
     */
    synchronized @Nullable Registration register(ResourceName resource) {
        if (withdrawals.containsKey(resource)) {
            return null;
        }
        Registration registration = registrations.computeIfAbsent(resource, Registration::new);
        registration.inUse++;
        return registration;
    }

    /** Completes when no withdrawal of this database is under way. */
    synchronized CompletableFuture<Void> withdrawal(ResourceName resource) {
        return withdrawals.getOrDefault(resource, CompletableFuture.completedFuture(null));
    }

    /** Records that the group knows the database, at a time when this was the newest sequence. */
    synchronized void confirmed(Registration registration, long newestSequence) {
        registration.afterSequence = Math.min(registration.afterSequence, newestSequence);
    }

    /** Has the group confirm the database again before it decides further transactions. */
    synchronized void suspend(ResourceName resource) {
        Registration known = registrations.get(resource);
        if (known != null) {
            known.afterSequence = Long.MAX_VALUE;
        }
    }

    /** @param withdraw tells the group, if this was the last use of a closed database */
    void release(Registration registration, Function<ResourceName, CompletableFuture<Void>> withdraw) {
        CompletableFuture<Void> over;
        synchronized (this) {
            if (--registration.inUse > 0 || !registration.closed) {
                return;
            }
            over = new CompletableFuture<>();
            registrations.remove(registration.resource);
            withdrawals.put(registration.resource, over);
        }
        withdraw.apply(registration.resource).whenComplete((done, failure) -> {
            synchronized (this) {
                withdrawals.remove(registration.resource);
            }
            over.complete(null);
        });
    }

    /** Withdraws the database as soon as it is no longer in use. */
    void close(ResourceName resource, Function<ResourceName, CompletableFuture<Void>> withdraw) {
        Registration known;
        synchronized (this) {
            known = registrations.get(resource);
            if (known == null) {
                return;
            }
            known.closed = true;
            known.inUse++;
        }
        release(known, withdraw);
    }
}
