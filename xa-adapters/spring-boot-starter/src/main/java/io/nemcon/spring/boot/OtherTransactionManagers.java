package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.transaction.JoiningManagers;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * Reports transaction managers beside Nemcon's. They commit in one database only, whatever else the method changes.
 */
record OtherTransactionManagers(ListableBeanFactory beans) implements SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        List<String> others = List.of(beans.getBeanNamesForType(TransactionManager.class)).stream()
                .filter(name -> beans.getBean(name) instanceof ResourceTransactionManager)
                .filter(name -> !JoiningManagers.hasJoined(beans.getBean(name)))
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
}
