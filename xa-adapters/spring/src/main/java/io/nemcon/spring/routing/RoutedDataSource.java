package io.nemcon.spring.routing;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.joined.JoinedSynchronization;
import io.nemcon.spring.scope.Scope;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.FatalBeanException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Gives a router's connections inside transactions. Spring and MyBatis keep a connection until the transaction ends, so
 * the one that they get chooses its database anew for each statement. A statement under the key with which the
 * transaction began always goes to that key's target. Whether one under another key follows it is decided by {@link
 * Routing}. Thread-safe.
 */
public final class RoutedDataSource {

    private static final Logger LOG = LoggerFactory.getLogger(RoutedDataSource.class);

    /**
     * Where statements go.
     *
     * @param subclassKey tells apart the keys for which a subclass of the router sets up one target differently
     */
    record Route(RouteTargets.Target target, @Nullable String subclassKey) {

        String key() {
            return subclassKey == null ? target.key() : subclassKey;
        }
    }

    /** The routes of one transaction. Used by one thread at a time. */
    static final class Routes {
        private final Map<Object, Route> byRequest = new HashMap<>();

        /** Whether the transaction began inside one of the router's own, which commits and rolls back its work. */
        private final boolean inRoutersTransaction;

        /** The route with which the transaction began; null until the first statement, if that is to decide. */
        private @Nullable Route home;

        /**
         * The route of the key that was set when the transaction began; null if none was. Many applications clear the
         * key at the end of each annotated method, also of an inner one, so this route is taken while there is no key.
         */
        private @Nullable Route whileNoKey;

        Routes(boolean inRoutersTransaction) {
            this.inRoutersTransaction = inRoutersTransaction;
        }
    }

    /** @param outer the transaction in whose callback this one has run; null if there is none */
    private record Completion(
            Object transaction,
            @Nullable Routes routes,
            @Nullable Completion outer) {}

    @SuppressWarnings("ThreadLocalUsage") // each router has routes of its own
    private final ThreadLocal<Completion> completing = new ThreadLocal<>();

    private final Nemcon nemcon;
    private final Router router;
    private final String name;
    private final String prefix;
    private final Routing routing;
    private final RouteTargets targets;
    private final AtomicBoolean loggedIgnoredSwitch = new AtomicBoolean();
    private volatile boolean behindLazyProxy;
    private volatile boolean servesJpa;

    /**
     * Enlists the targets that the router has now.
     *
     * @param name of the router's bean
     * @param prefix of its properties
     */
    public RoutedDataSource(
            Nemcon nemcon, Router router, String name, String prefix, Routing routing, RouteTargets.Enlister enlister) {
        this.nemcon = nemcon;
        this.router = router;
        this.name = name;
        this.prefix = prefix;
        this.routing = routing;
        this.targets = new RouteTargets(router, enlister, nemcon.transactionManager());
    }

    /** Returns the router that this data source is, or wraps. */
    public static Optional<RoutedDataSource> beneath(@Nullable DataSource source) {
        try {
            return source != null && source.isWrapperFor(RoutedDataSource.class)
                    ? Optional.of(source.unwrap(RoutedDataSource.class))
                    : Optional.empty();
        } catch (SQLException | RuntimeException doesNotTell) {
            return Optional.empty();
        }
    }

    /** Lets the first statement choose the transaction's target, as it does behind a lazy proxy without Nemcon. */
    void isBehindLazyProxy() {
        behindLazyProxy = true;
    }

    /**
     * Keeps each transaction on one target. A persistence context writes its changes later, when the key may be
     * another, and would mix the entities of two databases.
     *
     * @throws UnsafeBeanException if the application has asked for the opposite
     */
    public void servesJpa(String unit) {
        if (routing == Routing.STATEMENT) {
            throw new UnsafeBeanException(
                    prefix + ".routing is statement, but the persistence unit '" + unit + "' uses this data source. JPA"
                            + " writes its changes later, so they would go to the database of another key.",
                    "Remove that property, or declare a persistence unit for each database.");
        }
        servesJpa = true;
        targets.all().forEach(target -> beneath(target.enlisted()).ifPresent(inner -> inner.servesJpa(unit)));
    }

