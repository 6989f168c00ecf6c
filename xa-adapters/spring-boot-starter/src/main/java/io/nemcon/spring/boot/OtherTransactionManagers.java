package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.NemconProperties.OwnManagers;
import io.nemcon.spring.boot.datasource.DeclaredResources;
import io.nemcon.spring.boot.transaction.JoiningManagers;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.Environment;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Reports transaction managers beside Nemcon's, if the application has several resources and has not said what it wants
 * of those managers. They commit in one database at a time, whatever else the method changes.
 */
record OtherTransactionManagers(ConfigurableListableBeanFactory beans, Environment environment)
        implements SmartInitializingSingleton {

    private static final String DS_TRANSACTIONAL = "com.baomidou.dynamic.datasource.annotation.DSTransactional";

    @Override
    public void afterSingletonsInstantiated() {
        Optional<OwnManagers> chosen = OwnManagers.chosenIn(environment);
        if (chosen.isEmpty()) {
            reportOwnManagers();
        }
        if (!chosen.equals(Optional.of(OwnManagers.SEPARATE)) // The library's transactions cannot join.
                && ClassUtils.isPresent(DS_TRANSACTIONAL, beans.getBeanClassLoader())) {
            reportDsTransactional();
        }
    }

    private void reportOwnManagers() {
        List<String> all = List.of(beans.getBeanNamesForType(TransactionManager.class));
        boolean anyIsNemcons = all.stream().map(beans::getBean).anyMatch(JtaTransactionManager.class::isInstance);
        boolean hasDatabase = beans.getBeanNamesForType(DataSource.class, true, false).length > 0;
        // Without one of Nemcon's, a manager of any class is what @Transactional methods use.
        List<String> others = all.stream()
                .filter(name -> isLocal(beans.getBean(name)) || (hasDatabase && !anyIsNemcons))
                .toList();
        if (!others.isEmpty() && hasSeveralResources()) {
            risks().report(
                            RiskKind.OWN_TRANSACTION_MANAGERS,
                            "",
                            "the application's own transaction managers, " + others + ", commit its databases one by"
                                    + " one, so that a failure in between leaves half of the work");
        }
    }

    private static boolean isLocal(Object manager) {
        return manager instanceof ResourceTransactionManager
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
