package io.nemcon.spring.jpa;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.scope.BoundResource;
import io.nemcon.xa.spi.BranchHandle;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.engine.jdbc.connections.spi.AbstractDataSourceBasedMultiTenantConnectionProviderImpl;
import org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Stands in for the provider of a Hibernate unit with a database or a schema for each tenant. Inside a transaction it
 * enlists the tenant's pool if it can reach that, and otherwise guards the connection. Thread-safe.
 */
final class TenantConnections implements InvocationHandler {

    private static final Logger LOG = LoggerFactory.getLogger(TenantConnections.class);

    /** How long a pool that could not be enlisted is not tried again, because that may take seconds. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The innermost connection that JDBC code shares on this thread. */
    private static final ThreadLocal<@Nullable OfTenant> SHARED = new ThreadLocal<>();

    /** @param enlisted null if the pool cannot take part, for the reason in {@code obstacle} */
    private record Pool(DataSource own, @Nullable DataSource enlisted, String obstacle, long triedNanos) {}

    private final MultiTenantConnectionProvider<Object> provider;
    private final String unit;
    private final Nemcon nemcon;
    private final Enlistments enlistments;
    private final boolean excluded;
    private final WriteGuard guard;

    /** Null unless the provider does nothing but choose a data source. */
    private final @Nullable Method selectDataSource;

    private final Map<Object, Pool> pools = new ConcurrentHashMap<>();

    /** For each connection of a branch that the provider has given out, what says that it has restored the session. */
    private final Map<Connection, Runnable> sessionChanges = Collections.synchronizedMap(new WeakHashMap<>());

    private final ReentrantLock enlisting = new ReentrantLock();

    TenantConnections(
            MultiTenantConnectionProvider<Object> provider, String unit, Nemcon nemcon, Enlistments enlistments) {
        this.provider = provider;
        this.unit = unit;
        this.nemcon = nemcon;
        this.enlistments = enlistments;
        this.excluded = enlistments.isExcluded(unit);
        this.guard = new WriteGuard(unit, nemcon.risks());
        this.selectDataSource = findSelector(provider.getClass());
    }

    private static @Nullable Method findSelector(Class<?> type) {
        Class<?> base = AbstractDataSourceBasedMultiTenantConnectionProviderImpl.class;
        if (ClassUtils.getMethod(type, "getConnection", Object.class).getDeclaringClass() != base) {
            return null;
        }
        Method selector = Objects.requireNonNull(ReflectionUtils.findMethod(base, "selectDataSource", Object.class));
        ReflectionUtils.makeAccessible(selector);
        return selector;
    }

    /** Returns a provider with all interfaces of the original, by which Hibernate configures and stops it. */
    Object proxy() {
        return Proxy.newProxyInstance(
                provider.getClass().getClassLoader(), ClassUtils.getAllInterfaces(provider), this);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        boolean ofHibernate = method.getDeclaringClass() == MultiTenantConnectionProvider.class;
        switch (ofHibernate ? method.getName() : "") {
            case "getConnection", "getReadOnlyConnection" -> {
                if (nemcon.enlister().inTransaction()) {
                    OfTenant shared = sharedInTransaction();
                    Connection lent = shared != null && shared.isFor(this, arguments[0]) ? shared.lend() : null;
                    return lent == null ? open(arguments[0]) : lent;
                }
            }
            case "releaseConnection", "releaseReadOnlyConnection" -> {
                if (WriteGuard.isGuarded((Connection) arguments[1])
                        || nemcon.enlister().inTransaction()) {
                    release(arguments[0], (Connection) arguments[1]);
                    return null;
                }
            }
            case "supportsAggressiveRelease" -> {
                return true; // Otherwise Hibernate would release a connection only when it can no longer be used.
            }
            default -> {}
        }
        return AopUtils.invokeJoinpointUsingReflection(provider, method, arguments);
    }

    private Connection open(Object tenant) throws SQLException {
        if (excluded || !nemcon.enlister().inTransaction()) {
            return provider.getConnection(tenant);
        }
        Pool pool = poolOf(tenant);
        if (pool != null && pool.enlisted() != null) {
            return pool.enlisted().getConnection();
        }
        Connection own = provider.getConnection(tenant);
        Connection guarded = guard.around(
                own,
                "The persistence unit '" + unit
                        + "' cannot write in this transaction, because its connection for the tenant '"
                        + tenant + "' takes no part in it. "
                        + (pool == null
                                ? "Let its MultiTenantConnectionProvider take the connections from DataSource beans, or extend"
                                        + " AbstractDataSourceBasedMultiTenantConnectionProviderImpl without overriding getConnection."
                                        + " To let its statements commit by themselves, set "
                                        + enlistments.prefixOf(unit) + ".enlist=false."
                                : pool.obstacle()));
        if (own.isWrapperFor(BranchHandle.class)) {
            sessionChanges.put(guarded, own.unwrap(BranchHandle.class).changeSession());
        }
        return guarded;
    }