    /** Called when Spring begins a transaction. */
    void begin() {
        keep(new Routes(router.hasOwnTransaction()));
    }

    /**
     * Called when an outermost method begins. Returns what ends its choice of a target.
     *
     * @param choosesNow whether its transaction manager would have taken a connection now, so that the current key counts
     */
    public Runnable beginMethod(boolean choosesNow) {
        Routes known = routes();
        Routes routes = known == null ? new Routes(false) : known;
        if (known == null) {
            keep(routes);
        }
        Route home = routes.home;
        Route whileNoKey = routes.whileNoKey;
        if (choosesNow) {
            noteKey(routes);
        }
        return () -> {
            routes.home = home;
            routes.whileNoKey = whileNoKey;
        };
    }

    /** Returns the targets that have been enlisted so far. */
    public Stream<DataSource> targets() {
        return targets.all().stream().map(RouteTargets.Target::enlisted);
    }

    private void noteKey(Routes routes) {
        routes.whileNoKey = null;
        Route first = namedIfAny(routes);
        routes.whileNoKey = first != null && router.key() != null ? first : null;
        routes.home = behindLazyProxy ? null : first;
    }

    /** Calls that are served at the same time, or while the caller waits, each have routes of their own. */
    private Object keyOfRoutes() {
        JoinedSynchronization joined = JoinedSynchronization.current();
        return joined == null ? this : List.of(this, joined);
    }

    /** Keeps the routes of a transaction for its after-commit and after-completion callbacks. */
    void beforeCompletion(Object transaction) {
        Completion outer = completing.get();
        if (outer == null || outer.transaction() != transaction) {
            completing.set(new Completion(transaction, nemcon.enlister().inTransaction() ? routes() : null, outer));
        }
    }

    void afterCallbacks(Object transaction) {
        Completion last = completing.get();
        if (last == null || last.transaction() != transaction) {
            return;
        }
        if (last.outer() == null) {
            completing.remove();
        } else {
            completing.set(last.outer());
        }
    }

    /** Logs a switch around an inner transactional method, because JPA may send no statement under that key. */
    void participate() {
        Routes routes = servesJpa ? routes() : null;
        if (routes != null && routes.home != null) {
            choose(routes);
        }
    }

    /** Returns a value that changes with the database that the calling thread asks for; null if it has no choice. */
    @Nullable
    Object request() {
        Routes routes = ignoresSwitches() ? null : routes();
        Route named = routes == null ? null : namedIfAny(routes);
        return named == null ? null : List.of(named, router.key() == null);
    }

    /** Whether the calling thread's key names another target than that on which its transaction began. */
    boolean isSwitched() {
        Routes routes = routes();
        return routes != null && routes.home != null && !routes.home.equals(namedIfAny(routes));
    }

    /** Returns a connection for the calling thread's transaction; null to let the router connect as it always does. */
    public @Nullable Connection connect() throws SQLException {
        if (!nemcon.enlister().inTransaction()) {
            Routes ended = routes();
            if (ended != null) {
                return RoutingConnection.open(this, ended);
            }
            boolean bypassesFilters =
                    OwnStatements.isConnecting() && !router.changesConnections() && !router.hasOwnTransaction();
            return bypassesFilters ? openForCurrentKey() : null;
        }
        Routes routes = routes();
        if (routes == null) { // Spring has not begun the transaction, or not with Nemcon's manager.
            if (!TransactionSynchronizationManager.isSynchronizationActive()) {
                return openForCurrentKey();
            }
            routes = new Routes(false);
            keep(routes);
        }
        return RoutingConnection.open(this, routes);
    }

    private Connection openForCurrentKey() throws SQLException {
        Routes routes = new Routes(false);
        return open(routes, chooseOrRefuse(routes));
    }

    private void keep(Routes routes) {
        try {
            nemcon.synchronizationRegistry().putResource(keyOfRoutes(), routes);
        } catch (IllegalStateException ended) {
            LOG.debug("the transaction has ended, so its statements will be refused", ended);
        }
    }

