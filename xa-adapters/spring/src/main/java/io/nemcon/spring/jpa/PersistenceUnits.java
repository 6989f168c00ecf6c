package io.nemcon.spring.jpa;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.routing.RoutedDataSource;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.scope.JtaUnit;
import io.nemcon.spring.scope.WatchedEntityManager;
import io.nemcon.spring.support.EarlyPostProcessor;
import io.nemcon.xa.NemconDataSource;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.jta.JtaTransactionManager;

/**
 * Makes the application's persistence units use JTA, and enlists the pools that only they know. A resource-local unit
 * never joins a JTA transaction, so its commits would succeed and write nothing. A unit stays local if it has a
 * transaction manager of its own that does not join.
 */
public final class PersistenceUnits implements EarlyPostProcessor, PriorityOrdered, SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(PersistenceUnits.class);

    private static final String ASSUMES_MANUAL_COMMIT = "hibernate.connection.provider_disables_autocommit";

    private final ConfigurableListableBeanFactory beans;
    private final Enlistments enlistments;
    private final boolean managersJoin;
    private final Set<String> jtaUnits = ConcurrentHashMap.newKeySet();
    private final Map<String, JtaUnit> unitsByName = new ConcurrentHashMap<>();
    private final List<JtaUnit> units = new CopyOnWriteArrayList<>();
    private final List<Runnable> checksWhenOpen = new CopyOnWriteArrayList<>();

    public PersistenceUnits(ConfigurableListableBeanFactory beans, Enlistments enlistments, boolean managersJoin) {
        this.beans = beans;
        this.enlistments = enlistments;
        this.managersJoin = managersJoin;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!(bean instanceof LocalContainerEntityManagerFactoryBean unit)) {
            return bean;
        }
        DataSource source = unit.getDataSource();
        if (needsJta(name, source)) {
            jtaUnits.add(name);
            if (source != null) {
                unit.setJtaDataSource(enlist(source, name));
            }
            HibernateUnit hibernate = Jpa.HAS_HIBERNATE ? new HibernateUnit(name, unit, beans, enlistments) : null;
            if (hibernate != null) {
                hibernate.configure();
            }
            checksWhenOpen.add(() -> listUncheckedConnections(name, unit, hibernate));
        } else if (source != null && givesAutoCommitConnections(source)) {
            // Hibernate would not begin the transactions of a local manager.
            unit.getJpaPropertyMap().put(ASSUMES_MANUAL_COMMIT, "false");
        }
        return bean;
    }

    private boolean needsJta(String name, @Nullable DataSource source) {
        if (managersJoin && !enlistments.isExcluded(name) && (source == null || !enlistments.isExcluded(source))) {
            return true;
        }
        return beans.getBeanNamesForType(JtaTransactionManager.class, true, false).length > 0
                && !new LocalManagers(beans).mayServe(name);
    }

    /** Outside of its own transactions Nemcon does that, whatever the pool beneath is set to. */
    private static boolean givesAutoCommitConnections(DataSource source) {
        try {
            return source.isWrapperFor(NemconDataSource.class);
        } catch (SQLException | RuntimeException doesNotTell) {
            return false;
        }
    }

    private DataSource enlist(DataSource source, String name) {
        try {
            DataSource enlisted = enlistments.enlist(source, name);
            beans.getBean(SharedConnections.class).addStandIn(source, enlisted);
            return enlisted;
        } catch (UnsafeBeanException refused) {
            String refusal =
                    "The persistence unit '" + name + "' cannot write in transactions. " + refused.getMessage();
            LOG.warn(refusal);
            Nemcon nemcon = beans.getBean(Nemcon.class);
            WriteGuard guard = new WriteGuard(name, nemcon.risks());
            return new DelegatingDataSource(source) {
                @Override
                public Connection getConnection() throws SQLException {
                    Connection connection = super.getConnection();
                    return nemcon.enlister().inTransaction() ? guard.around(connection, refusal) : connection;
                }
            };
        }
    }

    /** A persistence.xml or a unit manager of the application's own has the last word. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        JtaUnit known = unitsByName.get(name);
        if (known != null && known.is(bean)) { // The product of the factory bean.
            return WatchedEntityManager.factoryOf(known, beans.getBean(Nemcon.class));
        }
        if (!(bean instanceof LocalContainerEntityManagerFactoryBean unit) || !jtaUnits.contains(name)) {
            return bean;
        }
        PersistenceUnitInfo info = unit.getPersistenceUnitInfo();
        if (info != null
                && (info.getJtaDataSource() == null
                        || !info.getTransactionType().name().equals("JTA"))) {
            throw new UnsafeBeanException(
                    "The persistence unit of bean '" + name + "' does not use JTA, so its changes would never be"
                            + " written.",
                    "Give it a DataSource bean and jta(true), and remove transaction-type=\"RESOURCE_LOCAL\" from"
                            + " its persistence.xml.");
        }
        CustomDialects.skippedCode(unit.getJpaDialect())
                .ifPresent(
                        skipped -> RiskRegistry.of(beans.getBean(Nemcon.class).risks())
                                .check(
                                        RiskKind.CUSTOM_JPA_DIALECT,
                                        name,
                                        "the persistence unit '" + name
                                                + "' would skip code of the application, because " + skipped));
        RoutedDataSource.beneath(unit.getDataSource()).ifPresent(router -> router.servesJpa(name));
        if (isEclipseLink(unit)) {
            EclipseLinkUnit.connect(unit.getNativeEntityManagerFactory(), beans.getBean(Nemcon.class));
        }
        JtaUnit opened = new JtaUnit(Objects.requireNonNull(unit.getObject()));
        units.remove(unitsByName.put(name, opened));
        units.add(opened);
        return bean;
    }

    /** Returns the units that use JTA, including those that are opened later. */
    public static List<JtaUnit> jtaUnitsOf(ListableBeanFactory beans) {
        PersistenceUnits all = beans.getBeanProvider(PersistenceUnits.class).getIfAvailable();
        return all == null ? List.of() : all.units;
    }

    private static boolean isEclipseLink(LocalContainerEntityManagerFactoryBean unit) {
        return String.valueOf(unit.getPersistenceProvider()).startsWith("org.eclipse.persistence.");
    }

    private void listUncheckedConnections(
            String name, LocalContainerEntityManagerFactoryBean unit, @Nullable HibernateUnit hibernate) {
        EntityManagerFactory factory = unit.getNativeEntityManagerFactory(); // This waits until the unit is open.
        PersistenceUnitInfo info = unit.getPersistenceUnitInfo();
        if (hibernate != null && hibernate.wasInspected()) {
            hibernate.reportUncheckedTenants();
        } else if (!enlistments.isExcluded(name)
                && !(isEclipseLink(unit)
                        && info != null
                        && EclipseLinkUnit.connectsThrough(factory, info.getJtaDataSource()))) {
            RiskRegistry.of(beans.getBean(Nemcon.class).risks())
                    .notChecked(
                            RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                            name,
                            "Nemcon cannot check that the persistence unit '" + name
                                    + "' takes its connections from its"
                                    + " DataSource. It can for EclipseLink without properties for connections, and for"
                                    + " Hibernate if the starter's files in META-INF/services are kept");
        }
    }

    @Override
    public void afterSingletonsInstantiated() {
        checksWhenOpen.forEach(Runnable::run);
    }
}
