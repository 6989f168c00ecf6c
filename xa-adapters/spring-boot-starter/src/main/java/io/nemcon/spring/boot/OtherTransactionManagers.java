package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.transaction.JoiningManagers;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * Reports transaction managers beside Nemcon's. They commit in one database only, whatever else the method changes.
 */
record OtherTransactionManagers(ListableBeanFactory beans) implements SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        List<String> all = List.of(beans.getBeanNamesForType(TransactionManager.class));
        boolean anyIsNemcons = all.stream()
                .map(beans::getBean)
                .anyMatch(manager -> manager instanceof JtaTransactionManager || JoiningManagers.hasJoined(manager));
        boolean hasDatabase = beans.getBeanNamesForType(DataSource.class, true, false).length > 0;
        // Without one of Nemcon's, a manager of any class is what @Transactional methods use.
        List<String> others = all.stream()
                .filter(name -> isLocal(beans.getBean(name)) || (hasDatabase && !anyIsNemcons))
                .toList();
        if (!others.isEmpty()
                && !beans.getBean(ConfiguredDatabases.class)
                        .isOnlyResource(beans.getBean(ResourceNames.class).database())) {
            RiskRegistry.of(beans.getBean(Nemcon.class).risks())
                    .report(
                            RiskKind.OWN_TRANSACTION_MANAGERS,
                            "",
                            "the application declares transaction managers of its own, " + others
                                    + ": @Transactional methods that use"
                                    + " them don't commit several databases together");
        }
    }

    private static boolean isLocal(Object manager) {
        return !JoiningManagers.hasJoined(manager)
                && (manager instanceof ResourceTransactionManager
                        || JoiningManagers.chainOf(manager).stream().anyMatch(OtherTransactionManagers::isLocal));
    }
}
