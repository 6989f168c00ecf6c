package io.nemcon.spring.routing;

import jakarta.transaction.TransactionManager;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The targets of one router: what stands in for each, and whether it is a database of its own. Thread-safe. */
public final class RouteTargets {

    /** Makes targets take part in transactions. */
    public interface Enlister {

        /** Returns the data source to use in place of the target with this key, which may be the same. */
        DataSource enlist(DataSource target, String key);

        /** Returns false if the data source is configured to stay outside of transactions. */
        boolean takesPart(DataSource enlisted);

        /** Frees the resource name of a target that the router has removed, or replaced by another. */
        void release(DataSource target);
    }

    /** How long a server counts as read-only before it is asked again, because it may have been promoted. */
    private static final long READ_ONLY_TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** How long the answer holds whether a server is a replica. A failover can change that. */
    private static final long REPLICATION_TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The interval at which a router that is in use is asked for its targets. */
    private static final long LISTING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A router that rebuilds its table lacks some targets for a moment. */
    private static final int MISSED_LISTINGS_MAX = 2;

    /** Is equal for two targets whose statements have the same effect. The URL has no options. */
    record Place(
            String url,
            @Nullable String user,
            @Nullable String catalog,
            @Nullable String schema,
            String binaryLog) {}

    /** @param place null if it is not known */
    record Target(
            String key,
            DataSource enlisted,
            boolean takesPart,
            @Nullable Place place,
            AtomicReference<Asked> asked) {

        Target(String key, DataSource enlisted, boolean takesPart, @Nullable Place place) {
            this(key, enlisted, takesPart, place, new AtomicReference<>());
        }
    }

    /** @param nanos when the server was asked, by {@link System#nanoTime} */
    record Asked(Replication replication, long nanos) {}

    private static final Logger LOG = LoggerFactory.getLogger(RouteTargets.class);

    private final AtomicBoolean loggedUnknownReplication = new AtomicBoolean();
    private final Router router;
    private final Enlister enlister;
    private final TransactionManager transactions;
    private final Map<DataSource, Target> known = Collections.synchronizedMap(new IdentityHashMap<>());

    /** When each read-only target was last found to be so, by {@link System#nanoTime}. */
    private final Map<Target, Long> readOnlySince = Collections.synchronizedMap(new IdentityHashMap<>());

    /** How often in a row each target was not listed, of those that the router has ever listed. Guarded by {@link #known}. */
    private final Map<DataSource, Integer> missedListings = new IdentityHashMap<>();

    private final AtomicLong nextListingNanos = new AtomicLong(System.nanoTime());

    RouteTargets(Router router, Enlister enlister, TransactionManager transactions) {
        this.router = router;
        this.enlister = enlister;
        this.transactions = transactions;
        router.targets().forEach((key, target) -> known.computeIfAbsent(target, first -> examine(first, key)));
        known.keySet().forEach(target -> missedListings.put(target, 0));
    }

    /** Enlists the target if the router has only got it since the start. */
    Target of(DataSource target) {
        long due = nextListingNanos.get();
        long now = System.nanoTime();
        if (now - due >= 0 && nextListingNanos.compareAndSet(due, now + LISTING_INTERVAL_NANOS)) {
            releaseRemoved(target);
        }
        Target found = known.get(target);
        if (found != null) {
            return found;
        }
        String key = router.keyOf(target);
        releaseReplaced(key, target);
        Target examined = examine(target, key);
        return Objects.requireNonNullElse(known.putIfAbsent(target, examined), examined);
    }

    /** Closes the databases of targets that were removed, so that they can be retired while the application runs. */
    private void releaseRemoved(DataSource inUse) {
        Collection<DataSource> present;
        try {
            present = router.targets().values();
        } catch (ConcurrentModificationException beingChanged) {
            return;
        }
        List<DataSource> removed = new ArrayList<>();
        synchronized (known) {
            missedListings.keySet().retainAll(known.keySet());
            missedListings.replaceAll((target, missed) -> target == inUse ? 0 : missed + 1);
            present.stream().filter(known::containsKey).forEach(target -> missedListings.put(target, 0));
            missedListings.forEach((target, missed) -> {
                if (missed >= MISSED_LISTINGS_MAX) {
                    readOnlySince.remove(known.remove(target));
                    removed.add(target);
                }
            });
        }
        removed.forEach(enlister::release);
    }

