package io.nemcon.spring.jpa;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.scope.BoundResource;
import io.nemcon.xa.hibernate.NemconJtaPlatform;
import jakarta.persistence.EntityManagerFactory;
import java.util.Locale;
import java.util.Map;
import javax.sql.DataSource;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.resource.transaction.spi.TransactionCoordinatorBuilder;
import org.hibernate.service.spi.ServiceContributor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * A persistence unit of Hibernate that uses JTA. It looks at the settings when Hibernate has merged them from all their
 * sources, because any of those may name other connections than the unit's data source. Thread-safe.
 */
public final class HibernateUnit implements SharedConnections.TenantUnit {

    /** The setting by which {@link Contributor} finds the unit. */
    private static final String SELF = HibernateUnit.class.getName();

    private static final String PLATFORM = "hibernate.transaction.jta.platform";
    private static final String COORDINATOR = "hibernate.transaction.coordinator_class";
    private static final String TENANTS = "hibernate.multi_tenant_connection_provider";
    private static final String PROVIDER = "hibernate.connection.provider_class";
    private static final String DATA_SOURCE = "hibernate.connection.datasource";

    /** Is found by Hibernate's service loader. */
    public static final class Contributor implements ServiceContributor {
        @Override
        public void contribute(StandardServiceRegistryBuilder registry) {
            if (registry.getSettings().get(SELF) instanceof HibernateUnit unit) {
                unit.adjust(registry);
            }
        }
    }

    private final String name;
    private final LocalContainerEntityManagerFactoryBean bean;
    private final Nemcon nemcon;
    private final Enlistments enlistments;
    private final SharedConnections shared;
    private final boolean excluded;
    private final SingletonSupplier<Boolean> isPrimary;

    /** Null unless the unit has a provider of connections for each tenant. */
    private volatile @Nullable TenantConnections tenants;

    private volatile boolean inspected;

    HibernateUnit(
            String name,
            LocalContainerEntityManagerFactoryBean bean,
            ListableBeanFactory beans,
            Enlistments enlistments) {
        this.name = name;
        this.bean = bean;
        this.nemcon = beans.getBean(Nemcon.class);
        this.enlistments = enlistments;
        this.shared = beans.getBean(SharedConnections.class);
        this.excluded = enlistments.isExcluded(name);
        this.isPrimary = SingletonSupplier.of(() -> {
            Object primary = beans.getBeanProvider(EntityManagerFactory.class).getIfUnique();
            return primary != null && is(TransactionSynchronizationUtils.unwrapResourceIfNecessary(primary));
        });
    }

    /** Called before the unit is initialized. */
    void configure() {
        Map<String, Object> properties = bean.getJpaPropertyMap();
        Object platform = properties.get(PLATFORM);
        if (platform == null || String.valueOf(platform).contains("NoJtaPlatform")) {
            properties.put(PLATFORM, new NemconJtaPlatform(nemcon));
        }
        properties.put(SELF, this);
    }

    private void adjust(StandardServiceRegistryBuilder registry) {
        inspected = true;
        Map<String, Object> settings = registry.getSettings();
        if (instanceOf(settings.get(COORDINATOR)) instanceof TransactionCoordinatorBuilder builder && builder.isJta()) {
            registry.applySetting(COORDINATOR, OwnCommits.checkedBy(builder));
        }
        if (instanceOf(settings.get(TENANTS)) instanceof MultiTenantConnectionProvider<?> provider) {
            @SuppressWarnings("unchecked") // It gets only the tenants that Hibernate would have given it.
            TenantConnections connections =
                    new TenantConnections((MultiTenantConnectionProvider<Object>) provider, name, nemcon, enlistments);
            tenants = connections;
            shared.add(this);
            registry.applySetting(TENANTS, connections.proxy());
            registry.applySetting(
                    "hibernate.connection.handling_mode", "DELAYED_ACQUISITION_AND_RELEASE_AFTER_STATEMENT");
        } else if (!excluded && bean.getDataSource() != null) {
            requireOwnDataSource(registry);
        }
    }

    private void requireOwnDataSource(StandardServiceRegistryBuilder registry) {
        Object provider = registry.getSettings().get(PROVIDER);
        boolean byDataSource = provider == null
                || String.valueOf(provider).toLowerCase(Locale.ROOT).contains("datasourceconnectionprovider");
        if (!byDataSource || !(registry.getSettings().get(DATA_SOURCE) instanceof DataSource source)) {
            throw new UnsafeBeanException(
                    "The persistence unit of bean '" + name
                            + "' opens connections by itself, which take no part in transactions.",
                    "Remove " + (byDataSource ? "its JDBC URL" : PROVIDER) + " from its properties, so that it uses its"
                            + " DataSource. If it only reads, set " + enlistments.prefixOf(name) + ".enlist=false.");
        }
        if (source != bean.getDataSource()) {
            registry.applySetting(DATA_SOURCE, enlistments.enlist(source, name + "-jpa"));
        }
    }

    /** Hibernate accepts an object, a class or the name of a class. Returns null for one of its short names. */
    private static @Nullable Object instanceOf(@Nullable Object setting) {
        if (setting instanceof String type) {
            return ClassUtils.isPresent(type, null)
                    ? BeanUtils.instantiateClass(ClassUtils.resolveClassName(type, null))
                    : null;
        }
        return setting instanceof Class<?> type ? BeanUtils.instantiateClass(type) : setting;
    }

    /** False if another provider has opened the unit, or if Hibernate has not found the {@link Contributor}. */
    boolean wasInspected() {
        return inspected;
    }

    /** Called when the unit is open. Hibernate may also find a provider among the beans. */
    void reportUncheckedTenants() {
        if (tenants == null
                && !excluded
                && bean.getNativeEntityManagerFactory() instanceof SessionFactoryImplementor sessions
                && sessions.getServiceRegistry().getService(MultiTenantConnectionProvider.class) != null) {
            RiskRegistry.of(nemcon.risks())
                    .notChecked(
                            RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                            name,
                            "Nemcon cannot check that the tenants' connections of the persistence unit '" + name
                                    + "' take part in" + " transactions. Give the unit its provider in the property "
                                    + TENANTS);
        }
    }

    @Override
    public boolean is(@Nullable Object unit) {
        return unit == null ? isPrimary.obtain() : unit == bean.getObject();
    }

    @Override
    public @Nullable BoundResource bindConnection() {
        TenantConnections connections = tenants;
        EntityManagerFactory factory = bean.getObject();
        DataSource source = bean.getDataSource();
        return connections == null || factory == null || source == null
                ? null
                : connections.bindConnection(factory, source);
    }

    /** Hibernate logs and lists its settings. */
    @Override
    public String toString() {
        return name;
    }
}