    /** Returns the routes of the calling thread's transaction; null if Spring manages none, or it has timed out. */
    @Nullable
    Routes routes() {
        if (!nemcon.enlister().inTransaction()) {
            Completion last = completing.get();
            return last != null && TransactionSynchronizationManager.isActualTransactionActive() ? last.routes() : null;
        }
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return null;
        }
        try {
            return (Routes) nemcon.synchronizationRegistry().getResource(keyOfRoutes());
        } catch (IllegalStateException ended) {
            return null;
        }
    }

    /** Returns the route of the next statement. */
    Route chooseOrRefuse(Routes routes) throws SQLException {
        try {
            return choose(routes);
        } catch (FatalBeanException notEnlisted) {
            throw new SQLException(notEnlisted.getMessage(), "25000", notEnlisted);
        }
    }

    private Route choose(Routes routes) {
        Route home = routes.home;
        if (home == null) {
            home = named(routes);
            routes.home = Scope.isOutsideOfMethods() ? null : home;
            return home;
        }
        Route named = ignoresSwitches() ? namedIfAny(routes) : named(routes);
        if (named == null || named.equals(home)) {
            return home;
        }
        Optional<String> obstacle = whyNotToFollow(home, named);
        if (obstacle.isEmpty()) {
            return named;
        }
        if (!loggedIgnoredSwitch.getAndSet(true)) {
            LOG.info("{} Further switches are not logged.", describeIgnoredSwitch(home, named, obstacle.get()));
        }
        return home;
    }

    private boolean ignoresSwitches() {
        return servesJpa || routing == Routing.TRANSACTION;
    }

    private String describeIgnoredSwitch(Route home, Route named, String obstacle) {
        return "The data source '" + name + "' was switched to '" + named.key()
                + "' inside a transaction that began on '"
                + home.key() + "'. Its statements stay on '" + home.key() + "', as they do without Nemcon, because "
                + obstacle + ". "
                + (servesJpa
                        ? "To use both databases in one transaction, declare a persistence unit for each."
                        : "To send each statement to the target of its key, set " + prefix + ".routing=statement.");
    }

    private Optional<String> whyNotToFollow(Route home, Route named) {
        if (servesJpa) {
            return Optional.of("JPA uses this data source, and a persistence context belongs to one database");
        }
        return switch (routing) {
            case STATEMENT -> Optional.empty();
            case TRANSACTION -> Optional.of(prefix + ".routing is transaction");
            case AUTO -> targets.whyNotToFollow(home.target(), named.target());
        };
    }

    /** Returns the route that the calling thread's key names. */
    private Route named(Routes routes) {
        return routes.whileNoKey != null && router.key() == null ? routes.whileNoKey : chosenByRouter(routes);
    }

    /** Returns the route to which the router itself would connect now. */
    Route chosenByRouter(Routes routes) {
        Object request = router.request();
        Route route = routes.byRequest.get(request);
        if (route == null) {
            DataSource target = request instanceof DataSource chosen ? chosen : router.target();
            route = new Route(targets.of(target), router.changesConnections() ? String.valueOf(router.key()) : null);
            routes.byRequest.put(request, route);
        }
        return route;
    }

    /** Returns null if the key names no usable target, which matters only if a statement is to go there. */
    private @Nullable Route namedIfAny(Routes routes) {
        try {
            return named(routes);
        } catch (RuntimeException noTarget) {
            LOG.debug("the data source '{}' has no target for the current key", name, noTarget);
            return null;
        }
    }

    /** Whether a connection can be opened only for the route that the calling thread's key names. */
    boolean connectsByKey(Routes routes) {
        return routes.inRoutersTransaction || router.changesConnections();
    }

    Connection open(Routes routes, Route route) throws SQLException {
        if (routes.inRoutersTransaction) {
            return Suspension.connect(nemcon.transactionManager(), router::connect);
        }
        try {
            return router.changesConnections()
                    ? router.connect()
                    : route.target().enlisted().getConnection();
        } catch (SQLNonTransientException refused) {
            throw routes.byRequest.values().stream().allMatch(route::equals) ? refused : withRemedy(refused, route);
        }
    }

    private SQLException withRemedy(SQLException refused, Route route) {
        return new SQLNonTransientException(
                "the data source '" + name + "' can't use '" + route.key() + "' inside this transaction: "
                        + refused.getMessage() + ". To ignore such switches, as without Nemcon, set " + prefix
                        + ".routing=transaction",
                refused.getSQLState(),
                refused);
    }
}
