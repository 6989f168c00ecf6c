package io.nemcon.client.session;

import io.nemcon.core.id.ResourceName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The databases that one session has registered with the group as deciders. Recovery asks only registered databases, so
 * a decision is sent only while its database is registered, and a database is withdrawn only when the group knows of
 * every commit that it decided.
 *
 * <p>After a crash, a branch that has not recorded who decides waits for all registered databases, and so does a lock
 * of the transaction. To keep unrelated databases out of that, a database that can prepare is allowed to decide only as
 * long as it has taken part in every such transaction of the session. Thread-safe.
 */
final class SessionDeciders {

    /** One database, from the request to register it until its withdrawal begins. Guarded by the enclosing object. */
    static final class Registration {

        private final ResourceName resource;

        /** The last transaction that began before the group confirmed the registration. Later ones are covered. */
        private long afterSequence = Long.MAX_VALUE;

        /**
         * Unanswered requests to register, open transactions that it is chosen for, and decisions that are neither
         * rolled back nor known to the group.
         */
        private int inUse;

        /** Whether the database can prepare, so that the group could decide in its place. */
        private final boolean optional;

        private boolean closed;

        /** Completes when its withdrawal is over. */
        private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();

        private Registration(ResourceName resource, boolean optional) {
            this.resource = resource;
            this.optional = optional;
        }
    }

    private final Map<ResourceName, Registration> registrations = new HashMap<>();
    private final Map<ResourceName, CompletableFuture<Void>> withdrawals = new HashMap<>();

    /** The databases that can prepare and may still decide; null while all may. The set is immutable. */
    private volatile @Nullable Set<ResourceName> allowed;

    /** Whether this database, which can prepare, may decide transactions of the session. */
    boolean allows(ResourceName resource) {
        Set<ResourceName> only = allowed;
        return only == null || only.contains(resource);
    }

    /** Allows no other databases than these from now on. Returns the registered ones that have to be withdrawn. */
    List<ResourceName> allowOnly(List<ResourceName> resources) {
        Set<ResourceName> before = allowed;
        if (before != null && resources.containsAll(before)) {
            return List.of();
        }
        synchronized (this) {
            allowed = resources.stream().filter(this::allows).collect(Collectors.toUnmodifiableSet());
            return registrations.values().stream()
                    .filter(one -> one.optional && !one.closed && !allows(one.resource))
                    .map(one -> one.resource)
                    .sorted()
                    .toList();
        }
    }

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

    /**
     * Keeps the database registered for this transaction, until {@link #release}. Returns null if it may not decide the
     * transaction.
     */
    synchronized @Nullable Registration use(ResourceName resource, long sequence, @Nullable Registration confirmed) {
        Registration known = registrations.get(resource);
        if (known == null || !covers(resource, sequence, confirmed)) {
            return null;
        }
        known.inUse++;
        return known;
    }

    /**
     * Counts a request to register the database, until {@link #release}. Returns null if it is not allowed to decide,
     * and while it is being withdrawn, because the two requests could overtake each other.
     *
     * @param optional whether the database can prepare
     */
    synchronized @Nullable Registration register(ResourceName resource, boolean optional) {
        if (withdrawals.containsKey(resource) || optional && !allows(resource)) {
            return null;
        }
        Registration registration = registrations.computeIfAbsent(resource, name -> new Registration(name, optional));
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
        synchronized (this) {
            if (--registration.inUse > 0 || !registration.closed) {
                return;
            }
            registrations.remove(registration.resource);
            withdrawals.put(registration.resource, registration.withdrawn);
        }
        withdraw.apply(registration.resource).whenComplete((done, failure) -> {
            synchronized (this) {
                withdrawals.remove(registration.resource);
            }
            registration.withdrawn.complete(null);
        });
    }

    /** Withdraws the database as soon as it is no longer in use. The result completes when that is done. */
    CompletableFuture<Void> close(ResourceName resource, Function<ResourceName, CompletableFuture<Void>> withdraw) {
        Registration known;
        synchronized (this) {
            known = registrations.get(resource);
            if (known == null) {
                return CompletableFuture.completedFuture(null);
            }
            known.closed = true;
            known.inUse++;
        }
        release(known, withdraw);
        return known.withdrawn;
    }
}