    /** A router may get a new pool under an old key, for example when its configuration is refreshed. */
    private void releaseReplaced(String key, DataSource successor) {
        Collection<DataSource> present = router.targets().values();
        synchronized (known) {
            if (present.contains(successor)) {
                known.entrySet().removeIf(former -> {
                    boolean replaced = former.getValue().key().equals(key) && !present.contains(former.getKey());
                    if (replaced) {
                        enlister.release(former.getKey());
                    }
                    return replaced;
                });
            }
        }
    }

    List<Target> all() {
        synchronized (known) {
            return List.copyOf(known.values());
        }
    }

    private Target examine(DataSource source, String key) {
        DataSource plain = enlister.enlist(source, key);
        boolean takesPart = enlister.takesPart(plain);
        DataSource enlisted = router.decorate(source, plain);
        if (!takesPart || RoutedDataSource.beneath(plain).isPresent()) {
            return new Target(key, enlisted, takesPart, null);
        }
        try (Connection connection = Suspension.connect(transactions, plain::getConnection)) {
            DatabaseMetaData server = connection.getMetaData();
            String withoutOptions =
                    String.valueOf(server.getURL()).split("\\?", 2)[0].replace("//localhost", "//127.0.0.1");
            Place place = new Place(
                    withoutOptions,
                    server.getUserName(),
                    connection.getCatalog(),
                    schemaOf(connection),
                    Replication.binaryLogOf(connection));
            Target target = new Target(key, enlisted, true, place);
            if (ReadOnlyServers.refusesWrites(connection)) {
                readOnlySince.put(target, System.nanoTime());
            }
            return target;
        } catch (SQLException refused) { // Each use will be refused too, with the same reason.
            return new Target(key, enlisted, true, null);
        }
    }

    private static @Nullable String schemaOf(Connection connection) throws SQLException {
        try {
            return connection.getSchema();
        } catch (SQLFeatureNotSupportedException | AbstractMethodError noSchemas) {
            return null;
        }
    }

    /**
     * Returns why a transaction that began on one target should not move to the other; empty if it should. Another
     * connection to its own database, or to a copy of it, would not show the transaction its own changes.
     */
    Optional<String> whyNotToFollow(Target home, Target named) {
        if (!named.takesPart()) {
            return Optional.of("that target has enlist=false, so it is taken for a read replica");
        }
        if (named == home || (named.place() != null && named.place().equals(home.place()))) {
            return Optional.of("both keys lead to the same database");
        }
        if (isStillReadOnly(named)) {
            return Optional.of("that target is read-only");
        }
        return isReplicaOf(home, named) ? Optional.of("that target is a replica") : Optional.empty();
    }

    private boolean isReplicaOf(Target home, Target named) {
        Place source = home.place();
        Place copy = named.place();
        if (source == null || copy == null || source.url().equals(copy.url())) {
            return false;
        }
        return switch (replicationOf(named)) {
            case NONE -> false;
            case OF_DATABASE -> true;
            case OF_SERVER -> Objects.equals(source.catalog(), copy.catalog());
        };
    }

    /** Asks the target's server if there is no answer, or an old one. Other threads use that in the meantime. */
    private Replication replicationOf(Target target) {
        Asked last = target.asked().get();
        long now = System.nanoTime();
        if (last != null
                && (now - last.nanos() < REPLICATION_TRUSTED_NANOS
                        || !target.asked().compareAndSet(last, new Asked(last.replication(), now)))) {
            return last.replication();
        }
        Replication current = last == null ? Replication.NONE : last.replication();
        try (Connection connection = Suspension.connect(transactions, target.enlisted()::getConnection)) {
            current = Replication.of(connection, binaryLogs());
        } catch (SQLException unanswered) {
            if (!loggedUnknownReplication.getAndSet(true)) {
                LOG.warn(
                        "The routing target '{}' did not tell whether it is a replica. If it is one, give it"
                                + " enlist=false.",
                        target.key(),
                        unanswered);
            }
        }
        target.asked().set(new Asked(current, now));
        return current;
    }

    private List<String> binaryLogs() {
        return all().stream()
                .map(target -> target.place() == null ? "" : target.place().binaryLog())
                .filter(log -> !log.isEmpty())
                .distinct()
                .toList();
    }

    private boolean isStillReadOnly(Target target) {
        Long since = readOnlySince.get(target);
        if (since == null || System.nanoTime() - since < READ_ONLY_TRUSTED_NANOS) {
            return since != null;
        }
        readOnlySince.put(target, System.nanoTime());
        try (Connection connection = Suspension.connect(transactions, target.enlisted()::getConnection)) {
            if (!ReadOnlyServers.refusesWrites(connection)) {
                readOnlySince.remove(target);
                return false;
            }
            return true;
        } catch (SQLException unreachable) {
            return true;
        }
    }
}