    /** Releasing a connection may switch the session back to the default schema, while JDBC code still uses it. */
    private void release(Object tenant, Connection connection) throws SQLException {
        OfTenant shared = sharedInTransaction();
        if (shared != null && shared.takeBack(connection)) {
            return;
        }
        giveBack(tenant, connection);
        if (shared != null) {
            shared.reopen();
        }
    }

    /**
     * The provider cannot switch a branch's session back after its transaction has failed or ended. That connection is
     * then removed from its pool, and the error would only hide the first one.
     */
    private void giveBack(Object tenant, Connection connection) throws SQLException {
        Runnable restored = sessionChanges.remove(connection);
        try {
            provider.releaseConnection(tenant, WriteGuard.remove(connection));
        } catch (SQLException | RuntimeException e) {
            if (restored == null) {
                throw e;
            }
            LOG.debug("the connection of the tenant '{}' could not be released", tenant, e);
            connection.close();
            markRollbackOnly();
            return;
        }
        if (restored != null) {
            restored.run();
        }
    }

    /** Further statements would run as the wrong tenant. */
    private void markRollbackOnly() {
        if (nemcon.synchronizationRegistry().getTransactionStatus() == Status.STATUS_ACTIVE) {
            nemcon.synchronizationRegistry().setRollbackOnly();
        }
    }

    /** Returns null if the tenant's pool is out of reach. */
    private @Nullable Pool poolOf(Object tenant) {
        DataSource own = select(tenant);
        Pool known = pools.get(tenant);
        if (own == null || isCurrent(known, own)) {
            return own == null ? null : known;
        }
        if (select(tenant) != own) {
            return null; // It creates a data source for each connection.
        }
        enlisting.lock();
        try {
            return isCurrent(pools.get(tenant), own) ? pools.get(tenant) : enlist(tenant, own);
        } finally {
            enlisting.unlock();
        }
    }

    private @Nullable DataSource select(Object tenant) {
        return selectDataSource == null
                ? null
                : (DataSource) ReflectionUtils.invokeMethod(selectDataSource, provider, tenant);
    }

    private static boolean isCurrent(@Nullable Pool known, DataSource own) {
        return known != null
                && known.own() == own
                && (known.enlisted() != null || System.nanoTime() - known.triedNanos() < RETRY_NANOS);
    }

    private Pool enlist(Object tenant, DataSource own) {
        Pool replaced = pools.remove(tenant);
        if (replaced != null && pools.values().stream().noneMatch(other -> other.own() == replaced.own())) {
            enlistments.release(replaced.own());
        }
        Pool pool;
        try {
            pool = new Pool(own, enlistments.enlist(own, unit + "-" + tenant), "", 0);
        } catch (UnsafeBeanException refused) {
            pool = new Pool(own, null, String.valueOf(refused.getMessage()), System.nanoTime());
        }
        pools.put(tenant, pool);
        return pool;
    }

    /** Lets JDBC code that uses the unit's data source work as the tenant of its session. Returns null if there is none. */
    @Nullable
    BoundResource bindConnection(EntityManagerFactory factory, DataSource source) {
        Object tenant;
        try {
            EntityManager manager = EntityManagerFactoryUtils.getTransactionalEntityManager(factory);
            tenant = manager == null ? null : manager.unwrap(Session.class).getTenantIdentifierValue();
        } catch (RuntimeException noTenant) {
            LOG.debug("the persistence unit '{}' has no tenant at the start of this transaction", unit, noTenant);
            return null;
        }
        if (tenant == null) {
            return null;
        }
        OfTenant shared = new OfTenant(source, tenant);
        SHARED.set(shared);
        return shared.bind();
    }

    /** Hibernate suspends the transaction for its id generators, without telling Spring. */
    private @Nullable OfTenant sharedInTransaction() {
        OfTenant shared = SHARED.get();
        return shared != null
                        && Objects.equals(
                                shared.transaction,
                                nemcon.synchronizationRegistry().getTransactionKey())
                ? shared
                : null;
    }

    private final class OfTenant extends SharedConnection {
        private final @Nullable OfTenant outer = SHARED.get();
        private final @Nullable Object transaction =
                nemcon.synchronizationRegistry().getTransactionKey();
        private final Object tenant;

        OfTenant(DataSource source, Object tenant) {
            super(source, () -> open(tenant), connection -> giveBack(tenant, connection));
            this.tenant = tenant;
        }

        boolean isFor(TenantConnections asking, Object wanted) {
            return asking == TenantConnections.this && tenant.equals(wanted);
        }

        @Override
        protected void release() {
            super.release();
            if (outer == null) {
                SHARED.remove();
                return;
            }
            SHARED.set(outer);
            try {
                if (sharedInTransaction() != null) {
                    outer.reopen();
                }
            } catch (SQLException e) {
                markRollbackOnly();
                throw new CannotGetJdbcConnectionException(
                        "The connection could not be switched back to its tenant", e);
            }
        }
    }
}
