package io.nemcon.spring.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.jpa.CustomDialects;
import io.nemcon.spring.jpa.Enlistments;
import io.nemcon.spring.jpa.PersistenceUnits;
import io.nemcon.spring.jpa.SharedConnections;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.scope.JtaUnit;
import io.nemcon.spring.support.EarlyPostProcessor;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Implements {@code nemcon.transaction-managers=join}: replaces each JPA and JDBC transaction manager of the application,
 * under its name and its class, by a {@link JoinedManager}. Managers of brokers and other stores stay as they are.
 */
public final class JoiningManagers implements EarlyPostProcessor, PriorityOrdered {

    private static final String CHAIN = "org.springframework.data.transaction.ChainedTransactionManager";
    private static final String CHAIN_FIELD = "transactionManagers";

    private final ListableBeanFactory beans;
    private final Enlistments enlistments;
    private final boolean enabled;
    private final OpenMethods methods = new OpenMethods();

    public JoiningManagers(ListableBeanFactory beans, Enlistments enlistments, boolean enabled) {
        this.beans = beans;
        this.enlistments = enlistments;
        this.enabled = enabled;
    }

    /** Whether the bean runs the transactions of its databases as Nemcon's. */
    public static boolean hasJoined(Object manager) {
        return manager instanceof ManagerAdapter || chainOf(manager).stream().anyMatch(JoinedManager.class::isInstance);
    }

    /** Whether it is a manager for JDBC, JPA or Hibernate, and not for a broker or another store. */
    public static boolean isForOneDatabase(Object manager) {
        return manager instanceof ResourceTransactionManager local
                && (local.getResourceFactory() instanceof DataSource
                        || ClassUtils.getAllInterfacesAsSet(local.getResourceFactory()).stream()
                                .anyMatch(type ->
                                        type.getName().matches("(jakarta\\.persistence|org\\.hibernate)\\..*")));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return enabled && bean instanceof PlatformTransactionManager manager ? join(manager, name) : bean;
    }

    private PlatformTransactionManager join(PlatformTransactionManager manager, String name) {
        if (manager instanceof ManagerAdapter) {
            return manager;
        }
        if (manager instanceof DataSourceTransactionManager jdbc) {
            return joinJdbc(jdbc, name);
        }
        if (Jpa.IS_PRESENT && WithJpa.isJpa(manager)) {
            return WithJpa.join(this, manager, name);
        }
        if (manager.getClass().getSimpleName().equals("HibernateTransactionManager")) {
            throw cannotJoin(name, "it manages native Hibernate sessions", "Use a JpaTransactionManager in its place.");
        }
        joinChain(manager, name);
        return manager;
    }

    private PlatformTransactionManager joinJdbc(DataSourceTransactionManager manager, String name) {
        DataSource source = Objects.requireNonNull(manager.getDataSource());
        DataSource enlisted = enlistments.enlist(source, name);
        if (enlistments.isExcluded(source)) {
            return manager;
        }
        requireSpringsOwn(manager, name);
        beans.getBean(SharedConnections.class).addStandIn(source, enlisted);
        return new JdbcManagerAdapter(joined(manager, new Member(name, source, enlisted)), source);
    }

    private JoinedManager joined(AbstractPlatformTransactionManager replaced, Member member) {
        JoinedManager joined = new JoinedManager(beans.getBean(Nemcon.class), beans, List.of(member), methods);
        joined.copySettingsOf(replaced);
        return joined;
    }

    /** The methods that a subclass overrides would no longer be called. */
    private static void requireSpringsOwn(AbstractPlatformTransactionManager manager, String name) {
        if (!manager.getClass().getName().startsWith("org.springframework.")) {
            throw cannotJoin(
                    name,
                    "it is a subclass, " + manager.getClass().getName() + ", whose own behaviour would be lost",
                    "Declare it with Spring's class.");
        }
    }

    private static UnsafeBeanException cannotJoin(String name, String why, String remedy) {
        return new UnsafeBeanException(
                "nemcon.transaction-managers is join, but the transaction manager '" + name + "' cannot join, because "
                        + why + ".",
                remedy + " If its database is meant to commit by itself, set enlist=false for its data source.");
    }

    /**
     * Replaces the databases' managers in a chain by one for all of them, in the place of the first. One after the other
     * they would begin several transactions for one method with {@code REQUIRES_NEW}.
     */
    private void joinChain(PlatformTransactionManager chain, String name) {
        List<PlatformTransactionManager> links = new ArrayList<>();
        List<Member> ofChain = new ArrayList<>();
        for (PlatformTransactionManager link : chainOf(chain)) {
            PlatformTransactionManager replaced = join(link, name + "-" + (links.size() + ofChain.size()));
            if (replaced instanceof ManagerAdapter adapter && adapter.manager() instanceof JoinedManager one) {
                if (ofChain.isEmpty()) {
                    JoinedManager merged = new JoinedManager(beans.getBean(Nemcon.class), beans, ofChain, methods);
                    merged.copySettingsOf(one);
                    links.add(merged);
                }
                one.members().stream()
                        .filter(member -> ofChain.stream().noneMatch(other -> other.identity() == member.identity()))
                        .forEach(ofChain::add);
            } else {
                links.add(replaced);
            }
        }
        if (!ofChain.isEmpty()) {
            PropertyAccessorFactory.forDirectFieldAccess(chain).setPropertyValue(CHAIN_FIELD, links);
        }
    }

    /** Returns the managers of a {@code ChainedTransactionManager}, which has no getter for them; none for any other. */
    public static List<PlatformTransactionManager> chainOf(Object manager) {
        for (Class<?> type = manager.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals(CHAIN)
                    && PropertyAccessorFactory.forDirectFieldAccess(manager).getPropertyValue(CHAIN_FIELD)
                            instanceof List<?> links) {
                return links.stream()
                        .map(PlatformTransactionManager.class::cast)
                        .toList();
            }
        }
        return List.of();
    }

    /** A class of its own, because the library may be missing. */
    private static final class WithJpa {

        static boolean isJpa(PlatformTransactionManager manager) {
            return manager instanceof JpaTransactionManager;
        }

        static PlatformTransactionManager join(JoiningManagers joining, PlatformTransactionManager local, String name) {
            JpaTransactionManager manager = (JpaTransactionManager) local;
            EntityManagerFactory factory = Objects.requireNonNull(manager.getEntityManagerFactory());
            PersistenceUnitInfo unit =
                    factory instanceof EntityManagerFactoryInfo info ? info.getPersistenceUnitInfo() : null;
            if (unit == null || unit.getJtaDataSource() == null) {
                if (manager.getDataSource() != null && joining.enlistments.isExcluded(manager.getDataSource())) {
                    return manager;
                }
                throw cannotJoin(
                        name,
                        "its persistence unit does not use JTA",
                        "Let the unit's @Bean method return the LocalContainerEntityManagerFactoryBean itself.");
            }
            requireSpringsOwn(manager, name);
            CustomDialects.skippedCode(manager.getJpaDialect()).ifPresent(skipped -> {
                throw cannotJoin(name, skipped, RiskKind.CUSTOM_JPA_DIALECT.remedy());
            });
            JtaUnit managed = PersistenceUnits.jtaUnitsOf(joining.beans).stream()
                    .filter(known -> known.is(factory))
                    .findFirst()
                    .orElseGet(() -> new JtaUnit(factory));
            Member member = new JpaMember(name, manager, managed);
            return new JpaManagerAdapter(joining.joined(manager, member), manager);
        }
    }
}
