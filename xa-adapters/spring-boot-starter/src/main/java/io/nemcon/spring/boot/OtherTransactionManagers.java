package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconProperties.OwnManagers;
import io.nemcon.spring.boot.datasource.DeclaredResources;
import io.nemcon.spring.transaction.JoiningManagers;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.Environment;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reports transaction managers with which {@code @Transactional} does not include all SQL databases, unless the
 * application has said that it wants them separate. A JDBC or JPA manager commits one database at a time until it joins,
 * and the manager of another store commits none.
 */
record OtherTransactionManagers(ConfigurableListableBeanFactory beans, Environment environment)
        implements SmartInitializingSingleton {

    private static final Logger LOG = LoggerFactory.getLogger(OtherTransactionManagers.class);

    private static final String JOIN = "nemcon.transaction-managers=join";
    private static final String DS_TRANSACTIONAL = "com.baomidou.dynamic.datasource.annotation.DSTransactional";

    @Override
    public void afterSingletonsInstantiated() {
        Optional<OwnManagers> chosen = OwnManagers.chosenIn(environment);
        if (chosen.equals(Optional.of(OwnManagers.SEPARATE))) {
            return;
        }
        reportManagers(chosen.isPresent());
        if (ClassUtils.isPresent(DS_TRANSACTIONAL, beans.getBeanClassLoader())) {
            reportDsTransactional(); // The library's transactions cannot join.
        }
    }

    private void reportManagers(boolean join) {
        Map<String, TransactionManager> all = beans.getBeansOfType(TransactionManager.class);
        List<String> nemcons = namesOf(all, OtherTransactionManagers::isNemcons);
        List<String> local = namesOf(all, OtherTransactionManagers::isLocal);
        List<String> others = namesOf(all, manager -> !isNemcons(manager) && !isLocal(manager));
        if (!join && !local.isEmpty() && hasSeveralResources()) {
            report("the application's own transaction managers, " + local + ", commit its databases one by one, so that"
                    + " a failure in between leaves half of the work. Set " + JOIN + ", which makes them atomic");
        } else if (!others.isEmpty() && beans.getBeanNamesForType(DataSource.class, true, false).length > 0) {
            if (nemcons.isEmpty() && local.isEmpty()) {
                reportUnmanagedDatabases(others, join);
            } else if (!hasDefaultManager()) {
                LOG.warn(
                        "@Transactional fails unless it names a transaction manager, because none of {} is primary. Name"
                                + " one, as in @Transactional(\"{}\") for the SQL databases, or choose the default with a"
                                + " TransactionManagementConfigurer bean.",
                        all.keySet(),
                        (nemcons.isEmpty() ? local : nemcons).get(0));
            }
        }
    }

    /**
     * Nemcon's manager does not step in, because the methods that name no manager would silently leave the other store's
     * transactions. An application with one database behaves as in Spring alone, so it is only warned.
     */
    private void reportUnmanagedDatabases(List<String> managers, boolean join) {
        String detail = "the application's transaction managers, " + managers + ", are not for JDBC or JPA, so that SQL"
                + " statements in a @Transactional method may commit one by one. Declare a JdbcTransactionManager, or"
                + " with JPA a JpaTransactionManager, as the @Primary bean 'transactionManager'"
                + (join ? "" : ", set " + JOIN)
                + ", and name the other manager in the @Transactional of the methods that need it";
        if (hasSeveralResources()) {
            report(detail);
        } else {
            LOG.warn("{}. If that is intended, set nemcon.transaction-managers=separate.", detail);
        }
    }

    private void report(String detail) {
        risks().report(RiskKind.OWN_TRANSACTION_MANAGERS, "", detail);
    }

    private boolean hasDefaultManager() {
        return beans.getBeanProvider(TransactionManager.class).getIfUnique() != null
                || beans.getBeanNamesForType(TransactionManagementConfigurer.class).length > 0;
    }

    private static List<String> namesOf(Map<String, TransactionManager> all, Predicate<Object> wanted) {
        return all.keySet().stream().filter(name -> wanted.test(all.get(name))).toList();
    }

    private static boolean isNemcons(Object manager) {
        return manager instanceof JtaTransactionManager || JoiningManagers.hasJoined(manager);
    }

    /** Whether it is the manager of one database, or a chain with one. Those of brokers and other stores cannot join. */
    private static boolean isLocal(Object manager) {
        return JoiningManagers.isForOneDatabase(manager)
                || JoiningManagers.chainOf(manager).stream().anyMatch(OtherTransactionManagers::isLocal);
    }

    private void reportDsTransactional() {
        if (hasSeveralResources()) {
            Stream.of(beans.getBeanDefinitionNames())
                    .filter(this::usesDsTransactional)
                    .findFirst()
                    .ifPresent(bean -> risks().report(
                                    RiskKind.DYNAMIC_DATASOURCE_TRANSACTION,
                                    "",
                                    "the bean '" + bean + "' uses @DSTransactional, which commits its databases one by"
                                            + " one, so that a failure in between leaves half of the work"));
        }
    }

    private boolean usesDsTransactional(String bean) {
        Class<?> type = beans.getType(bean, false);
        try {
            return type != null
                    && (isDsTransactional(type)
                            || Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
                                    .anyMatch(OtherTransactionManagers::isDsTransactional));
        } catch (IllegalStateException lacksOptionalLibrary) { // Spring cannot proxy such a class either.
            return false;
        }
    }

    private static boolean isDsTransactional(AnnotatedElement element) {
        return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).isPresent(DS_TRANSACTIONAL);
    }

    /** The data sources of the application's own managers are not opened by Nemcon, so their beans are counted too. */
    private boolean hasSeveralResources() {
        return risks().hasSeveralResources() || new DeclaredResources(beans, environment).count() > 1;
    }

    private RiskRegistry risks() {
        return RiskRegistry.of(beans.getBean(Nemcon.class).risks());
    }
}
